<!-- @component A titled diagram of a test run. It shows a placeholder until a worker has replayed the run. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { PICTURE } from './pictures.ts';
	import type { ReportTexts } from './texts.ts';

	interface Props {
		name: 'app' | 'rollout';
		title: string;
		view: Promise<unknown>;
		texts: ReportTexts;
		/** Additional buttons for the figure's header. */
		children?: Snippet;
	}

	let { name, title, view, texts, children }: Props = $props();
	const settings = useSettings();
	const titleId = $props.id();
	let asText = $derived(settings.asText);
	let picture = $derived(PICTURE.current);
</script>

<figure data-picture={name} aria-labelledby={titleId}>
	<div class="head">
		<strong id={titleId}>{title}</strong>
		<button class="button ghost small" aria-pressed={asText} onclick={() => (asText = !asText)}>
			<Icon name={asText ? 'check' : 'list'} />{settings.t.diagram.asText}
		</button>
		{@render children?.()}
	</div>
	<div class="picture">
		{#await view}
			<p>{texts.drillPage.drawing}</p>
		{:then ready}
			{#if picture}<picture.default {name} view={ready} {asText} />{/if}
		{:catch}
			<p>{texts.drillPage.notDrawn}</p>
		{/await}
	</div>
</figure>

<style>
	figure {
		min-width: 0;
		margin: 0;
	}

	.head {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.25rem;
		margin-bottom: 0.25rem;
	}

	strong {
		margin-right: auto;
		font-weight: 650;
	}

	.picture {
		position: relative;
		min-height: 9rem;
		overflow-x: auto;
		border: 1px solid var(--line);
		border-radius: 6px;
		background: var(--paper);
		overflow-wrap: normal;
	}

	p {
		padding: 0.75rem;
		color: var(--ink-2);
	}
</style>
