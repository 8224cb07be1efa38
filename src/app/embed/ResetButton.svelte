<!--
	@component Resets the embed's machines after confirmation. Narrow frames keep the text label, because the icon alone
	looks like Undo.
-->
<script lang="ts">
	import Icon from '../ui/icons/Icon.svelte';
	import { useApp } from '../state/app-state.svelte.ts';
	import Dialog from '../ui/widgets/Dialog.svelte';
	import type { EmbedState } from './embed-state.svelte.ts';
	import { EMBED_TEXTS } from '../settings/embed-texts.ts';

	let { label, question }: { label?: string; question?: string } = $props();
	const app = useApp() as EmbedState;
	let t = $derived(EMBED_TEXTS[app.settings.language]);
	let isAsking = $state(false);
</script>

<button class="button ghost small" title={t.resetWhat} disabled={!app.session} onclick={() => (isAsking = true)}>
	<Icon name="again" />{label ?? t.reset}
</button>
{#if isAsking}
	<Dialog
		title={question ?? t.resetTitle}
		text={t.resetText}
		yes={label ?? t.reset}
		no={t.resetNo}
		onyes={() => void app.reset()}
		onclose={() => (isAsking = false)}
	/>
{/if}

<style>
	@media (max-width: 479.98px) {
		button :global(svg) {
			display: none;
		}
	}
</style>
