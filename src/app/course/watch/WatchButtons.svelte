<!-- @component The buttons that step through Watch or the start page's tour, and pause it. -->
<script lang="ts">
	import { useSettings } from '../../page/settings/settings.svelte.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { WATCH_TEXTS } from './texts.ts';

	interface Props {
		isPlaying: boolean;
		/** True at the end, where the middle button starts again. */
		isOver: boolean;
		onstep: (by: -1 | 1) => void;
		ontoggle: () => void;
	}

	let { isPlaying, isOver, onstep, ontoggle }: Props = $props();
	const settings = useSettings();
	let t = $derived(WATCH_TEXTS[settings.language]);
</script>

<div role="group" aria-label={t.controls}>
	<button
		class="icon-button"
		aria-label={t.back}
		aria-keyshortcuts="PageUp"
		title="{t.back} (PageUp)"
		onclick={() => onstep(-1)}><Icon name="step-back" /></button
	>
	<button class="button ghost toggle" aria-keyshortcuts="Alt+P" onclick={ontoggle}>
		<Icon name={isOver ? 'again' : isPlaying ? 'pause' : 'play'} />
		{isOver ? t.again : isPlaying ? settings.t.time.pause : settings.t.time.play}
	</button>
	<button
		class="icon-button"
		aria-label={t.forward}
		aria-keyshortcuts="PageDown"
		title="{t.forward} (PageDown)"
		aria-disabled={isOver}
		onclick={() => onstep(1)}><Icon name="step-forward" /></button
	>
</div>

<style>
	div {
		display: flex;
		flex: none;
		align-items: center;
	}

	/* A fixed width keeps the other buttons under the pointer when the label changes. */
	.toggle {
		gap: 0.25rem;
		min-width: 5.25rem;
		padding-inline: 0.375rem;
	}

	[aria-disabled='true'] {
		opacity: 0.4;
	}
</style>
