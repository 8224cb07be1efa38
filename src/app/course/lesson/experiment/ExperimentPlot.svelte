<!--
	@component Plots an experiment's results. A dot marks the median of the runs, and a line spans their minimum and
	maximum.
-->
<script lang="ts">
	import type { Summary } from '../../../../core/lesson/experiment/summary.ts';
	import { plotLayout } from './plot-layout.ts';

	interface PlotTexts {
		x: string;
		y: string;
		series: readonly string[];
		place: (x: number) => string;
	}

	let { summary, texts, label }: { summary: Summary; texts: PlotTexts; label: string } = $props();

	const HEIGHT = 236;
	let width = $state(360);
	let layout = $derived(plotLayout(summary, Math.max(240, width), HEIGHT, texts.place));
	let isPaired = $derived(texts.series.length > 1);
</script>

<div class="plot" bind:clientWidth={width}>
	<svg viewBox="0 0 {layout.width} {HEIGHT}" role="img" aria-label={label}>
		<text class="title" x="0" y="12">{texts.y}</text>
		{#each layout.ys as { value, at } (value)}
			<line class="grid" x1={layout.inner.left} x2={layout.inner.right} y1={at} y2={at} />
			<text class="tick y" x={layout.inner.left - 8} y={at}>{value}</text>
		{/each}
		{#each layout.xs as { text, at, y } (text)}
			<text class="tick x" x={at} {y}>{text}</text>
		{/each}
		<line
			class="axis"
			x1={layout.inner.left}
			x2={layout.inner.right}
			y1={layout.inner.bottom}
			y2={layout.inner.bottom}
		/>
		<text class="title end" x={layout.inner.right} y={HEIGHT - 6}>{texts.x}</text>
		{#if !isPaired}<path class="through" d={layout.lines[0] ?? ''} />{/if}
		{#each layout.marks as mark (`${mark.x}/${mark.series}`)}
			<line class="range s{mark.series}" x1={mark.at.x} x2={mark.at.x} y1={mark.from} y2={mark.to} />
			{#if mark.series === 0}
				<circle class="mark s0" cx={mark.at.x} cy={mark.at.y} r="5" />
			{:else}
				<rect class="mark s1" x={mark.at.x - 5} y={mark.at.y - 5} width="10" height="10" />
			{/if}
		{/each}
	</svg>
	{#if isPaired}
		<p class="kinds">
			{#each texts.series as name, i (name)}
				<span>
					<svg width="12" height="12" viewBox="0 0 12 12" aria-hidden="true">
						{#if i === 0}<circle class="mark s0" cx="6" cy="6" r="5" />{:else}<rect
								class="mark s1"
								x="1"
								y="1"
								width="10"
								height="10"
							/>{/if}
					</svg>{name}
				</span>
			{/each}
		</p>
	{/if}
</div>

<style>
	svg {
		display: block;
		width: 100%;
	}

	.title,
	.tick {
		fill: var(--ink-2);
		font-size: 0.75rem;
	}

	.title.end {
		text-anchor: end;
	}

	.tick.y {
		text-anchor: end;
		dominant-baseline: middle;
	}

	.tick.x {
		text-anchor: middle;
	}

	.grid {
		stroke: var(--line);
	}

	.axis {
		stroke: var(--ink-3);
	}

	.through {
		fill: none;
		stroke: var(--line-2);
		stroke-width: 1.5;
	}

	.range {
		stroke: var(--ink-2);
		stroke-width: 2;
	}

	.mark {
		stroke: var(--ink-2);
		stroke-width: 1.5;
	}

	.mark.s0 {
		fill: var(--honey);
	}

	.mark.s1 {
		fill: var(--panel);
	}

	.kinds {
		display: flex;
		gap: 1rem;
		margin-top: 0.25rem;
		color: var(--ink-2);
		font-size: 0.75rem;
	}

	.kinds span {
		display: flex;
		align-items: center;
		gap: 0.375rem;
	}

	.kinds svg {
		width: 12px;
	}
</style>
