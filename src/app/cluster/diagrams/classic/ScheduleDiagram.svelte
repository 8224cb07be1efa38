<!--
	@component Shows how standalone Swarm chose a node for a container. Each filter is a column, and each node is a line
	that ends at the filter that rejected it, or at the host with its containers. Recent decisions are listed beside the drawing.
-->
<script lang="ts">
	import type { ScheduleViewModel } from '../../../../core/view/classic/schedule.ts';
	import { premisesText, scheduleText } from '../../../../languages/narration/classic-text.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import type { DrawingProps } from '../diagram-props.ts';
	import Drawing from '../frame/Drawing.svelte';
	import Empty from '../frame/Empty.svelte';
	import { scheduleLayout } from './schedule-layout.ts';
	import { availableSpace } from '../frame/size.svelte.ts';
	import { MotionState } from '../frame/motion-state.svelte.ts';
	import ScheduleRow from './ScheduleRow.svelte';

	interface Props extends DrawingProps<ScheduleViewModel> {
		/** Called when the user selects a scheduling decision from the list. */
		onshow?: (seq: number) => void;
	}

	let {
		view,
		now: _now,
		speed,
		playing: _playing,
		size,
		language,
		onfocus,
		onmenu: _onmenu,
		onshow = () => {}
	}: Props = $props();
	const motion = new MotionState();
	/** Total height, in px, of the text above and below the drawing. */
	const TEXT_HEIGHT = 92;
	// svelte-ignore state_referenced_locally
	const space = availableSpace(size, 1040, 400);
	let { width, height } = $derived(space);
	let all = $derived(CLUSTER_TEXTS[language].classic);
	let texts = $derived(all.schedule);
	let peek = $derived(size === 'peek');
	let moves = $derived(motion.moves(speed));
	let sentence = $derived(scheduleText(view, language).sentence);
	let decision = $derived(view.decision);
	/** Width of the list of decisions, or 0 if the list isn't shown beside the drawing. */
	let listWidth = $derived(peek || width < 760 ? 0 : 200);
	let layout = $derived(
		decision &&
			scheduleLayout(decision, size, {
				width: Math.max(peek ? 120 : 300, width - listWidth),
				height: peek ? height : height - TEXT_HEIGHT
			})
	);
</script>

