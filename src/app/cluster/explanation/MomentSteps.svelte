<!-- @component The buttons that step forwards and backwards through the moments of a story. -->
<script lang="ts">
	import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import type { Still } from '../../simulation/session/stills.ts';
	import type { Moments } from './moments.svelte.ts';

	interface Props {
		moments: Moments;
		still: Still;
		/** Set this to move the focus to the forward button. */
		takesFocus: boolean;
	}

	let { moments, still, takesFocus = $bindable() }: Props = $props();
	const settings = useSettings();
	let t = $derived(CLUSTER_TEXTS[settings.language].moments);
	let count = $derived(still.story.moments.length);

	const step = (by: number): void => void moments.show(still.index + by);

	function onkeydown(event: KeyboardEvent): void {
		const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
		if (by === undefined || event.altKey || event.metaKey) return;
		event.preventDefault();
		step(by);
	}

	let forward: HTMLElement;
	$effect(() => {
		if (takesFocus) forward.focus();
		takesFocus = false;
	});
</script>

<!-- The buttons stay focusable at both ends, so that the arrow keys keep working. -->
<div class="steps" role="toolbar" aria-label={t.openLong}>
	<button
		class="button small"
		aria-label={t.previous}
		aria-disabled={still.index === 0}
		onclick={() => step(-1)}
		{onkeydown}
	>
		<Icon name="chevron-left" />
	</button>
	<span class="position">{t.position(still.index + 1, count)}</span>
	<button
		class="button small"
		aria-label={t.next}
		aria-disabled={still.index === count - 1}
		onclick={() => step(1)}
		{onkeydown}
		bind:this={forward}
	>
		<Icon name="chevron-right" />
	</button>
</div>

<style>
	.steps {
		display: flex;
		flex: none;
		align-items: center;
		gap: 0.5rem;
	}

	.button {
		justify-content: center;
		min-width: var(--hit);
		padding: 0;
	}

	[aria-disabled='true'] {
		opacity: 0.45;
		cursor: default;
	}

	.position {
		font-variant-numeric: tabular-nums;
		white-space: nowrap;
	}
</style>
