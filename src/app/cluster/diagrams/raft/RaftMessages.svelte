<!--
	@component Draws Raft messages on the links between managers. Messages are animated while the simulation plays, and
	stand at their current position while it's paused. They're hidden at 10× speed or more. With reduced motion, they
	appear at the middle of their link.
-->
<script lang="ts">
	import { SvelteSet } from 'svelte/reactivity';
	import type { MessageView } from '../../../../core/view/reducers/messages.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import Message from '../glyphs/Message.svelte';
	import { between, type Box } from '../layout/boxes.ts';
	import { messagePath, stationaryPosition } from './raft-links.ts';
	import type { RaftLayout } from './raft-layout.ts';
	import { EASE, TIMES, translate, type Point } from '../motion.ts';
	import { tween } from '../tween.ts';

	interface Props {
		messages: MessageView[];
		layout: RaftLayout;
		/** Areas that stationary messages must not cover. */
		taken: readonly Box[];
		now: number;
		speed: number;
		playing: boolean;
		moves: boolean;
		reduced: boolean;
		peek: boolean;
		texts: ClusterTexts;
	}

	let { messages, layout, taken, now, speed, playing, moves, reduced, peek, texts }: Props = $props();
	const LOST_MS = 400;
	/**
	 * Maximum number of append messages to animate in one batch. Older messages are skipped, because a larger batch would
	 * move too fast to see.
	 */
	const MAX_APPENDS = 48;
	const finished = new SvelteSet<number>();
	const crossed = new SvelteSet<number>();
	/** Animation timing by message ID. The value is undefined for messages that aren't animated. */
	const plans = new Map<number, { delay: number; ms: number } | undefined>();

	interface MessagePath {
		message: MessageView;
		from: Point;
		to: Point;
		/** The point at which the message stops if it's lost. */
		end: Point;
	}

	let heartbeats = $derived(!playing || speed <= 0.5);
	let paths = $derived(
		speed >= 10 && playing
			? []
			: messages.flatMap((message): MessagePath[] => {
					if (message.kind === 'H' && !heartbeats) return [];
					const from = layout.managers.get(message.from);
					const to = layout.managers.get(message.to);
					if (!from || !to) return [];
					const way = messagePath(from, to, layout.radius + (peek ? 5 : 12), peek ? 4 : 6);
					return [{ message, ...way, end: between(way.from, way.to, lossAt(message, way)) }];
				})
	);
	let travelling = $derived(
		playing && moves ? scheduleAnimations(paths.filter(({ message }) => !finished.has(message.id))) : []
	);
	let standing = $derived.by(() => {
		if (playing && moves) return [];
		const crowd = [...taken];
		return paths
			.filter(({ message }) => message.state !== 'arrived' || (reduced && playing))
			.map((way) => {
				const share = way.message.state === 'lost' ? lossAt(way.message, way) : progressOf(way.message);
				const free = stationaryPosition(way, share, crowd);
				return { ...way, place: free ?? between(way.from, way.to, share), hasRoom: free !== undefined };
			});
	});

	/**
	 * Returns where a lost message stops, as a fraction of its path: at the receiver if that is down, at the partition
	 * line if it crosses one, and otherwise halfway.
	 */
	function lossAt(message: MessageView, { from, to }: { from: Point; to: Point }): number {
		if (message.why === 'down') return 1;
		const cut = layout.cuts.find(({ x }) => from.x < x !== to.x < x);
		return cut && to.x !== from.x ? (cut.x - from.x) / (to.x - from.x) : 0.5;
	}

	/**
	 * Schedules the animations of new messages, and returns the messages to animate. A response starts only after its
	 * request has arrived. Long chains are sped up to fit into `TIMES.max`.
	 */
	function scheduleAnimations(all: MessagePath[]): MessagePath[] {
		const fresh = all.filter(({ message }) => !plans.has(message.id));
		if (fresh.length > 0) {
			const stages = new Map<MessageView, number>();
			const appends = fresh.filter(({ message }) => message.kind === 'A' && message.state !== 'lost');
			for (const { message } of appends.slice(0, -MAX_APPENDS)) plans.set(message.id, undefined);
			for (const { message } of fresh.filter(({ message }) => !plans.has(message.id))) {
				let stage = 0;
				for (const [earlier, at] of stages) {
					if (earlier.to === message.from && earlier.state === 'arrived' && earlier.endedAt <= message.sentAt)
						stage = Math.max(stage, at + 1);
				}
				stages.set(message, stage);
			}
			const last = Math.max(...stages.values());
			const ms = Math.min(TIMES.hop, (last === 0 ? TIMES.hop : TIMES.max) / (last + 1));
			for (const [message, stage] of stages) plans.set(message.id, { delay: stage * ms, ms });
			const known = new Set(messages.map(({ id }) => id));
			for (const id of plans.keys()) if (!known.has(id)) plans.delete(id);
		}
		return all.filter(({ message }) => plans.get(message.id));
	}

	function travel(element: SVGElement, { message, from, to, end }: MessagePath) {
		const plan = plans.get(message.id) ?? { delay: 0, ms: TIMES.hop };
		const target = message.state === 'lost' ? end : to;
		const done = (): void => void finished.add(message.id);
		let timer: ReturnType<typeof setTimeout> | undefined;
		element.setAttribute('transform', translate(from));
		element.style.opacity = '0';
		const stop = tween({
			...plan,
			ease: EASE.inOut,
			onstart: () => (element.style.opacity = ''),
			step: (t) => element.setAttribute('transform', translate(between(from, target, t))),
			onend() {
				if (message.state !== 'lost') return done();
				crossed.add(message.id);
				timer = setTimeout(done, LOST_MS);
			}
		});
		return {
			destroy() {
				clearTimeout(timer);
				stop();
			}
		};
	}

	$effect(() => {
		const known = new Set(messages.map(({ id }) => id));
		for (const id of [...finished]) if (!known.has(id)) finished.delete(id);
		for (const id of [...crossed]) if (!known.has(id)) crossed.delete(id);
	});

	/**
	 * Returns how far a message has travelled, as a fraction of its path. The result is clamped so that the message
	 * doesn't overlap either manager.
	 */
	function progressOf(message: MessageView): number {
		if (reduced && playing) return 0.5;
		return Math.min(0.82, Math.max(0.18, (now - message.sentAt) / Math.max(1, message.latencyMs)));
	}

	/**
	 * Returns the length of a slow message's tail, in px. The tail grows with the latency, but is never longer than the
	 * distance travelled.
	 */
	const tailOf = ({ latencyMs }: MessageView, come: number): number =>
		latencyMs < 60 ? 0 : Math.min(44, latencyMs / 6, come);
	const label = (message: MessageView): string =>
		texts.raft.message(
			message.from,
			message.to,
			texts.raft.kind[message.kind],
			message.reply,
			message.state === 'lost' ? 'lost' : ''
		);
