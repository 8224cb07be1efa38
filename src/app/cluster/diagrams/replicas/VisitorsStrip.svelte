<!-- @component
The requests of a site's visitors over time: above the line if they were served, below it if not. Failed ones lead to their cause.
Those of earlier steps are grey. Takes a `VisitorsStrip`.
-->
<script lang="ts">
	import { pathRound, scaleLinear } from 'd3';
	import { MOST_TICKS } from '../../../../core/view/fold/visitors.ts';
	import type { VisitorsStrip } from '../../../../core/view/visitors.ts';
	import type { Words } from '../../../../languages/en/cluster.ts';
	import type { DrawnProps } from '../diagram-props.ts';
	import { roving } from '../frame/roving.ts';

	interface Props extends Pick<DrawnProps<unknown>, 'onfocus' | 'onmenu'> {
		strip: VisitorsStrip;
		/** Of the diagram. */
		room: number;
		/** There are other sites with visitors. */
		isNamed: boolean;
		/** Characters in the longest of their names, so that all strips begin at the same place. */
		nameLength?: number;
		words: Words;
	}

	const HEIGHT = 26;
	const TICK = 10;
	/** A single tick would be hard to hit. */
	const REACH = 4;

	let { strip, room, isNamed, nameLength = 0, words, onfocus, onmenu }: Props = $props();
	let t = $derived(words.visitors);
	/** From one tick to the next. On a narrow screen, the sentence is below the strip. */
	let step = $derived(Math.max(2, Math.min(5, Math.floor((room < 640 ? room - 100 : room / 2) / MOST_TICKS))));
	let width = $derived(MOST_TICKS * step);
	let x = $derived(scaleLinear([0, MOST_TICKS], [0, width]));
	let failures = $derived(strip.stretches.filter(({ failure }) => failure !== undefined));
	let [stressed, status] = $derived(t.status(strip));

	/** A tick in which some were served and some weren't is shared between both sides. */
	function bars(side: 'served' | 'failed', isBeforeStep: boolean): string {
		const path = pathRound(1);
		const way = side === 'served' ? -1 : 1;
		for (const tick of strip.ticks) {
			if (tick[side] === 0 || tick.isBeforeStep !== isBeforeStep) continue;
			const height = Math.max(4, (TICK * tick[side]) / (tick.served + tick.failed));
			path.rect(x(tick.place), HEIGHT / 2 + way * 1.5, step - 1, way * height);
		}
		return path.toString();
	}
</script>

<div class="visitors" data-site={strip.site}>
	<p class="page-sized">
		<strong>{t.title}</strong>{#if isNamed}{' '}<code style:width="{Math.max(nameLength, strip.site.length) + 0.5}ch"
				>{strip.site}</code
			>{/if}
	</p>
	{#key failures.length > 0}
		<svg
			{width}
			height={HEIGHT}
			role={failures.length > 0 ? 'group' : 'img'}
			aria-label={t.name(strip.site)}
			use:roving={{ onfocus, onmenu, stop: failures.length > 0 }}
		>
			<path class="line" d="M0 {HEIGHT / 2}h{width}" />
			<path class="earlier" d={bars('served', true) + bars('failed', true)} />
			<path class="served" d={bars('served', false)} />
			<path class="failed" d={bars('failed', false)} />
			{#each failures as stretch (stretch.to)}
				<rect
					x={x(stretch.first) - REACH}
					width={(stretch.last - stretch.first + 1) * step - 1 + 2 * REACH}
					height={HEIGHT}
					rx="4"
					data-mark="visit {stretch.to}"
					data-menu="visit"
					data-seq={stretch.failure?.seq}
					role="button"
					aria-label={t.label(stretch)}
				/>
			{/each}
		</svg>
	{/key}
	<p class="status page-sized">
		{#if stressed}<strong>{stressed}</strong>{/if}{status}
		{#if strip.lastFailure && !strip.isVeiled && strip.counts.failed > 0}
			<button
				data-menu="visit"
				data-seq={strip.lastFailure.seq}
				aria-haspopup="menu"
				onclick={(event) => onmenu('', event.currentTarget)}>{t.why}</button
			>
		{/if}
	</p>
</div>

<style>
	.visitors {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0 0.625rem;
		padding: 0.375rem 0.875rem 0;
	}

	svg {
		flex: none;
		overflow: visible;
	}

	p {
		min-width: 0;
		overflow-wrap: anywhere;
	}

	code {
		display: inline-block;
		box-sizing: content-box;
		max-width: 60vw;
	}

	strong {
		font-weight: 600;
	}

	.status {
		flex: 1 1 14rem;
		line-height: 1.35;
	}

	.status strong {
		color: var(--bad-ink);
	}

	button {
		min-height: 1.5rem;
		padding: 0 0.25rem;
		color: var(--ink-2);
		text-decoration: underline;
		text-underline-offset: 0.2em;
	}

	button:hover {
		color: var(--ink);
	}

	.line {
		stroke: var(--line-2);
	}

	.earlier {
		fill: var(--line-2);
	}

	.served {
		fill: var(--ok);
	}

	.failed {
		fill: var(--bad);
	}

	rect {
		outline: none;
		cursor: pointer;
		fill: transparent;
	}

	rect:hover {
		stroke: var(--ink-2);
	}

	rect:focus-visible {
		stroke: var(--focus);
		stroke-width: 2;
	}

	/* A finger needs more than the word. */
	@media (pointer: coarse) {
		button {
			min-width: 2.75rem;
			min-height: 2.75rem;
			margin: -0.625rem 0;
		}
	}

	/* In a figure, it couldn't be used. */
	:global(figure [inert]) button {
		display: none;
	}
</style>