{#if !decision || !layout}
	<Empty
		title={texts.empty.title}
		command={texts.empty.command}
		text="{texts.empty.text}{view.manager && !peek
			? ' ' + texts.ready(view.manager.strategy, view.manager.filters)
			: ''}"
		{peek}
	/>
{:else}
	<div
		class={['schedule', size, { wide: listWidth > 0 }]}
		style:--list="{listWidth}px"
		{@attach space.observe}
		{@attach motion.observe}
	>
		<div>
			{#if !peek}
				<p class="asks page-sized">
					<strong>{decision.container || decision.image}</strong>
					{#each decision.asks as ask (ask)}<code>{ask}</code>{:else}<span>{texts.asksNothing}</span>{/each}
					{#if decision.isMove}<span>{texts.moves}</span>{/if}
					{#if decision.isSecondPass}<span>{texts.softGivenUp}</span>{/if}
				</p>
			{/if}
			<Drawing name={all.name.schedule} {sentence} width={layout.width} height={layout.height} {peek} {onfocus}>
				{#each decision.filters as filter, i (filter)}
					{const x = $derived(layout.filters[i]!)}
					<rect
						class="column"
						x={x - layout.column / 2 + 3}
						y={layout.headY + 6}
						width={Math.max(1, layout.column - 6)}
						height={layout.bottom - layout.headY - 6}
						rx="4"
					/>
					{#if !peek}
						{const isRaised = $derived(layout.heads === 'staggered' && (decision.filters.length - i) % 2 === 1)}
						<text
							class={['head', { upright: layout.heads === 'upright' }]}
							transform={layout.heads === 'upright'
								? `translate(${x + 4} ${layout.headY + 2}) rotate(-90)`
								: `translate(${x} ${layout.headY - (isRaised ? 15 : 0)})`}
						>
							{filter}
						</text>
					{/if}
				{/each}
				{#if !peek}
					<text class="head" x={layout.node.x + layout.node.width / 2} y={layout.headY}>{decision.strategy}</text>
				{/if}
				{#if layout.request}
					{const box = $derived(layout.request)}
					<g class="request">
						<rect x={box.x} y={box.y} width={box.width} height={box.height} rx="6" />
						{#each [...box.name, ...box.image] as line, i (i)}
							<text class={{ name: i < box.name.length }} x={box.x + box.width / 2} y={box.y + 19 + 15 * i}>
								{line}
							</text>
						{/each}
					</g>
				{/if}
				{#each decision.rows as row (`${decision.seq} ${row.node}`)}
					<ScheduleRow
						{row}
						{layout}
						filters={decision.filters}
						label={texts.rowLabel(decision, row)}
						premises={premisesText(row, language)}
						seq={decision.seq}
						{moves}
						{peek}
					/>
				{/each}
			</Drawing>
			{#if !peek}<p class={['caption page-sized', { refused: decision.chosen === '' }]}>
					{texts.caption(decision)}
				</p>{/if}
		</div>
		{#if !peek}
			<div class="list page-sized">
				<p>{texts.last}</p>
				<ul>
					{#each view.last as one (one.seq)}
						<li>
							<button
								aria-pressed={one.seq === decision.seq}
								data-decision={one.number}
								onclick={() => onshow(one.seq)}
							>
								<span class="n">{one.number}</span><span class="what">{one.container}</span><span
									class={{ refused: one.node === '' }}
								>
									{one.node || texts.none}
								</span>
							</button>
						</li>
					{/each}
				</ul>
			</div>
		{/if}
	</div>
{/if}

<style>
	.wide {
		display: grid;
		grid-template-columns: minmax(0, 1fr) var(--list);
	}

	.asks,
	.caption {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.25rem 0.5rem;
		padding: 0.375rem 1rem;
		line-height: 1.45;
	}

	.asks {
		border-bottom: 1px solid var(--line);
	}

	.asks strong {
		font-family: var(--mono);
		font-weight: 600;
	}

	.asks code {
		padding: 0.0625rem 0.375rem;
		border-radius: 3px;
		background: var(--sunk);
		font-size: 0.78125rem;
		overflow-wrap: anywhere;
	}

	.asks span {
		color: var(--ink-2);
	}

	.caption {
		border-top: 1px solid var(--line);
		background: var(--panel);
	}

	.caption.refused {
		color: var(--bad-ink);
		font-weight: 600;
		white-space: pre-line;
	}

	.list {
		padding: 0.5rem 0;
		border-top: 1px solid var(--line);
		background: var(--panel);
	}

	/* Keep the list as tall as the drawing, regardless of the number of decisions. */
	.wide .list {
		contain: size;
		overflow-y: auto;
		border-top: 0;
		border-left: 1px solid var(--line);
	}

	.list p {
		padding: 0 0.75rem 0.25rem;
		color: var(--ink-2);
		font-size: 0.78125rem;
		font-weight: 600;
	}

	.list ul {
		list-style: none;
	}

	.list button {
		display: flex;
		gap: 0.5rem;
		width: 100%;
		min-height: 1.75rem;
		align-items: center;
		padding: 0.125rem 0.75rem;
		text-align: left;
	}

	.list button:hover {
		background: var(--hover);
	}

	.list button:focus-visible {
		outline-offset: -3px;
	}

	.list [aria-pressed='true'] {
		background: var(--honey-soft);
		font-weight: 600;
	}

	.list .n {
		min-width: 1.25rem;
		color: var(--ink-2);
	}

	.list .what {
		flex: 1;
		min-width: 0;
		font-family: var(--mono);
		font-size: 0.78125rem;
		overflow-wrap: anywhere;
	}

	.list .refused {
		color: var(--bad-ink);
	}

	.phone .list button {
		min-height: var(--hit);
	}

	text {
		fill: var(--ink-2);
		font: 500 12px/1 var(--sans);
		text-anchor: middle;
	}

	.head {
		font-weight: 600;
	}

	.head.upright {
		text-anchor: start;
	}

	.column {
		fill: var(--panel);
		stroke: var(--line);
	}

	.request rect {
		fill: var(--panel);
		stroke: var(--ink);
		stroke-width: 1.5;
	}

	.request .name {
		fill: var(--ink);
		font: 600 12px/1 var(--mono);
	}

	.request text {
		font-family: var(--mono);
	}
</style>
