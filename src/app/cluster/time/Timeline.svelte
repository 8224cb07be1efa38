<!--
	@component The timeline slider. It shows each term's leader, and marks events, commands, lesson steps and faults.
	Dragging the playhead seeks to another time.
-->
<script lang="ts">
	import { Size } from '../diagrams/frame/size.svelte.ts';
	import { hexagon } from '../../ui/icons/hexagon.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { formatClock } from '../../ui/widgets/clock.ts';
	import { nearestMoment, spanOf, ticksFor, type TimelineEntry } from '../../simulation/session/timeline.ts';
	import { explainerFor } from '../explanation/event-explainer.ts';
	import { TERM_LABEL, termLabel } from './term-label.ts';

	let { session, compact = false }: { session: Session; compact?: boolean } = $props();
	const settings = useSettings();
	let t = $derived(settings.t.time);
	let texts = $derived(settings.t.timeMachine);
	const size = new Size(600);
	let width = $derived(size.width);

	const INSET = 10;
	const CAUSE_LABEL_WIDTH = 40;
	let inner = $derived(Math.max(40, width - 2 * INSET));
	let causeAt = $derived(session.facts.presentLesson?.moments?.cause);
	let picture = $derived.by(() => {
		const { timeline } = session.facts.present;
		const { now } = session.playback.status;
		const { from, to } = zoom ?? { from: 0, to: spanOf(now) };
		const span = to - from;
		const x = (ms: number): number => INSET + ((ms - from) / span) * inner;
		const base = compact ? 30 : 38;
		const reigns = timeline.leaderTerms.map(({ term, leader, from, to }, i) => ({
			key: i,
			term,
			leader,
			from: x(from),
			width: Math.max(1, x(to ?? now) - x(from)),
			present: to === undefined
		}));
		const gaps = timeline.leaderTerms.flatMap((reign, i) => {
			if (reign.to === undefined) return [];
			const end = timeline.leaderTerms[i + 1]?.from ?? now;
			return end > reign.to ? [{ from: x(reign.to), width: x(end) - x(reign.to) }] : [];
		});
		const path = ticksFor(timeline, span, inner, from)
			.map((tick) => `M${INSET + tick.x + 0.5} ${base}v${-tick.height}`)
			.join('');
		let lastStep: TimelineEntry | undefined;
		for (const moment of timeline.moments) if (moment.kind === 'step') lastStep = moment;
		const marks = timeline.moments.filter((moment) => moment.t >= from && moment.t <= to);
		const moments = removeOverlaps(marks.map((moment) => ({ ...moment, x: x(moment.t) })));
		const present = Math.min(width, x(now));
		return {
			from,
			span,
			base,
			now: present,
			shown: x(session.now),
			reigns,
			gaps,
			path,
			moments,
			lastStep: lastStep?.seq,
			cause: causeAt === undefined ? undefined : x(causeAt)
		};
	});

	/** The visible time range, or undefined to show the whole history. */
	let zoom = $state.raw<{ from: number; to: number } | undefined>();
	const MIN_SPAN = 200;
	function zoomBy(factor: number, at: number): void {
		const { now } = session.playback.status;
		const all = spanOf(now);
		const { from, to } = zoom ?? { from: 0, to: all };
		const span = Math.max(MIN_SPAN, (to - from) * factor);
		const start = Math.max(0, Math.min(at - ((at - from) / (to - from)) * span, now - span * 0.9));
		zoom = span >= all ? undefined : { from: start, to: start + span };
	}

	let bar: SVGSVGElement;
	let isDragging = false;
	/** The x coordinate at which a finger touched the bar. Undefined for a mouse, and once the finger has moved on. */
	let tapX: number | undefined;
	/**
	 * The pointer snaps to a marker within this many px. A tap gets a larger distance, because it's less precise. A drag
	 * doesn't: on a phone, that distance would put several seconds on each side of a marker out of reach.
	 */
	const SNAP_DISTANCE = { usual: 6, tap: 16 };
	/** A finger that moves further than this many px is dragging. */
	const TAP_SLOP = 8;

	/** Returns the virtual time at the pointer's position. */
	function timeAt(event: PointerEvent | WheelEvent): number {
		const box = bar.getBoundingClientRect();
		const x = ((event.clientX - box.left) / box.width) * width;
		return picture.from + ((x - INSET) / inner) * picture.span;
	}
	function show(event: PointerEvent): void {
		const at = timeAt(event);
		if (tapX !== undefined && Math.abs(event.clientX - tapX) > TAP_SLOP) tapX = undefined;
		const mark = nearestMoment(
			picture.moments,
			at,
			((tapX === undefined ? SNAP_DISTANCE.usual : SNAP_DISTANCE.tap) / inner) * picture.span
		);
		if (mark) void session.time.seekToEvent(mark);
		else void session.time.seek(at);
	}
	function press(event: PointerEvent): void {
		if (event.button !== 0 || session.phase !== 'live') return;
		isDragging = true;
		tapX = event.pointerType === 'touch' ? event.clientX : undefined;
		bar.setPointerCapture(event.pointerId);
		session.time.pause();
		show(event);
	}
	function wheel(event: WheelEvent): void {
		if (!event.ctrlKey) return;
		event.preventDefault();
		zoomBy(event.deltaY > 0 ? 1.25 : 0.8, timeAt(event));
	}
	// Register a non-passive wheel listener, so that it can stop the browser from zooming the page.
	$effect(() => {
		bar.addEventListener('wheel', wheel, { passive: false });
		return () => bar.removeEventListener('wheel', wheel);
	});

	function key(event: KeyboardEvent): void {
		const { time } = session;
		if (event.altKey || event.metaKey || event.ctrlKey) return;
		const far = event.shiftKey ? 10_000 : 1000;
		const actions: Record<string, () => unknown> = {
			ArrowLeft: () => time.seekBy(-far),
			ArrowDown: () => time.seekBy(-far),
			ArrowRight: () => time.seekBy(far),
			ArrowUp: () => time.seekBy(far),
			PageUp: () => time.step(-1),
			PageDown: () => time.step(1),
			Home: () => time.seek(0),
			End: () => time.toNow(),
			'+': () => zoomBy(0.5, session.now),
			'-': () => zoomBy(2, session.now)
		};
		const action = actions[event.key];
		if (!action) return;
		event.preventDefault();
		event.stopPropagation();
		time.pause();
		action();
	}

	/** The explanation of the displayed past event, for screen readers. It's '' while the present is shown. */
	let explanation = $derived(
		session.facts.pastView && session.selection.latest
			? explainerFor(session.facts.past).explain(session.selection.latest, settings.language).text
			: ''
	);
	let valueText = $derived.by(() => {
		const clock = formatClock(session.now);
		return session.facts.pastView ? texts.then(clock, explanation) : texts.now(clock);
	});

	/**
	 * Removes overlapping markers. Faults take priority over lesson steps, and steps over commands. Among markers of the
	 * same kind, the latest is kept.
	 */
	function removeOverlaps<T extends { x: number; seq: number; kind: TimelineEntry['kind'] }>(all: T[]): T[] {
		const weight = { command: 0, step: 1, fault: 2 };
		const stay: T[] = [];
		for (const mark of [...all].sort((a, b) => weight[b.kind] - weight[a.kind] || b.x - a.x || b.seq - a.seq)) {
			const room = mark.kind === 'command' ? 7 : mark.kind === 'step' && !compact ? 18 : 12;
			if (!stay.some((other) => Math.abs(other.x - mark.x) < room)) stay.push(mark);
		}
		return stay.sort((a, b) => a.x - b.x);
	}

	let summary = $derived.by(() => {
		const { timeline } = session.facts.present;
		const { now } = session.playback.status;
		const reign = timeline.currentTerm;
		const leader = timeline.hadLeader ? (reign?.leader ?? '') : undefined;
		return t.summary(formatClock(now), leader, reign?.term ?? 0, timeline.commands, timeline.faults);
	});
