<!-- @component Draws one manager with its name, term, role and election timer. -->
<script lang="ts">
	import type { RaftManager } from '../../../../core/view/raft/raft.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import { hexagon } from '../../../ui/icons/hexagon.ts';
	import type { DiagramSize } from '../diagram-props.ts';
	import Machine from '../glyphs/Machine.svelte';
	import { textWidth } from '../layout/text.ts';
	import { outlineChange } from '../motion.ts';

	interface Props {
		manager: RaftManager;
		radius: number;
		size: DiagramSize;
		texts: ClusterTexts;
		/** The current virtual time in ms, updated at most 30 times per second. */
		now: number;
		reduced: boolean;
		/** True in the moment in which the election timer runs out. The trace has already reset it then. */
		hasTimedOut?: boolean;
		hatch: string;
		/** Position and maximum width of the role label. `y` is relative to the manager's centre. */
		label: { y: number; width: number };
	}

	let { manager, radius: r, size, texts, now, reduced, hasTimedOut = false, hatch, label }: Props = $props();
	let peek = $derived(size === 'peek');
	let far = $derived(manager.role === 'stopped');
	/** The radius of the smallest hexagon that has room for the term, in px. */
	const MIN_TERM_RADIUS = 27;
	let hasTerm = $derived(!far && !peek && manager.role !== 'unknown' && r >= MIN_TERM_RADIUS);
	let left = $derived(manager.timer ? Math.max(0, manager.timer.from + manager.timer.ms - now) : 0);
	let share = $derived(manager.timer ? Math.round((left / manager.timer.ms) * 1000) / 10 : 0);
	/** Always draw a hexagon, and use the manager's own Raft role to decide whether it's shown as the leader. */
	let mark = $derived({ ...manager.mark, shape: 'manager' as const, leader: manager.role === 'leader' });
	let sub = $derived.by(() => {
		const text = texts.raft.sub(manager);
		if (!reduced || !manager.timer) return text;
		const rest = texts.raft.remaining(Math.ceil(left / 500) * 500);
		return text ? `${text}, ${rest}` : rest;
	});
	let isLarge = $derived(r > 40);
	/** The largest font size at which the name fits inside the hexagon, or undefined if it doesn't fit at all. */
	let nameSize = $derived(
		(peek ? [12, 11] : [...(isLarge ? [18, 16] : []), 14, 13, 12, 11]).find(
			(px) => textWidth(manager.machine, px, 'mono') <= 1.73 * r - 4
		)
	);
	/**
	 * The label shows the role in bold, followed by details. If the name doesn't fit inside the hexagon, the label shows
	 * the name and role instead.
	 */
	let line = $derived.by(() => {
		const role = texts.raft.roleOf(manager);
		const [strong, plain] = nameSize ? [role, sub] : [manager.machine, role];
		const px = [...(isLarge ? [14] : []), 12.5, 12, 11].find(
			(one) => textWidth(strong, one, 'sans', 600) <= label.width
		);
		if (peek || !px) return undefined;
		const width = textWidth(strong, px, 'sans', 600) + textWidth(` ${plain}`, 12) + 2;
		return { strong, px, plain: width <= label.width ? plain : '' };
	});
</script>

<g
	class="manager {manager.role}"
	class:changed={false}
	use:outlineChange={{ key: `${manager.role} ${manager.term}`, reduced }}
>
	<polygon class="change" points={hexagon(r + 11)} />
	{#if hasTimedOut}
		<polygon class="track empty" points={hexagon(r + 6.5)} />
	{:else if manager.timer && !peek && manager.mark.condition === 'up'}
		<polygon class="track" points={hexagon(r + 6.5)} />
		{#if !reduced && share > 0}
			<polygon class="timer" points={hexagon(r + 6.5)} pathLength="100" stroke-dasharray="{share} 200" />
		{/if}
	{/if}
	<Machine
		{mark}
		{r}
		candidate={manager.role === 'candidate'}
		hatch={manager.role === 'unknown' || (manager.isMinority && manager.role !== 'leader' && !far) ? hatch : undefined}
		ring
	/>
	{#if nameSize}
		<text class="name" y={far ? r * 0.44 : peek || r < MIN_TERM_RADIUS ? 4.4 : -1} style:font-size="{nameSize}px"
			>{manager.machine}</text
		>
	{/if}
	{#if hasTerm}
		<text class="of-term" class:large={isLarge} y={!nameSize ? 4 : isLarge ? 17 : 13}
			>{texts.raft.term(manager.term)}</text
		>
	{/if}
	{#if line}
		<text class="role" y={label.y + 13} style:font-size="{line.px}px"
			>{line.strong}{#if line.plain}<tspan class="sub" dx="2">{` ${line.plain}`}</tspan>{/if}</text
		>
	{/if}
</g>

<style>
	text {
		fill: var(--ink);
		text-anchor: middle;
	}

	.name {
		font-family: var(--mono);
		font-weight: 600;
	}

	.of-term {
		font: 400 11px/1 var(--mono);
	}

	.large {
		font-size: 13px;
	}

	/* Outline the term text, because it overlaps the dashed border of a small hexagon. */
	.candidate .of-term {
		paint-order: stroke;
		stroke: var(--panel);
		stroke-width: 3px;
		stroke-linejoin: round;
	}

	.role {
		font: 600 12.5px/1 var(--sans);
		/* Outline the text so that it's readable where it touches a line. */
		paint-order: stroke;
		stroke: var(--paper);
		stroke-width: 4px;
		stroke-linejoin: round;
	}

	.sub {
		fill: var(--ink-2);
		font: 500 12px/1 var(--sans);
	}

	.leader .name,
	.leader .of-term {
		fill: var(--on-honey);
	}

	.stopped .name,
	.stopped .role {
		fill: var(--ink-2);
	}

	.track,
	.timer {
		fill: none;
		stroke: var(--line);
		stroke-width: 3;
		stroke-linejoin: round;
	}

	.timer {
		stroke: var(--ink-2);
	}

	.empty {
		stroke: var(--bad);
		stroke-width: 1.6;
		stroke-dasharray: 1 4;
		stroke-linecap: round;
	}

	.change {
		display: none;
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.4;
	}

	.changed > .change {
		display: inline;
	}
</style>
