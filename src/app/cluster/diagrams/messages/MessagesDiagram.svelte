<!--
	@component Draws Raft messages as a sequence diagram: machines are vertical lines, time runs downwards, and messages
	are arrows. Only the visible part is rendered. The diagram scrolls to the latest message unless the user has scrolled
	up.
-->
<script lang="ts">
	import { onDestroy, onMount, tick, untrack } from 'svelte';
	import { fromAction } from 'svelte/attachments';
	import { exactClock, describeRecent, describeMessage } from '../../../../languages/narration/messages-text.ts';
	import { isUndelivered, type MessagesViewModel } from '../../../../core/view/raft/messages.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import MachineGlyph from '../../../ui/icons/MachineGlyph.svelte';
	import { afterFrame } from '../frame/after-frame.ts';
	import type { DrawingProps } from '../diagram-props.ts';
	import Empty from '../frame/Empty.svelte';
	import { reuseIfEqual } from '../frame/reuse-unchanged.ts';
	import { firstThatFits, textWidth } from '../layout/text.ts';
	import { overlap, type Box } from '../layout/boxes.ts';
	import Message from '../glyphs/Message.svelte';
	import { translate } from '../motion.ts';
	import { roving } from '../frame/roving.ts';
	import { arrowsOf, withLetters, type Arrow } from './arrows.ts';
	import MessageArrow from './MessageArrow.svelte';
	import { scaleBar, ticksOf, timeScale, DEFAULT_ZOOM, ZOOMS } from './time-scale.ts';
	import { isInPanel, measuredSize } from '../frame/size.svelte.ts';

	type Props = Pick<DrawingProps<MessagesViewModel>, 'view' | 'size' | 'language' | 'onfocus' | 'onmenu'>;
	let { view, size, language, onfocus, onmenu }: Props = $props();
	const uid = $props.id();
	/**
	 * Extra height, in px, that is rendered above and below the viewport, so that scrolling doesn't reveal blank space.
	 */
	const OVERSCAN = 240;
	/** The diagram keeps auto-scrolling while it's within this many px of the bottom. */
	const NEAR_END = 24;
	const HEAD = 30;

	let peek = $derived(size === 'peek');
	let texts = $derived(CLUSTER_TEXTS[language].messages);
	let zoom = $state(DEFAULT_ZOOM);
	const space = measuredSize(600, 300);
	let { width, height } = $derived(space);
	/**
	 * False until the first frame has been painted. Before then, the width is only an estimate, and scrolling would force
	 * a layout.
	 */
	let isLaidOut = $state(!isInPanel());
	onMount(() =>
		afterFrame(() => {
			restoreScroll();
			isLaidOut = true;
		})
	);
	let scrolledTo = $state<number>();

	let gutter = $derived(peek ? 0 : size === 'phone' ? 64 : 84);
	let lane = $derived((width - gutter) / Math.max(1, view.machines.length));
	let xs = $derived(new Map(view.machines.map(({ name }, i) => [name, gutter + (i + 0.5) * lane])));
	const xOf = (machine: string): number => xs.get(machine) ?? 0;

	let scale = $derived(
		timeScale(
			view.messages.flatMap(({ sentAt, endsAt }) => [sentAt, endsAt]),
			ZOOMS[zoom]!
		)
	);
	let arrows = $derived(arrowsOf(view.messages, scale, xOf));
	let ticks = $derived(peek ? [] : ticksOf(scale));
	let bar = $derived(scaleBar(ZOOMS[zoom]!));
	/** The scroll offset. A strip always shows the latest messages. */
	let top = $derived((peek ? undefined : scrolledTo) ?? scale.height - height);
	let from = $derived(top - OVERSCAN);
	let to = $derived(from + height + 2 * OVERSCAN);
	const isVisible = (y: number, end = y): boolean => end >= from && y <= to;

	/** Labels with the term number, placed where each machine becomes leader. */
	let terms = $derived.by(() => {
		const placed: (Box & { text: string })[] = [];
		if (size !== 'focus') return placed;
		for (const machine of view.machines) {
			for (const { state, term, begins } of linesOf(machine)) {
				const text = state === 'leader' && isVisible(begins) ? firstThatFits([texts.term(term)], lane - 12, 11) : '';
				const label = { text, x: xOf(machine.name) + 8, y: begins - 15, width: textWidth(text, 11), height: 13 };
				const fits = label.x + label.width <= width && label.y >= 0;
				if (text !== '' && fits && !placed.some((other) => overlap(other, label))) placed.push(label);
			}
		}
		return placed;
	});

	/** ID of the focused message. Its arrow stays in the DOM even when it's scrolled out of view. */
	let focused = $state<number | undefined>();
	/** ID of the previously focused message. Its arrow stays in the DOM until the focus has moved on. */
	let previouslyFocused = $state<number | undefined>();
	/**
	 * The arrows of the previous render, by message ID. Unchanged arrows are reused, so that Svelte doesn't render them
	 * again.
	 */
	let last = new Map<number, Arrow>();
	let shown = $derived.by(() => {
		if (!isLaidOut) return [];
		const near = arrows.filter(
			({ from, to, message: { id } }) => isVisible(from.y, to.y) || id === focused || id === previouslyFocused
		);
		const next = withLetters(near, terms).map((arrow) => reuseIfEqual(last.get(arrow.message.id), arrow));
		last = new Map(next.map((arrow) => [arrow.message.id, arrow]));
		return next;
	});
	/** Sequence number of the trace event for the hovered or focused message. */
	let picked = $state<number | undefined>();
	let pickedArrow = $derived(picked === undefined ? undefined : arrows.find(({ message }) => message.seq === picked));

	function describeArrow(arrow: Arrow): string {
		const more = arrow.more > 0 ? `${CLUSTER_TEXTS[language].space}${texts.alike(arrow.more)}` : '';
		return `${describeMessage(arrow.message, language)}${more}`;
	}

	/** Returns the visible segments of a machine's vertical line, one for each state that the machine was in. */
	function linesOf({ lives, name }: MessagesViewModel['machines'][number]) {
		const all = lives.length > 0 ? lives : [{ from: 0, state: 'member' as const, term: 0 }];
		return all.flatMap((life, i) => {
			const next = all[i + 1];
			const y1 = Math.max(from, scale.yOf(life.from));
			const y2 = Math.min(to, next ? scale.yOf(next.from) : scale.height);
			return y2 > y1 ? [{ ...life, key: `${name} ${life.from}`, y1, y2, begins: scale.yOf(life.from) }] : [];
		});
	}

	let scroller = $state<HTMLElement>();
	/** True while the diagram auto-scrolls to the latest message. Scrolling up turns it off. */
	let follows = $state(true);
	/** Auto-scrolling pauses while a message is hovered or focused. */
	let isHeld = $derived(focused !== undefined || picked !== undefined);
	/** The scroll anchor: when the scale changes, the time `t` stays `y` px below the top of the viewport. */
	let anchor = { t: 0, y: 0 };

	function scrolled(): void {
		if (!scroller) return;
		scrolledTo = scroller.scrollTop;
		follows = scale.height - height - top < NEAR_END;
		anchor = { t: scale.timeAt(top), y: 0 };
	}

	function restoreScroll(): void {
		if (!scroller) return;
		scroller.scrollTop = follows && !isHeld ? scale.height : scale.yOf(anchor.t) - anchor.y;
		scrolledTo = scroller.scrollTop;
	}

	$effect(() => {
		void [scale, height];
		untrack(() => isLaidOut && restoreScroll());
	});

	function toLatest(): void {
		if (!scroller) return;
		focused = picked = undefined;
		scroller.scrollTop = scroller.scrollHeight;
		scrolled();
	}

	function zoomBy(step: number, y = height / 2): void {
		const next = Math.max(0, Math.min(ZOOMS.length - 1, zoom + step));
		anchor = { t: scale.timeAt(top + y), y };
		zoom = next;
	}

	function wheel(event: WheelEvent): void {
		if (!event.ctrlKey || !scroller) return;
		event.preventDefault();
		const box = scroller.getBoundingClientRect();
		// Convert to the element's own pixels, because the page may be zoomed.
		const y = ((event.clientY - box.top) * scroller.clientHeight) / Math.max(1, box.height);
		follows = false;
		zoomBy(event.deltaY < 0 ? 1 : -1, y);
	}

	/**
	 * Svelte attachment for zooming with Ctrl+wheel. The listener isn't passive, because it must stop the browser from
	 * zooming the whole page.
	 */
	function zooms(element: HTMLElement): () => void {
		element.addEventListener('wheel', wheel, { passive: false });
		return () => element.removeEventListener('wheel', wheel);
	}

	/**
	 * Handles the zoom and navigation keys. Up and Down step through all messages in order, including messages that
	 * aren't rendered yet.
	 */
	function keys(event: KeyboardEvent): void {
		if (event.ctrlKey || event.altKey || event.metaKey) return;
		const step = { ArrowUp: -1, ArrowDown: 1, Home: -Infinity, End: Infinity }[event.key];
		const zoomStep = { '+': 1, '=': 1, '-': -1 }[event.key];
		if (zoomStep !== undefined) zoomBy(zoomStep);
		else if (step !== undefined && focused !== undefined) void moveFocus(step);
		else return;
		event.preventDefault();
		event.stopPropagation();
	}

	async function moveFocus(step: number): Promise<void> {
		const at = arrows.findIndex(({ message }) => message.id === focused);
		const arrow = arrows[Math.max(0, Math.min(arrows.length - 1, at + step))];
		if (!arrow || !scroller) return;
		previouslyFocused = focused;
		focused = arrow.message.id;
		const { y } = arrow.from;
		if (y < top + HEAD || y > top + height - HEAD) {
			scroller.scrollTop = y - height / 2;
			scrolled();
		}
		await tick();
		const mark = scroller?.querySelector<SVGElement>(`[data-mark="message ${focused}"]`);
		if (mark) mark.tabIndex = -1;
		mark?.focus({ preventScroll: true });
		previouslyFocused = undefined;
	}

	function focusin(event: FocusEvent): void {
		const mark = (event.target as Element).closest<SVGElement>('[data-mark^="message "]');
		hold(() => (focused = mark ? Number(mark.dataset['mark']!.slice('message '.length)) : undefined));
	}

	/**
	 * Clears `focused` when the focus leaves the diagram. Waits for a tick, because focusout also fires during a DOM
	 * update that removes the focused message.
	 */
	function focusout(event: FocusEvent): void {
		const root = event.currentTarget as Element;
		void tick().then(() => {
			if (!isDestroyed && !root.contains(document.activeElement)) focused = undefined;
		});
	}

	function hold(choose: () => void): void {
		if (!isHeld) anchor = { t: scale.timeAt(top), y: 0 };
		choose();
	}

	let isDestroyed = false;
	onDestroy(() => (isDestroyed = true));

	let wanted: number | undefined;
	function pick(seq: number | undefined): void {
		wanted = seq;
		void tick().then(() => {
			if (wanted !== seq) return;
			if (!isDestroyed) hold(() => (picked = seq));
			onfocus(seq);
		});
	}
