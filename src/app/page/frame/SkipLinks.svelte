<!-- @component Skip links for keyboard users. They come first in the tab order, and are only visible while focused. -->
<script lang="ts">
	import { useApp } from '../../state/app-state.svelte.ts';
	import { focusPane } from './shortcuts.ts';

	let { hasLesson }: { hasLesson: boolean } = $props();
	const app = useApp();
	const { settings } = app;
	let t = $derived(settings.t);
	let session = $derived(app.session);
</script>

<div class="skip">
	{#if hasLesson}<button class="button" onclick={() => focusPane(app, 'lesson')}>{t.skip.lesson}</button>{/if}
	{#if session}
		<button class="button" onclick={() => session && app.openTerminal(session.terminals.shown)}>
			{t.skip.terminal}
		</button>
		<button class="button" onclick={() => focusPane(app, 'diagram')}>{t.skip.diagram}</button>
	{/if}
</div>

<style>
	.skip {
		position: fixed;
		z-index: 60;
		top: 0.5rem;
		left: 0.5rem;
		display: flex;
		gap: 0.5rem;
	}

	.skip .button:not(:focus-visible) {
		position: absolute;
		width: 1px;
		height: 1px;
		min-height: 0;
		padding: 0;
		overflow: hidden;
		clip-path: inset(50%);
	}

	@media print {
		.skip {
			display: none;
		}
	}
</style>
