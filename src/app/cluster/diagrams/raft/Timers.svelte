<!-- @component Draws the election timers as bars that run out, and each heartbeat as a dot that refills one. -->
<script lang="ts">
	import { fromAction } from 'svelte/attachments';
	import Labels from '../glyphs/Labels.svelte';
	import { straight } from '../layout/paths.ts';
	import { round } from '../motion.ts';
	import { travel } from '../travel.ts';
	import type { Timers } from './timers.ts';

	let { timers, now, moves }: { timers: Timers; now: number; moves: boolean } = $props();
</script>

<g aria-hidden="true">
	{#each timers.bars as { machine, x, y, width, height, endsAt, ms, beat } (machine)}
		<g class={{ silent: !beat }} data-timer={machine}>
			{#if beat}<path d={straight(beat)} />{/if}
			<rect class="track" {x} {y} {width} {height} rx={height / 2} />
			<rect
				class="left"
				{x}
				{y}
				width={round(width * Math.max(0, Math.min(1, (endsAt - now) / ms)))}
				{height}
				rx={height / 2}
			/>
			{#if beat && moves}
				{#key endsAt}<circle
						class="beat"
						cx={x}
						cy={y + height / 2}
						r="3.5"
						{@attach fromAction(travel, () => beat)}
					/>{/key}
			{/if}
		</g>
	{/each}
	{#each timers.sources as { machine, x, y } (machine)}<circle class="beat" cx={x} cy={y} r="3.5" />{/each}
	<Labels labels={timers.labels} />
</g>

<style>
	g {
		pointer-events: none;
	}

	path {
		fill: none;
		stroke: var(--honey-ink);
		stroke-width: 1.2;
	}

	.track {
		fill: var(--panel);
		stroke: var(--ink-3);
	}

	.left {
		fill: var(--ink-2);
	}

	.silent .left {
		fill: var(--bad-ink);
	}

	.beat {
		fill: var(--honey);
		stroke: var(--outline);
	}
</style>
