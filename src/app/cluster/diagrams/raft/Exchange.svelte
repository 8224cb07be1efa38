<!--
	@component Draws one exchange between managers. It really takes a few milliseconds. So it's only drawn as far as slow
	motion has got, or else its columns appear one after the other.
-->
<script lang="ts">
	import { fromAction } from 'svelte/attachments';
	import type { RaftBeat } from '../../../../core/view/slow-motion.ts';
	import Labels from '../glyphs/Labels.svelte';
	import Traveller from '../glyphs/Traveller.svelte';
	import { straight } from '../layout/paths.ts';
	import { appear, draw, TIMES, translate } from '../motion.ts';
	import { atBeat } from './exchange-beat.ts';
	import type { PlacedExchange, Way } from './exchange-layout.ts';

	interface Props {
		exchange: PlacedExchange;
		moves: boolean;
		/** The real ms between one column and the next. */
		pace: number;
		beat?: RaftBeat | undefined;
	}

	let { exchange, moves, pace, beat }: Props = $props();
	let { ways, bubbles, travelling } = $derived(beat ? atBeat(exchange, beat) : { ...exchange, travelling: [] });
	/** The ways that a message has travelled along. They're already drawn when it arrives. */
	const travelled = new Set<string>();
	$effect(() => travelling.forEach(({ key }) => travelled.add(key)));
	const SIGNS = { plain: '?', lost: '?', yes: '✓', no: '✗' };

	function headingOf({ points }: Way): number {
		const [from, to] = points.slice(-2);
		return (Math.atan2(to!.y - from!.y, to!.x - from!.x) * 180) / Math.PI;
	}
</script>

<g class="exchange" aria-hidden="true">
	{#each ways as way (way.key)}
		{const { look, to, from } = $derived(way.message)}
		{const delay = $derived(Math.max(0, to.column - 1) * pace)}
		{const isNew = $derived(moves && !travelled.has(way.key))}
		<g class={look} data-message="{from.machine} {to.machine} {look}">
			{#if look === 'lost'}
				<path class="way" d={straight(way.points)} {@attach fromAction(appear, () => ({ moves: isNew, delay }))} />
			{:else}
				<path
					class="way"
					d={straight(way.points)}
					pathLength="1"
					{@attach fromAction(draw, () => ({ moves: isNew, delay }))}
				/>
			{/if}
			<g {@attach fromAction(appear, () => ({ moves: isNew, delay: delay + TIMES.hop / 2 }))}>
				<path
					class="end"
					transform="{translate(way.points.at(-1)!)} rotate({headingOf(way)})"
					d={look === 'lost' ? 'M-4-4l8 8m0-8-8 8' : 'M0 0l-6.5-3.8v7.6z'}
				/>
			</g>
		</g>
	{/each}
	{#each bubbles as { key, look, column, label, x, y, width, height } (key)}
		<g class={look} data-bubble={key} {@attach fromAction(appear, () => ({ moves, delay: column * pace }))}>
			<rect {x} {y} {width} {height} rx={height / 2} />
			<Labels labels={[label]} />
		</g>
	{/each}
	{#each travelling as { key, points, message: { look } } (key)}
		<g class={look === 'lost' ? 'plain' : look}>
			<Traveller
				paths={[straight(points)!]}
				ms={beat?.ms ?? 0}
				sign={beat?.topic === 'change' && beat.is === 'ask' ? '+' : SIGNS[look]}
			/>
		</g>
	{/each}
</g>

<style>
	.exchange {
		color: var(--ink);
		pointer-events: none;
	}

	.way {
		fill: none;
		stroke: currentcolor;
		stroke-width: 1.5;
		stroke-linejoin: round;
	}

	.end {
		fill: currentcolor;
	}

	rect {
		fill: var(--panel);
		stroke: currentcolor;
		stroke-width: 1.3;
	}

	.yes {
		color: var(--ok-ink);
	}

	.no,
	.failed,
	.lost {
		color: var(--bad-ink);
	}

	.pending {
		color: var(--ink-2);
	}

	.pending rect,
	.lost .way {
		stroke-dasharray: 4 3;
	}

	.lost .end {
		stroke: currentcolor;
		stroke-width: 2.2;
		stroke-linecap: round;
	}

	.failed rect {
		fill: var(--bad-soft);
	}

	.won {
		color: var(--on-honey);
	}

	.won rect {
		fill: var(--honey);
		stroke: var(--outline);
	}
</style>