</script>

<div
	class={['timeline', { compact }]}
	style:zoom={settings.scale === 1 ? undefined : settings.scale}
	{@attach size.observe}
>
	<span id="timeline-summary" hidden>{t.timeline}: {summary}</span>
	<svg
		{width}
		height={compact ? 46 : 70}
		role="slider"
		tabindex={session.phase === 'live' ? 0 : -1}
		aria-label={texts.slider}
		aria-describedby="timeline-summary"
		aria-valuemin={0}
		aria-valuemax={Math.round(session.playback.status.now)}
		aria-valuenow={Math.round(session.now)}
		aria-valuetext={valueText}
		bind:this={bar}
		onpointerdown={press}
		onpointermove={(event) => isDragging && show(event)}
		onpointerup={() => (isDragging = false)}
		onpointercancel={() => (isDragging = false)}
		onkeydown={key}
	>
		<defs>
			<pattern id="nobody" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
				<path d="M0 0v7" stroke="var(--hatch)" stroke-width="1.6" />
			</pattern>
		</defs>
		<g transform="translate(0 {compact ? 4 : 7})">
			<path class="future" d="M{picture.now} .5H{width - INSET}V15.5H{picture.now}" />
			{#each picture.gaps as gap (gap.from)}
				<rect x={gap.from} y=".5" width={gap.width} height="15" class="gap"><title>{t.nobody}</title></rect>
			{/each}
			{#each picture.reigns as reign (reign.key)}
				{const start = $derived(Math.max(0, reign.from))}
				{const room = $derived(Math.min(width, reign.from + reign.width) - start)}
				{const label = $derived(compact ? undefined : termLabel(t.term(reign.term), reign.leader, room))}
				<g class={['reign', { present: reign.present }]}>
					<rect x={reign.from} y=".5" width={reign.width} height="15">
						<title>{t.term(reign.term)}, {reign.leader}</title>
					</rect>
					{#if label}
						<text x={start + TERM_LABEL.padding} y="12" aria-hidden="true">
							{label.term}<tspan dx={label.term ? TERM_LABEL.gap : 0} class="leader">{label.leader}</tspan>
						</text>
					{/if}
				</g>
			{/each}
		</g>
		<path class="ticks" d={picture.path} />
		<path class="base" d="M{INSET} {picture.base + 0.5}H{width - INSET}" />
		{#each picture.moments as moment (moment.seq)}
			<g transform="translate({moment.x} {picture.base})">
				{#if moment.kind === 'command'}
					<path class="command" d="M-4 5h8L0 11z"><title>{`${formatClock(moment.t)} ${moment.text}`}</title></path>
				{:else if moment.kind === 'fault'}
					<path class="fault" d="M1.5 3-4 11h3.2l-1 6L4 9.5H.8z">
						<title>{`${formatClock(moment.t)} ${moment.text}`}</title>
					</path>
				{:else}
					<g class={['step', { here: moment.seq === picture.lastStep }]} transform="translate(0 {compact ? 7 : 15})">
						<polygon points={hexagon(compact ? 4 : moment.text.length > 1 ? 9 : 8)} />
						{#if !compact}<text y="3.6" class={{ long: moment.text.length > 1 }}>{moment.text}</text>{/if}
					</g>
				{/if}
			</g>
		{/each}
		{#if picture.cause !== undefined}
			{const isBefore = $derived(picture.cause > CAUSE_LABEL_WIDTH)}
			<g class="cause" transform="translate({picture.cause} {picture.base})">
				<path d="M0 -14V{compact ? 14 : 28}" />
				<!-- Prefer the left side, because the marker for the learner's arrival follows closely on the right. -->
				{#if !compact}<text class={{ before: isBefore }} x={isBefore ? -4 : 4} y={isBefore ? 28 : 31}>
						{texts.cause}
					</text>{/if}
			</g>
		{/if}
		{#if session.facts.pastView}
			<path class="present" d="M{picture.now} {compact ? 2 : 6}V{compact ? 44 : 64}" />
		{/if}
		<g class="now" transform="translate({picture.shown} 0)">
			<path class="rule-outline" d="M0 {compact ? 2 : 6}V{compact ? 44 : 64}" />
			<path class="rule" d="M0 {compact ? 2 : 6}V{compact ? 44 : 64}" />
			{#if !compact}<path class="shield" d="M-5 1h10v6L0 12l-5-5z" />{/if}
		</g>
	</svg>
</div>

<style>
	svg[role='slider'] {
		display: block;
		cursor: ew-resize;
		/* Moving a finger up or down still scrolls the page. */
		touch-action: pan-y;
	}

	svg:focus-visible {
		outline: 2px solid var(--focus);
		outline-offset: -2px;
	}

	path.present {
		stroke: var(--ink);
		stroke-width: 1.5;
		stroke-dasharray: 3 2;
	}

	.timeline {
		flex: 1;
		min-width: 0;
		overflow: hidden;
	}

	.future {
		fill: none;
		stroke: var(--line);
		stroke-dasharray: 4 3;
	}

	.gap {
		fill: url(#nobody);
		stroke: var(--line);
	}

	.reign rect {
		fill: var(--sunk);
		stroke: var(--line-2);
		stroke-width: 1;
	}

	.present rect {
		fill: var(--honey-soft);
	}

	text {
		fill: var(--ink-2);
		font: 500 11px var(--sans);
	}

	.leader {
		fill: var(--ink);
		font-family: var(--mono);
		font-weight: 600;
	}

	.ticks {
		fill: none;
		stroke: var(--ink-3);
	}

	.base {
		fill: none;
		stroke: var(--ink-3);
	}

	.command {
		fill: var(--ink);
	}

	.cause path {
		stroke: var(--bad);
		stroke-width: 2;
	}

	.cause text {
		fill: var(--bad-ink);
		font-size: 11px;
		font-weight: 600;
		text-anchor: start;
	}

	.cause .before {
		text-anchor: end;
	}

	.fault {
		fill: var(--bad);
		stroke: var(--bad-ink);
		stroke-width: 0.6;
	}

	.step polygon {
		fill: var(--panel);
		stroke: var(--ink);
		stroke-width: 1.3;
		stroke-linejoin: round;
	}

	.step.here polygon {
		fill: var(--honey);
		stroke: var(--outline);
	}

	.step text {
		fill: var(--ink);
		font-weight: 600;
		text-anchor: middle;
	}

	.step .long {
		letter-spacing: -0.03em;
	}

	.step.here text {
		fill: var(--on-honey);
	}

	.rule-outline {
		stroke: var(--outline);
		stroke-width: 4.2;
	}

	.rule {
		stroke: var(--honey);
		stroke-width: 2.6;
	}

	.shield {
		fill: var(--honey);
		stroke: var(--outline);
		stroke-width: 0.9;
		stroke-linejoin: round;
	}
</style>
