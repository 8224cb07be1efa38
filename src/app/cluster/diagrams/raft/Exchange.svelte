<!-- @component Draws one exchange between managers, as far as its messages have travelled. -->
<script lang="ts">
	import { fromAction } from 'svelte/attachments';
	import type { Stage } from '../../../../core/view/moments/travel.ts';
	import type { RaftBeat } from '../../../../core/view/slow-motion.ts';
	import Labels from '../glyphs/Labels.svelte';
	import Traveller from '../glyphs/Traveller.svelte';
	import { straight } from '../layout/paths.ts';
	import { appear, translate } from '../motion.ts';
	import { atBeat, atStage } from './exchange-beat.ts';
	import type { PlacedExchange, Way } from './exchange-layout.ts';

	interface Props {
		exchange: PlacedExchange;
		moves: boolean;
		beat: RaftBeat | undefined;
		/** In a story, the stages that travel before the moment is complete. */
		stages: readonly Stage[];
		/** How much of the beat or of the stages has passed, from 0 to 1. */
		share: number;
	}

	let { exchange, moves, beat, stages, share }: Props = $props();
	let stage = $derived(stages[Math.floor(share * stages.length)]);
	let { ways, bubbles, travelling } = $derived(
		beat ? atBeat(exchange, beat) : stage ? atStage(exchange, stage) : { ...exchange, travelling: [] }
	);

	function signOf({ message: { look, to } }: Way): string {
		if (look === 'yes' || look === 'no') return look === 'yes' ? '✓' : '✗';
		if (to.column === 1) return '$';
		return exchange.script.key.startsWith('change') && to.column === 2 ? '+' : '?';
	}

	function headingOf({ points }: Way): number {
		const [from, to] = points.slice(-2);
		return (Math.atan2(to!.y - from!.y, to!.x - from!.x) * 180) / Math.PI;
	}
</script>

<g class="exchange" aria-hidden="true">
	{#each ways as way (way.key)}
		{const { look, to, from } = $derived(way.message)}
		<g class={look} data-message="{from.machine} {to.machine} {look}">
			<path class="way" d={straight(way.points)} />
			<path
				class="end"
				transform="{translate(way.points.at(-1)!)} rotate({headingOf(way)})"
				d={look === 'lost' ? 'M-4-4l8 8m0-8-8 8' : 'M0 0l-6.5-3.8v7.6z'}
			/>
		</g>
	{/each}
	{#each bubbles as { key, look, label, x, y, width, height } (key)}
		<g class={look} data-bubble={key} {@attach fromAction(appear, () => ({ moves }))}>
			<rect {x} {y} {width} {height} rx={height / 2} />
			<Labels labels={[label]} />
		</g>
	{/each}
	{#each travelling as way (way.key)}
		<g class={way.message.look === 'lost' ? 'plain' : way.message.look}>
			<Traveller
				paths={[straight(way.points)!]}
				share={beat ? share : (share * stages.length) % 1}
				sign={signOf(way)}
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