</script>

<g class="messages">
	{#each travelling as way (way.message.id)}
		<g use:travel={way} transform={translate(way.from)} data-message={way.message.id}>
			<Message message={way.message} lost={crossed.has(way.message.id)} r={peek ? 8.5 : 9.5} />
		</g>
	{/each}
	{#each standing as { message, from, to, place, hasRoom } (message.id)}
		{@const lost = message.state === 'lost'}
		{@const length = Math.hypot(to.x - from.x, to.y - from.y) || 1}
		{@const tail = tailOf(message, Math.hypot(place.x - from.x, place.y - from.y))}
		<g data-message={message.id}>
			{#if lost || (reduced && playing)}
				<path class="way {message.kind}" d="M{from.x} {from.y}L{place.x} {place.y}" />
				<circle class="end" cx={from.x} cy={from.y} r="2" />
				{#if !lost}<path class="way {message.kind}" d="M{place.x} {place.y}L{to.x} {to.y}" /><circle
						class="end"
						cx={to.x}
						cy={to.y}
						r="2"
					/>{/if}
			{:else if tail > 0}
				<path
					class="tail {message.kind}"
					d="M{place.x} {place.y}l{((from.x - to.x) / length) * tail} {((from.y - to.y) / length) * tail}"
				/>
			{/if}
			<g
				transform={translate(place)}
				data-mark={peek ? undefined : `message ${message.id}`}
				data-seq={message.seq}
				role="graphics-symbol"
				aria-label={label(message)}
			>
				{#if hasRoom}<Message {message} {lost} r={peek ? 8.5 : 9.5} />{:else}<circle
						class="dot {message.kind}"
						r="3"
					/>{/if}
				<circle class="ring" r="13" />
			</g>
		</g>
	{/each}
</g>

<style>
	.way {
		fill: none;
		stroke: var(--kind);
		stroke-width: 1.6;
	}

	.tail {
		fill: none;
		stroke: var(--kind);
		stroke-width: 2.4;
		stroke-linecap: round;
	}

	.V {
		--kind: var(--d2);
	}

	.A {
		--kind: var(--d1);
	}

	.H {
		--kind: var(--ink-3);
	}

	.S {
		--kind: var(--d3);
	}

	.C {
		--kind: var(--d4);
	}

	.T {
		--kind: var(--d6);
	}

	.dot {
		fill: var(--kind);
	}

	.end {
		fill: var(--ink-2);
	}

	.ring {
		display: none;
		fill: none;
		stroke: var(--focus);
		stroke-width: 2;
	}

	[data-mark]:focus-visible > .ring {
		display: inline;
	}
</style>
