<!--
	@component Draws a session's history branches as a tree, with time running downwards. Each branch ends in a hexagon
	with its letter.
-->
<script lang="ts">
	import { hexagon } from '../../../ui/icons/hexagon.ts';
	import type { BranchTexts } from '../../../../languages/en/branches.ts';
	import { formatClock } from '../../../ui/widgets/clock.ts';
	import { nameLines, type TreeLine } from './tree.ts';

	interface Props {
		lines: readonly TreeLine[];
		/** IDs of the two branches being compared. */
		chosen: readonly number[];
		/** ID of the session's active branch. */
		current: number;
		texts: BranchTexts;
		onchoose: (id: number) => void;
	}

	let { lines, chosen, current, texts, onchoose }: Props = $props();

	const TOP = 14;
	const HEIGHT = 420;
	const LEFT = 62;
	const GAP = 92;
	/** Minimum vertical distance between markers, in px. Closer markers are omitted. */
	const MIN_MARKER_GAP = 11;
	/** Height of the curve where a branch forks from its parent, in px. */
	const BEND = 24;
	let end = $derived(Math.max(1, ...lines.map(({ to }) => to)));
	const y = (t: number): number => TOP + (t / end) * HEIGHT;
	const x = (column: number): number => LEFT + column * GAP;
	let width = $derived(x(lines.length - 1) + GAP);

	/** Returns a branch's SVG path: a curve from its parent, followed by a vertical line to its end. */
	function path({ column, parent, from, to }: TreeLine): string {
		if (parent === undefined) return `M${x(column)} ${y(0)}V${y(to)}`;
		const bend = Math.min(BEND, Math.max(8, y(to) - y(from)));
		return `M${x(parent)} ${y(from)}C${x(parent)} ${y(from) + bend} ${x(column)} ${y(from)} ${x(column)} ${y(from) + bend}V${Math.max(y(to), y(from) + bend)}`;
	}
	/**
	 * Positions a branch's command and fault markers. Markers right after a fork are moved below the curve, and
	 * overlapping markers are omitted.
	 */
	function placed(line: TreeLine): (TreeLine['marks'][number] & { y: number })[] {
		const partings = lines.filter((one) => one.parent !== undefined && (one === line || one.parent === line.column));
		let last = -Infinity;
		return line.marks.flatMap((mark) => {
			const at = Math.max(y(mark.t), ...partings.flatMap(({ from }) => (from <= mark.t ? y(from) + BEND : [])));
			if (at - last < MIN_MARKER_GAP || y(line.to) - at < MIN_MARKER_GAP) return [];
			last = at;
			return { ...mark, y: at };
		});
	}
	const foot = (line: TreeLine): number =>
		line.parent === undefined ? y(line.to) : Math.max(y(line.to), y(line.from) + BEND);
	const nameOf = (line: TreeLine): string => line.name || texts.start;
</script>

<div class="tree">
	<svg {width} height={HEIGHT + TOP + 100} role="group" aria-label={texts.title}>
		{#each lines.toReversed() as line (line.id)}
			<path class={['line', { chosen: chosen.includes(line.id) }]} d={path(line)} />
		{/each}
		{#each lines as line (line.id)}
			{#each placed(line) as mark (mark.seq)}
				<g transform="translate({x(line.column)} {mark.y})">
					<title>{`${formatClock(mark.t)} ${mark.text}`}</title>
					{#if mark.kind === 'fault'}<path class="fault" d="M1.5-7-4 1h3.2l-1 6L4-.5H.8z" />
					{:else}<path class="command" d="M-5-4H5L0 5z" />{/if}
				</g>
			{/each}
			{#if line.parent !== undefined}
				<circle cx={x(line.parent)} cy={y(line.from)} r="5" />
				<text class="time" x={x(line.parent) - 10} y={y(line.from) + 4}>{formatClock(line.from, false)}</text>
			{/if}
		{/each}
		{#each lines as line (line.id)}
			<g
				class={['head', { chosen: chosen.includes(line.id), current: line.id === current }]}
				transform="translate({x(line.column)} {foot(line)})"
				role="checkbox"
				aria-checked={chosen.includes(line.id)}
				aria-label={texts.choose(line.letter, nameOf(line))}
				tabindex="0"
				onclick={() => onchoose(line.id)}
				onkeydown={(event) => {
					if (event.key !== 'Enter' && event.key !== ' ') return;
					event.preventDefault();
					onchoose(line.id);
				}}
			>
				<rect class="hit" x={-GAP / 2} y="-14" width={GAP} height="60" />
				<polygon points={hexagon(11)} />
				<text class="letter" y="4">{line.letter}</text>
				<title>{nameOf(line)}</title>
				{#each nameLines(nameOf(line), GAP - 6, 11) as text, i (i)}
					<text class="name" y={26 + 14 * i}>{text}</text>
				{/each}
			</g>
		{/each}
	</svg>
</div>

<style>
	.tree {
		overflow: auto;
	}

	.line {
		fill: none;
		stroke: var(--ink-3);
		stroke-width: 2.5;
	}

	.line.chosen {
		stroke: var(--ink);
		stroke-width: 4;
	}

	circle,
	.command {
		fill: var(--panel);
		stroke: var(--ink);
		stroke-width: 1.5;
	}

	.fault {
		fill: var(--bad);
		stroke: var(--bad-ink);
		stroke-width: 0.6;
	}

	text {
		fill: var(--ink-2);
		font: 500 11px var(--mono);
		text-anchor: middle;
	}

	.time {
		text-anchor: end;
	}

	.head {
		cursor: pointer;
	}

	.hit {
		fill: transparent;
	}

	polygon {
		fill: var(--panel);
		stroke: var(--ink);
		stroke-width: 1.5;
	}

	.current polygon {
		fill: var(--honey);
		stroke: var(--outline);
	}

	.letter {
		fill: var(--ink);
		font-weight: 700;
	}

	.current .letter {
		fill: var(--on-honey);
	}

	.head.chosen .name {
		fill: var(--ink);
		font-weight: 700;
		text-decoration: underline;
	}

	.head:focus-visible {
		outline: 2px solid var(--focus);
		outline-offset: 2px;
	}
</style>
