<!--
	@component Draws each manager's Raft log as a scrollable row. Committed entries are solid, uncommitted entries are
	dashed, and overwritten entries are struck through. A thick line marks the commit index.
-->
<script lang="ts">
	import type { RaftViewModel } from '../../../../core/view/raft/raft.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import Machine from '../glyphs/Machine.svelte';
	import { entryLines, LOG_HEAD, type LogLayout } from './raft-log.ts';
	import { firstThatFits, textWidth, wrapName } from '../layout/text.ts';
	import { LogScroll } from './log-scroll.ts';
	import { appear, glide, translate } from '../motion.ts';

	interface Props {
		view: RaftViewModel;
		place: LogLayout;
		moves: boolean;
		texts: ClusterTexts;
		/** True to enlarge the buttons for touch screens. */
		touch: boolean;
		/**
		 * Called when the user scrolls the log, with the last index to show, or undefined to follow the end. If omitted,
		 * the log can't be scrolled.
		 */
		onlog?: ((to: number | undefined) => void) | undefined;
	}

	let { view, place, moves, texts, touch, onlog }: Props = $props();
	let log = $derived.by(() => {
		const indices = view.log.indices.slice(-place.shown);
		const from = indices[0] ?? 1;
		return {
			indices,
			rows: view.log.rows.map((row) => ({ ...row, cells: row.cells.filter(({ index }) => index >= from) }))
		};
	});
	let first = $derived(log.indices[0] ?? 1);
	let cell = $derived(place.cell);
	const x = (index: number): number => place.x + place.names + (index - first) * place.pitch;
	let last = $derived(log.indices.at(-1) ?? 0);
	let isWhole = $derived(log.indices.length === 0 || (first <= view.log.first && last >= view.log.last));
	/** Scrolls the log by a number of entries. Negative values scroll towards older entries. */
	function scroll(by: number): void {
		const to = Math.max(Math.min(view.log.last, view.log.first + log.indices.length - 1), last + by);
		onlog?.(to >= view.log.last ? undefined : to);
	}
	const gestures = new LogScroll(
		() => place.pitch,
		(by) => scroll(by)
	);
	let part = $derived(texts.raft.logPart(first, last, view.log.last));
	let buttons = $derived(touch ? { width: 44, height: 40, y: -22 } : { width: 26, height: 24, y: -15 });
	let partWidth = $derived(textWidth(part, 12) + 16);
	let navWidth = $derived(isWhole || !onlog ? 0 : partWidth + 2 * buttons.width);
	let legend = $derived(firstThatFits([texts.raft.logLegend], place.width - 50 - navWidth, 12));
	/** Returns the y coordinate of a row's top edge. */
	const y = (row: number): number => place.y + LOG_HEAD + row * place.rowPitch;
</script>

