<!--
	@component A timeline of the simulated requests to a site, with successes above the axis and failures below it.
	Clicking a failure shows its cause. Requests from earlier lesson steps are grey.
-->
<script lang="ts">
	import { pathRound, scaleLinear } from 'd3';
	import { fromAction } from 'svelte/attachments';
	import { MAX_TICKS } from '../../../../core/view/reducers/visitors.ts';
	import type { VisitorsStrip } from '../../../../core/view/requests/visitors.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import type { DrawingProps } from '../diagram-props.ts';
	import { roving } from '../frame/roving.ts';
	import { mono, sans, widthIn } from '../layout/labels.ts';

	interface Props extends Pick<DrawingProps<unknown>, 'onfocus' | 'onmenu'> {
		strip: VisitorsStrip;
		/** The diagram's width, in px. */
		space: number;
		/** True to show the site's name, which is only needed if several sites have visitors. */
		isNamed: boolean;
		/** Length of the longest site name, in characters. Used to align the timelines of all sites. */
		nameLength?: number;
		texts: ClusterTexts;
	}

	const HEIGHT = 26;
	const TICK = 10;
	/** In a narrower diagram, the status is shortened so that it stays on one line. */
	const BRIEF_BELOW = 720;
	/** From this width, there's room to say what grey bars are. */
	const KEY_FROM = 860;
	/** The width of the strip's margins, gaps and signs, and that of the key's sign with its gaps, in px. */
	const GAPS = 80;
	const KEY_SIGN = 26;
	/** Extra click area on each side of a failure, in px, because a single bar is too narrow to hit. */
	const REACH = 4;

	let { strip, space, isNamed, nameLength = 0, texts, onfocus, onmenu }: Props = $props();
	let t = $derived(texts.visitors);
	/** Width per bar, in px. The timeline leaves most of the line to the status. */
	let step = $derived(Math.max(1, Math.min(4, Math.floor((space * 0.3) / MAX_TICKS))));
	let width = $derived(MAX_TICKS * step);
	let x = $derived(scaleLinear([0, MAX_TICKS], [0, width]));
	let failures = $derived(strip.stretches.filter(({ failure }) => failure !== undefined));
	let hasWhy = $derived(strip.lastFailure !== undefined && !strip.isVeiled && strip.counts.failed > 0);
	/** The width that the full status would leave on its line. It mustn't wrap, because the strip has only one line. */
	let spare = $derived.by(() => {
		const [prefix, rest] = t.status(strip);
		const name = isNamed ? widthIn('0', mono(13)) * (Math.max(nameLength, strip.site.length) + 1) : 0;
		const words = widthIn(t.title + prefix, sans(13, 600)) + widthIn(rest + (hasWhy ? t.why : ''), sans(13));
		return space - GAPS - name - width - words;
	});
	let isBrief = $derived(space < BRIEF_BELOW || spare < 0);
	let [stressed, status] = $derived(isBrief ? t.briefStatus(strip) : t.status(strip));
	let hasKey = $derived(space >= KEY_FROM && (isBrief || spare >= KEY_SIGN + widthIn(t.earlier, sans(12))));

	/**
	 * Returns the SVG path of the bars on one side of the axis. An interval with both served and failed requests is split
	 * proportionally between the sides.
	 */
	function bars(side: 'served' | 'failed', isBeforeStep: boolean): string {
		const path = pathRound(1);
		const way = side === 'served' ? -1 : 1;
		for (const tick of strip.ticks) {
			if (tick[side] === 0 || tick.isBeforeStep !== isBeforeStep) continue;
			const height = Math.max(4, (TICK * tick[side]) / (tick.served + tick.failed));
			path.rect(x(tick.place), HEIGHT / 2 + way * 1.5, Math.max(1, step - 1), way * height);
		}
		return path.toString();
	}
</script>

<div class="visitors" data-site={strip.site}>
	<p class="page-sized">
		<strong>{t.title}</strong>{#if isNamed}{' '}<code style:width="{Math.max(nameLength, strip.site.length) + 0.5}ch">
				{strip.site}
			</code>{/if}
	</p>
	<span class="signs" title={t.key} aria-hidden="true"><i>✓</i><i>✕</i></span>
	{#key failures.length > 0}
		<svg
			{width}
			height={HEIGHT}
			role={failures.length > 0 ? 'group' : 'img'}
			aria-label={t.name(strip.site)}
			{@attach fromAction(roving, () => ({ onfocus, onmenu, stop: failures.length > 0 }))}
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
		{#if hasWhy}
			<button
				data-menu="visit"
				data-seq={strip.lastFailure?.seq}
				aria-haspopup="menu"
				onclick={(event) => onmenu('', event.currentTarget)}
			>
				{t.why}
			</button>
		{/if}
	</p>
	{#if hasKey && strip.ticks.some(({ isBeforeStep }) => isBeforeStep)}
		<span class="grey-bars page-sized" aria-hidden="true">{t.earlier}</span>
	{/if}
</div>

<style>
	.visitors {
		display: flex;
		align-items: center;
		gap: 0 0.625rem;
		padding: 0 0.875rem 0.125rem;
		font-size: 0.8125rem;
	}

	svg {
		flex: none;
		overflow: visible;
	}

	p {
		min-width: 0;
		overflow-wrap: anywhere;
	}

	.signs {
		display: grid;
		flex: none;
		margin-right: -0.4375rem;
		color: var(--ok-ink);
		font-size: 11px;
		line-height: 12px;
	}

	i {
		font-style: normal;
	}

	i + i {
		color: var(--bad-ink);
	}

	p:first-child {
		flex: none;
	}

	code {
		display: inline-block;
		box-sizing: content-box;
		max-width: 30vw;
	}

	strong {
		font-weight: 600;
	}

	.status {
		flex: 1;
		line-height: 1.15;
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

	.grey-bars {
		flex: none;
		color: var(--ink-2);
		font-size: 0.75rem;
	}

	.grey-bars::before {
		display: inline-block;
		width: 11px;
		height: 10px;
		margin-right: 0.3125rem;
		background: repeating-linear-gradient(to right, var(--line-2) 0 3px, transparent 3px 4px);
		content: '';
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

	/* Enlarge the button's hit area on touch screens. */
	@media (pointer: coarse) {
		button {
			min-width: 2.75rem;
			min-height: 2.75rem;
			margin: -0.625rem 0;
		}
	}

	/* Hide the button in figures that aren't interactive. */
	:global(figure [inert]) button {
		display: none;
	}
</style>
