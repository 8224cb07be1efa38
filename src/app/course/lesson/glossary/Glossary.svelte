<!-- @component A dialog that lists glossary terms with their definitions and translations. -->
<script lang="ts">
	import type { Term } from '../../../../core/lesson/lesson-types.ts';
	import { useSettings } from '../../../settings/settings.svelte.ts';

	interface Props {
		terms: readonly Term[];
		/** The dialog's title. Defaults to the title for a single lesson's glossary. */
		title?: string;
		onclose: () => void;
	}

	let { terms, title, onclose }: Props = $props();
	const settings = useSettings();
	let t = $derived(settings.t.term);
	let dialog: HTMLDialogElement;

	$effect(() => dialog.showModal());
</script>

<dialog bind:this={dialog} aria-labelledby="glossary-title" {onclose}>
	<!-- Focus the heading, so that reading starts at the top instead of at the Close button. -->
	<h2 id="glossary-title" tabindex="-1" autofocus>{title ?? t.title}</h2>
	<dl>
		{#each terms as { id, name, text, other } (id)}
			<div>
				<dt>
					{name}{#if other !== name}<span>{other}</span>{/if}
				</dt>
				<dd>{text}</dd>
			</div>
		{/each}
	</dl>
	<button class="button" onclick={() => dialog.close()}>{settings.t.explanation.close}</button>
</dialog>

<style>
	dialog {
		width: 36rem;
	}

	h2:focus-visible {
		outline: none;
	}

	dl {
		margin: 0.75rem 0 1rem;
	}

	div {
		display: grid;
		grid-template-columns: 11rem 1fr;
		gap: 0.125rem 1rem;
		padding: 0.5rem 0;
		border-bottom: 1px solid var(--line);
	}

	dt {
		font-weight: 600;
	}

	dt span {
		display: block;
		color: var(--ink-2);
		font-size: 0.75rem;
		font-weight: 500;
	}

	dd {
		color: var(--ink-2);
	}

	@media (max-width: 639.98px) {
		div {
			grid-template-columns: 1fr;
		}
	}
</style>
