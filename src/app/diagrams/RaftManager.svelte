<!-- @component One manager on the ring: its shape, name and term, its election timer, below it its role and what is to say of it. -->
<script lang="ts">
	import type { RaftManager } from '../../core/view/raft.ts';
	import type { Words } from '../../languages/en/cluster.ts';
	import { hexagon } from '../icons/hexagon.ts';
	import type { DiagramSize } from './diagram-props.ts';
	import Machine from './glyphs/Machine.svelte';
	import { fit, textWidth } from './layout/text.ts';
	import { outlineChange } from './motion.ts';

	interface Props {
		manager: RaftManager;
		radius: number;
		size: DiagramSize;
		words: Words;
		/** Virtual time, no finer than 30 times a second. */
		now: number;
		reduced: boolean;
		hatch: string;
		labelWidth: number;
		/** There are so many managers that only those say their role which aren't followers. */
		isCrowded?: boolean;
	}

	let { manager, radius: r, size, words, now, reduced, hatch, labelWidth, isCrowded = false }: Props = $props();
	let peek = $derived(size === 'peek');
	let far = $derived(manager.role === 'stopped' && manager.mark.condition !== 'paused');
	let left = $derived(manager.timer ? Math.max(0, manager.timer.from + manager.timer.ms - now) : 0);
	let share = $derived(manager.timer ? Math.round((left / manager.timer.ms) * 1000) / 10 : 0);
	/** Of the shape without its colour: what a change of role is seen by. */
	let mark = $derived({ ...manager.mark, shape: 'manager' as const, leader: manager.role === 'leader' });
	let sub = $derived.by(() => {
		const text = words.raft.sub(manager);
		if (!reduced || !manager.timer) return text;
		const rest = words.raft.remaining(Math.ceil(left / 500) * 500);
		return text ? `${text}, ${rest}` : rest;
	});
	/** Between the upright sides of the hexagon. */
	let nameWidth = $derived(1.62 * r);
	/** A small picture of many managers has no room for names; the leader's is below it. */
	let hasName = $derived(!peek || r >= 18);
	/** The largest in which the whole name has room; 11 is the least. */
	let nameSize = $derived(
		[14, 12.5, 12, 11].find(
			(px) =>
				px <= (peek ? 12 : r > 40 ? 14 : r > 34 ? 12.5 : 11) && textWidth(manager.machine, px, 'mono') <= nameWidth
		) ?? 11
	);
</script>

<g
	class="manager {manager.role}"
	class:changed={false}
	use:outlineChange={{ key: `${manager.role} ${manager.term}`, reduced }}
>
	<polygon class="change" points={hexagon(r + 11)} />
	{#if manager.timer && !peek && manager.mark.condition === 'up'}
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
	{#if !hasName}
		<!-- Its shape says what it is. -->
	{:else if far}
		<text class="name" y={peek ? r * 0.62 : r * 0.42} style:font-size="{nameSize}px"
			>{fit(manager.machine, nameWidth, nameSize, 'mono')}</text
		>
	{:else if peek}
		<text class="name" y="4.4" style:font-size="{nameSize}px">{fit(manager.machine, nameWidth, nameSize, 'mono')}</text>
	{:else}
		<text class="name" y={manager.mark.condition === 'paused' ? 6 : -1} style:font-size="{nameSize}px"
			>{fit(manager.machine, nameWidth, nameSize, 'mono')}</text
		>
		<text class="of-term" y={manager.mark.condition === 'paused' ? 20 : r > 34 ? 16 : 12}
			>{manager.role === 'unknown' ? '' : words.raft.term(manager.term)}</text
		>
	{/if}
	{#if !peek && !(isCrowded && manager.role === 'follower' && manager.mark.condition === 'up')}
		<text class="role" y={r + 23}>{words.raft.roleOf(manager)}</text>
		<text class="sub" y={r + 38}>{fit(sub, labelWidth, 12)}</text>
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
		font: 400 11.5px/1 var(--mono);
	}

	.role {
		font: 600 13px/1 var(--sans);
	}

	/* Legible on hatching. */
	.role,
	.sub {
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
