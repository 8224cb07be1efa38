<!--
	@component Draws the path of one request through standalone Swarm. Each hop has a letter, the response is dashed, and
	a badge with the request's number moves along the path.
-->
<script lang="ts">
	import { fromAction } from 'svelte/attachments';
	import { labelledHops, type HopPath } from './classic-layout.ts';
	import { appear, draw, EASE, TIMES, translate, type Point } from '../motion.ts';
	import { tween } from '../tween.ts';

	interface Props {
		/** The hops to draw. The badge with the request's number is placed on the last hop. */
		ways: readonly HopPath[];
		number: number;
		/** True if the response is an error. The badge then shows a cross instead of the request's number. */
		failed?: boolean;
		/** True to draw the line without labels, because a newer request is also in flight. */
		isPlain?: boolean;
		moves: boolean;
		reduced: boolean;
		peek: boolean;
		uid: string;
		label: string;
		/** Values of the data attributes that tests and the explanation line use to find this request. */
		marks: { flight: number; seq: number | undefined; status: number };
	}

	let { ways, number, failed = false, isPlain = false, moves, reduced, peek, uid, label, marks }: Props = $props();
	let last = $derived(ways.at(-1));
	let lettered = $derived(peek || isPlain ? [] : labelledHops(ways));
	/** Half the height of the request's badge, in px. */
	let r = $derived(peek ? 8.5 : 11);
	let reach = $derived(failed ? r : Math.max(r, String(number).length * 4 + 2));
	/** The time at which the queued hop animations end. New hops wait until then, so that they're drawn one at a time. */
	let busyUntil = 0;

	function nextDelay(): number {
		const start = Math.max(performance.now(), busyUntil);
		busyUntil = start + TIMES.hop;
		return start - performance.now();
	}

	function enter(element: SVGElement, { way }: { way: HopPath }) {
		const delay = moves ? nextDelay() : 0;
		// The response fades in instead of being traced, because the tracing animation doesn't work on a dashed line.
		draw(element.querySelector<SVGElement>('.line')!, { moves: moves && !way.isResponse, delay });
		appear(element, { moves: moves && way.isResponse, delay });
		for (const sign of element.querySelectorAll<SVGElement>('.hop'))
			appear(sign, { moves, delay: delay + TIMES.hop * 0.6 });
	}

	/** Svelte action that moves the request's badge along each new hop, and leaves it near the end of the last hop. */
	function moveBadge(element: SVGElement, options: { ways: readonly HopPath[]; moves: boolean }) {
		let done = options.moves ? 0 : options.ways.length;
		let mine = 0;
		let stops: (() => void)[] = [];
		const put = (point: Point): void => element.setAttribute('transform', translate(point));
		const stop = (): void => {
			for (const end of stops) end();
			stops = [];
		};
		const rest = (all: readonly HopPath[]): void => {
			const way = all.at(-1);
			if (!way) return;
			stop();
			put(way.badgeAt);
		};
		const go = (all: readonly HopPath[]): void => {
			const now = performance.now();
			let at = Math.max(now, mine);
			for (const way of all.slice(done)) {
				const short = way === all.at(-1) ? way.rest : 0;
				const step = (t: number): void => {
					const line = element.parentElement?.querySelector<SVGPathElement>(
						`[data-hop=${CSS.escape(way.letter)}] .line`
					);
					if (line) put(line.getPointAtLength(t * (line.getTotalLength() - short)));
				};
				stops.push(tween({ delay: at - now, ms: TIMES.hop, ease: EASE.inOut, step }));
				at += TIMES.hop;
			}
			mine = at;
			done = all.length;
		};
		if (options.moves) go(options.ways);
		else rest(options.ways);
		return {
			update(next: { ways: readonly HopPath[]; moves: boolean }) {
				if (next.moves && next.ways.length > done) return go(next.ways);
				if (next.ways.length !== done || !next.moves || performance.now() > mine) {
					done = next.ways.length;
					rest(next.ways);
				}
			},
			destroy: stop
		};
	}
</script>

<g
	class={['flight', { peek }]}
	style:--req={failed ? 'var(--bad)' : undefined}
	data-mark={peek ? undefined : `flight ${marks.flight}`}
	data-flight={marks.flight}
	data-status={marks.status}
	data-seq={marks.seq}
	role="graphics-symbol"
	aria-label={label}
>
	<defs>
		<marker
			id="{uid}-arrow"
			viewBox="0 0 10 10"
			refX="9"
			refY="5"
			markerWidth="12"
			markerHeight="12"
			markerUnits="userSpaceOnUse"
			orient="auto"
		>
			<path class="arrow" d="M0 .5 10 5 0 9.5z" />
		</marker>
	</defs>
	{#each ways as way (way.key)}
		<g class={['way', { reply: way.isResponse }]} data-hop={way.letter} {@attach fromAction(enter, () => ({ way }))}>
			<path
				class="line"
				d={way.path}
				pathLength={way.isResponse ? undefined : 1}
				marker-end={peek ? undefined : `url(#${uid}-arrow)`}
			/>
			{#if reduced}<circle class="end" cx={way.from.x} cy={way.from.y} r="2.5" />{/if}
			{#if lettered.includes(way)}
				<g class="hop" transform={translate(way.letterAt)}>
					<circle r="8" />
					<text y="3.7">{way.letter}</text>
				</g>
			{/if}
		</g>
	{/each}
	{#if last && !isPlain}
		<g
			class={['ball', { hollow: last.isResponse, failed }]}
			{@attach fromAction(moveBadge, () => ({ ways, moves }))}
			transform={translate(last.badgeAt)}
		>
			<rect x={-reach} y={-r} width={2 * reach} height={2 * r} rx={r} />
			{#if failed}<path class="cross" d="M-4-4l8 8M4-4l-8 8" />{:else}<text y="4">{number}</text>{/if}
		</g>
	{/if}
</g>

<style>
	.flight {
		outline: none;
	}

	.line {
		fill: none;
		stroke: var(--req);
		stroke-width: 2.4;
	}

	.peek .line {
		stroke-width: 1.8;
	}

	.reply .line {
		stroke-width: 1.6;
		stroke-dasharray: 5 4;
	}

	.arrow {
		fill: var(--req);
	}

	.hop circle {
		fill: var(--panel);
		stroke: var(--req);
		stroke-width: 1.5;
	}

	.hop text {
		fill: var(--ink);
		font: 600 11px/1 var(--sans);
		text-anchor: middle;
	}

	.ball rect {
		fill: var(--req);
		stroke: var(--paper);
		stroke-width: 1.4;
	}

	.ball text {
		fill: var(--on-req);
		font: 600 12px/1 var(--sans);
		text-anchor: middle;
	}

	.peek .ball text {
		font-size: 11px;
	}

	.ball.hollow rect {
		fill: var(--panel);
		stroke: var(--req);
		stroke-width: 2;
	}

	.ball.hollow text {
		fill: var(--ink);
	}

	.ball.failed rect {
		fill: var(--panel);
		stroke: var(--bad-ink);
	}

	.cross {
		fill: none;
		stroke: var(--bad-ink);
		stroke-width: 2;
		stroke-linecap: round;
	}

	.end {
		fill: var(--ink-2);
	}

	.flight:focus-visible .ball rect {
		stroke: var(--focus);
		stroke-width: 3;
	}
</style>