</script>

{#snippet picture()}
	<svg {width} height={peek ? height : scale.height} aria-hidden={peek}>
		<g transform={peek ? `translate(0 ${height - scale.height})` : undefined}>
			{#each scale.gaps as gap (gap.y)}
				{#if isVisible(gap.y, gap.y + gap.height)}
					<rect class="gap" x="0" y={gap.y + 6} {width} height={gap.height - 12} />
					{#if !peek}<text class="later" x="8" y={gap.y + gap.height / 2 + 4}>
							{texts.later(texts.duration(gap.ms))}
						</text>{/if}
				{/if}
			{/each}
			{#each view.machines as machine (machine.name)}
				{const x = $derived(xOf(machine.name))}
				{#each linesOf(machine) as { key, state, y1, y2 } (key)}
					<path class={state} d="M{x} {y1.toFixed(1)}V{y2.toFixed(1)}" />
				{/each}
			{/each}
			{#each ticks as { y, t } (y)}
				{#if isVisible(y)}<text class="time" x="8" y={y + 4}>{exactClock(t)}</text>{/if}
			{/each}
			{#each shown as arrow (arrow.message.id)}
				<MessageArrow {arrow} {peek} label={peek ? '' : describeArrow(arrow)} />
			{/each}
			{#each terms as { text, x, y }, i (i)}<text class="term" {x} y={y + 10}>{text}</text>{/each}
			<g class="letters" aria-hidden="true">
				{#each shown as { letter, message } (message.id)}
					{const missed = $derived(isUndelivered(message))}
					{#if letter && (missed || !peek)}
						<g transform={translate(letter)}><Message {message} lost={missed} r={peek ? 6 : 9.5} /></g>
					{/if}
				{/each}
			</g>
		</g>
	</svg>
{/snippet}

{#if view.machines.length === 0}
	<Empty title={texts.noSwarm.title} command="docker swarm init" text={texts.noSwarm.text} {peek} />
{:else if peek}
	<div class="small" {@attach space.observe}>{@render picture()}</div>
{:else}
	<!-- svelte-ignore a11y_no_noninteractive_element_interactions (the keys come from the focusable marks inside) -->
	<div
		class={['picture', { filled: view.messages.length > 0 && scale.height > 130 }]}
		role="group"
		aria-label={texts.name}
		aria-describedby="{uid}-sentence {uid}-keys"
		{@attach fromAction(roving, () => ({ onfocus: pick, onmenu, stop: true }))}
		onkeydowncapture={keys}
		onfocusin={focusin}
		onfocusout={focusout}
	>
		<p class="visually-hidden" id="{uid}-sentence">{describeRecent(view, language)}</p>
		<p class="visually-hidden" id="{uid}-keys">{texts.keys}</p>
		<div class="heads" style:padding-left="{gutter}px">
			{#each view.machines as { name, mark } (name)}
				<div
					data-mark="manager {name}"
					data-machine={name}
					data-seq={mark.seq}
					tabindex="-1"
					role="group"
					aria-label={CLUSTER_TEXTS[language].machine.label(mark)}
				>
					<MachineGlyph {mark} size={15} />{name}
				</div>
			{/each}
		</div>
		{#if view.messages.length === 0}
			{const said = $derived(
				view.filtered > 0 ? { title: texts.filtered.title, text: texts.filtered.text(view.filtered) } : texts.none
			)}
			<Empty title={said.title} text={said.text} isAlone={false} />
		{/if}
		<div class="over" style:--all="{view.messages.length > 0 ? scale.height : 0}px">
			<div class="scroller" bind:this={scroller} {@attach space.observe} onscroll={scrolled} {@attach zooms}>
				{#if view.messages.length > 0}{@render picture()}{/if}
			</div>
			{#if !follows && view.messages.length > 0}
				<button class="button small latest page-sized" onclick={toLatest}>
					<Icon name="chevron-down" size={14} />{texts.latest}
				</button>
			{/if}
		</div>
	</div>
	<div class={['foot page-sized', { phone: size === 'phone' }]}>
		<p class={{ legend: !pickedArrow }}>{pickedArrow ? describeArrow(pickedArrow) : texts.legend}</p>
		<div class="zoom" role="group" aria-label={texts.scale(texts.duration(bar.ms))}>
			<svg width="8" height={bar.height + 2} aria-hidden="true">
				<path d="M0 1H8M4 1V{bar.height + 1}M0 {bar.height + 1}H8" />
			</svg>
			<span aria-hidden="true">{texts.duration(bar.ms)}</span>
			<button
				class="icon-button"
				aria-label={texts.zoomOut}
				title="{texts.zoomOut} (−)"
				disabled={zoom === 0}
				onclick={() => zoomBy(-1)}
			>
				−
			</button>
			<button
				class="icon-button"
				aria-label={texts.zoomIn}
				title="{texts.zoomIn} (+)"
				disabled={zoom === ZOOMS.length - 1}
				onclick={() => zoomBy(1)}
			>
				+
			</button>
		</div>
	</div>
{/if}

<style>
	.picture {
		display: flex;
		flex-direction: column;
		min-height: 0;
	}

	.filled {
		min-height: 10rem;
	}

	.picture:focus-visible {
		outline-offset: -3px;
	}

	.heads {
		display: flex;
		flex: none;
		border-bottom: 1px solid var(--line);
		background: var(--panel);
	}

	.heads div {
		display: flex;
		flex: 1 1 0;
		align-items: center;
		justify-content: center;
		gap: 0 5px;
		flex-wrap: wrap;
		align-content: center;
		min-width: 0;
		min-height: 30px;
		font: 600 13px/1.1 var(--mono);
		overflow-wrap: anywhere;
		cursor: pointer;
	}

	.heads div:hover {
		background: var(--hover);
	}

	/* Tall enough for all messages, but shrinks to fit the panel. */
	.over {
		position: relative;
		display: flex;
		height: var(--all);
		min-height: 0;
	}

	.scroller {
		flex: 1;
		min-width: 0;
		overflow: hidden auto;
		/* Safari doesn't support overflow-anchor, but it has no scroll anchoring to disable either. */
		/* stylelint-disable-next-line plugin/no-unsupported-browser-features */
		overflow-anchor: none;
		/* The content grows with every message. Containment avoids laying out the surrounding elements each time. */
		contain: strict;
	}

	.latest {
		position: absolute;
		align-self: end;
		right: 1.25rem;
		bottom: 0.5rem;
	}

	.small {
		height: 100%;
		overflow: hidden;
	}

	.gap {
		fill: var(--sunk);
	}

	text {
		fill: var(--ink-2);
		font: 500 11px/1 var(--sans);
	}

	.time {
		font: 400 11px/1 var(--mono);
		letter-spacing: -0.03em;
	}

	.term {
		paint-order: stroke;
		stroke: var(--paper);
		stroke-width: 4px;
	}

	path {
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.6;
	}

	.leader {
		stroke-width: 4;
	}

	/* The line of a machine that is offline and can't receive messages. */
	.off {
		stroke: var(--ink-3);
		stroke-width: 1;
		stroke-dasharray: 1 6;
	}

	.foot {
		display: flex;
		flex: none;
		align-items: center;
		gap: 0.75rem;
		min-height: 3rem;
		padding: 0.25rem 0.5rem 0.25rem 1rem;
		border-top: 1px solid var(--line);
		background: var(--panel);
		line-height: 1.45;
	}

	/* Align the footer to the left, because the page's buttons occupy the right corner. */
	.phone {
		flex-direction: column;
		align-items: flex-start;
		gap: 0;
	}

	.phone p {
		flex: none;
		min-height: 2.9em;
	}

	.foot p {
		flex: 1;
		min-width: 0;
	}

	.legend {
		color: var(--ink-2);
	}

	/* Let pointer events reach the arrows underneath the letters. */
	.letters {
		pointer-events: none;
	}

	.zoom {
		display: flex;
		flex: none;
		align-items: center;
		gap: 0.25rem;
		color: var(--ink-2);
		font-size: 0.78125rem;
	}

	.zoom span {
		margin-right: 0.25rem;
		white-space: nowrap;
	}

	.zoom button {
		font-size: 1.125rem;
	}
</style>