<g class="log">
	{#if place.isBeside}<path class="divider" d="M{place.x - 12} {place.y}V{place.y + place.height - 8}" />{/if}
	<text class="title" x={place.x} y={place.y + 14}>{texts.raft.log}<tspan class="legend" dx="14">{legend}</tspan></text>
	{#if navWidth > 0}
		<g class="nav" transform="translate({place.x + place.width - navWidth} {place.y + 14})">
			{#each [{ way: -1, name: 'older', text: texts.raft.logOlder, x: 0, off: first <= view.log.first }, { way: 1, name: 'newer', text: texts.raft.logNewer, x: buttons.width + partWidth, off: last >= view.log.last }] as one (one.way)}
				<g
					class="button"
					class:off={one.off}
					transform="translate({one.x} {buttons.y})"
					data-mark="log {one.name}"
					role="button"
					tabindex="-1"
					aria-label={one.text}
					aria-disabled={one.off}
					onclick={() => scroll(one.way * log.indices.length)}
					onkeydown={(event) => {
						if (event.key !== 'Enter' && event.key !== ' ') return;
						event.preventDefault();
						event.stopPropagation();
						scroll(one.way * log.indices.length);
					}}
				>
					<title>{one.text}</title>
					<rect class="hit" width={buttons.width} height={buttons.height} rx="4" />
					<path
						transform="translate({buttons.width / 2} {buttons.height / 2})"
						d={one.way < 0 ? 'M2-4-2 0l4 4' : 'M-2-4 2 0l-4 4'}
					/>
					<rect class="ring" x="-2" y="-2" width={buttons.width + 4} height={buttons.height + 4} rx="6" />
				</g>
			{/each}
			<text class="part" x={buttons.width + partWidth / 2} y="0">{part}</text>
		</g>
	{/if}
	<!-- svelte-ignore a11y_no_static_element_interactions -->
	<g
		class="cells"
		class:scrolls={navWidth > 0}
		onwheel={gestures.wheel}
		onpointerdown={gestures.down}
		onpointermove={gestures.move}
		onpointerup={gestures.up}
		onpointercancel={gestures.up}
	>
		<rect
			class="ground"
			x={place.x}
			y={place.y + 22}
			width={place.width}
			height={LOG_HEAD - 22 + log.rows.length * place.rowPitch}
		/>
		{#each log.indices as index (index)}
			<text class="index" x={x(index) + cell.width / 2} y={y(0) - 5}>{index}</text>
		{/each}
		{#each log.rows as row, i (row.machine)}
			{@const manager = view.managers.find(({ machine }) => machine === row.machine)!}
			{@const name = wrapName(row.machine, place.names - 30, 12)}
			<g transform="translate({place.x + 8} {y(i) + cell.height / 2})">
				<Machine mark={{ ...manager.mark, shape: 'manager', leader: manager.role === 'leader' }} r={7} />
				{#each name.length <= 3 ? name : [] as line, n (n)}
					<text class="name" x="14" y={4.5 + 12 * (n - (name.length - 1) / 2)}>{line}</text>
				{/each}
			</g>
			{#if row.snapshotTo >= first && log.indices.length > 0}
				{@const width = (Math.min(row.snapshotTo, last) - first + 1) * place.pitch - 6}
				{@const wordings = [texts.raft.snapshotTo(row.snapshotTo), texts.raft.kind.S]}
				<g transform={translate({ x: x(first), y: y(i) })} class="snapshot">
					<rect {width} height={cell.height} rx="3" />
					<text x="6" y={cell.height / 2 + 4}>{firstThatFits(wordings, width - 12, 12)}</text>
				</g>
			{/if}
			{#each row.cells as entry (`${entry.index} ${entry.term} ${entry.state === 'overwritten'}`)}
				{@const [upper, lower] = entryLines(entry, cell.width - 10)}
				<g
					class="entry {entry.state}"
					transform={translate({ x: x(entry.index), y: y(i) })}
					data-mark="entry {row.machine} {entry.index} {entry.state}"
					data-seq={row.seq}
					role="graphics-symbol"
					aria-label={texts.raft.cell(row.machine, entry.index, entry.term, entry.label, entry.state)}
					use:appear={{ moves }}
				>
					<rect width={cell.width} height={cell.height} rx="3" />
					<text class="of-term" x="5" y="13.5"
						>t{entry.term}{#if upper}<tspan class="label">{` ${upper}`}</tspan>{/if}</text
					>
					<text class="label" x="5" y="27">{lower}</text>
					{#if entry.state === 'overwritten'}<path class="strike" d="M4 23.5H{cell.width - 4}" />{/if}
					<rect class="ring" x="-3.5" y="-3.5" width={cell.width + 7} height={cell.height + 7} rx="6" />
				</g>
			{/each}
			{#if row.cells.length === 0 && row.lastIndex < first && log.indices.length > 0}
				<text class="ends" x={x(first) + 8} y={y(i) + 4 + cell.height / 2}>{texts.raft.logEnds(row.lastIndex)}</text>
			{/if}
			{#if log.indices.length > 0 && row.commit >= first - 1 && row.commit <= last}
				{@const at = Math.max(first - 1, Math.min(row.commit, last))}
				<g
					class="commit"
					transform={translate({ x: x(at) + place.pitch - 3, y: y(i) - 1 })}
					use:glide={{ x: x(at) + place.pitch - 3, y: y(i) - 1, moves, ms: 240 }}
				>
					<rect x="-2" width="4" height={cell.height + 2} />
				</g>
			{/if}
		{/each}
	</g>
	{#each place.notes as line, i (i)}
		<text class="note" x={place.x} y={y(log.rows.length) + 13 + i * 16}>{line}</text>
	{/each}
</g>

<style>
	.divider {
		fill: none;
		stroke: var(--line);
	}

	text {
		fill: var(--ink);
		font: 500 12px/1 var(--sans);
	}

	.title {
		font-weight: 600;
		font-size: 13px;
	}

	.legend {
		fill: var(--ink-2);
		font-weight: 500;
		font-size: 12px;
	}

	.index {
		fill: var(--ink-2);
		text-anchor: middle;
	}

	.name {
		font: 600 12px/1 var(--mono);
	}

	.entry rect {
		fill: var(--panel);
		stroke: var(--ink);
		stroke-width: 1.3;
	}

	.open rect {
		fill: none;
		stroke-dasharray: 4 3;
	}

	.overwritten rect {
		fill: none;
		stroke: var(--bad-ink);
		stroke-dasharray: 4 3;
	}

	.overwritten .label,
	.overwritten .of-term {
		fill: var(--bad-ink);
	}

	.strike {
		fill: none;
		stroke: var(--bad-ink);
		stroke-width: 1.5;
	}

	.of-term {
		fill: var(--ink-2);
		font: 400 11px/1 var(--mono);
	}

	.label {
		fill: var(--ink);
		font: 400 11px/1 var(--mono);
	}

	.snapshot rect {
		fill: var(--sunk);
		stroke: var(--line-2);
	}

	.commit rect {
		fill: var(--honey);
		stroke: var(--outline);
		stroke-width: 0.7;
	}

	/* Capture pointer events between the cells, so that scrolling also works in the gaps. */
	.ground {
		fill: none;
		pointer-events: all;
	}

	.scrolls {
		touch-action: pan-y;
	}

	.nav .button {
		outline: none;
		cursor: pointer;
	}

	.nav .hit {
		fill: transparent;
		stroke: none;
	}

	.nav .button:hover .hit {
		fill: var(--hover);
	}

	.nav path {
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.5;
		stroke-linecap: round;
		stroke-linejoin: round;
	}

	.nav .off {
		cursor: default;
	}

	.nav .off path {
		stroke: var(--line-2);
		stroke-dasharray: 2 2;
	}

	.nav .off:hover .hit {
		fill: transparent;
	}

	.part {
		fill: var(--ink-2);
		font: 500 12px/1 var(--sans);
		text-anchor: middle;
		font-variant-numeric: tabular-nums;
	}

	.nav .button:focus-visible rect.ring {
		display: inline;
	}

	.note,
	.ends {
		fill: var(--ink-2);
	}

	rect.ring {
		display: none;
		fill: none;
		stroke: var(--focus);
		stroke-width: 2;
		stroke-dasharray: none;
	}

	.entry:focus-visible > rect.ring {
		display: inline;
	}

	/* Hide the scroll buttons in figures that aren't interactive. */
	:global(figure [inert]) .nav {
		display: none;
	}
</style>
