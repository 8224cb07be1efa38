<!-- @component
Messages between the managers over time: machines are upright lines, time runs down, and each message is an arrow that slants the
more the longer it takes. Only what can be seen is drawn. It follows the latest messages until somebody scrolls up. Takes a
`MessagesViewModel`.
-->
<script lang="ts">
	import { onDestroy, onMount, tick, untrack } from 'svelte';
	import { exactClock, lately, tellMessage } from '../../../../core/view/messages-twin.ts';
	import { hasMissed, type MessagesViewModel } from '../../../../core/view/messages.ts';
	import { WORDS } from '../../../../core/view/words/words.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import MachineGlyph from '../../../ui/icons/MachineGlyph.svelte';
	import { afterFrame } from '../frame/after-frame.ts';
	import type { DrawnProps } from '../diagram-props.ts';
	import Empty from '../frame/Empty.svelte';
	import { same } from '../frame/keep-unchanged.ts';
	import { firstThatFits, textWidth } from '../layout/text.ts';
	import { overlap, type Box } from '../layout/boxes.ts';
	import Message from '../glyphs/Message.svelte';
	import { translate } from '../motion.ts';
	import { roving } from '../frame/roving.ts';
	import { arrowsOf, withLetters, type Arrow } from './arrows.ts';
	import MessageArrow from './MessageArrow.svelte';
	import { barOf, ticksOf, timeScale, USUAL_ZOOM, ZOOMS } from './time-scale.ts';
	import { hasPlace, sizeOfPart } from '../frame/size.svelte.ts';

	type Props = Pick<DrawnProps<MessagesViewModel>, 'view' | 'size' | 'language' | 'onfocus' | 'onmenu'>;
	let { view, size, language, onfocus, onmenu }: Props = $props();
	const uid = $props.id();
	/** What is drawn above and below what can be seen, for the next turn of the wheel. */
	const SPARE = 240;
	/** Not scrolled up. */
	const NEAR_END = 24;
	const HEAD = 30;

	let peek = $derived(size === 'peek');
	let words = $derived(WORDS[language].messages);
	let zoom = $state(USUAL_ZOOM);
	const room = sizeOfPart(600, 300);
	let { width, height } = $derived(room);
	/** Until then, arrows would be drawn at a width that's a guess, and scrolling would lay out the page. */
	let isLaidOut = $state(!hasPlace());
	onMount(() =>
		afterFrame(() => {
			keepPlace();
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
	let bar = $derived(barOf(ZOOMS[zoom]!));
	/** At the side, it's always the end that is shown. */
	let top = $derived((peek ? undefined : scrolledTo) ?? scale.height - height);
	let from = $derived(top - SPARE);
	let to = $derived(from + height + 2 * SPARE);
	const isSeen = (y: number, end = y): boolean => end >= from && y <= to;

	/** The term of each leader, where its line gets thick. */
	let terms = $derived.by(() => {
		const placed: (Box & { text: string })[] = [];
		if (size !== 'focus') return placed;
		for (const machine of view.machines) {
			for (const { state, term, begins } of linesOf(machine)) {
				const text = state === 'leader' && isSeen(begins) ? firstThatFits([words.term(term)], lane - 12, 11) : '';
				const label = { text, x: xOf(machine.name) + 8, y: begins - 15, width: textWidth(text, 11), height: 13 };
				const fits = label.x + label.width <= width && label.y >= 0;
				if (text !== '' && fits && !placed.some((other) => overlap(other, label))) placed.push(label);
			}
		}
		return placed;
	});

	/** Number of the message with the focus: it stays in the page when it's scrolled away. */
	let focused = $state<number | undefined>();
	/** The one that had it, until the next one has it. */
	let left = $state<number | undefined>();
	/** Only arrows that are another object are drawn again. */
	let last = new Map<number, Arrow>();
	let shown = $derived.by(() => {
		if (!isLaidOut) return [];
		const near = arrows.filter(
			({ from, to, message: { id } }) => isSeen(from.y, to.y) || id === focused || id === left
		);
		const next = withLetters(near, terms).map((arrow) => same(last.get(arrow.message.id), arrow));
		last = new Map(next.map((arrow) => [arrow.message.id, arrow]));
		return next;
	});
	/** The event of the message under the pointer or with the focus. */
	let picked = $state<number | undefined>();
	let told = $derived(picked === undefined ? undefined : arrows.find(({ message }) => message.seq === picked));

	function tell(arrow: Arrow): string {
		const more = arrow.more > 0 ? `${WORDS[language].space}${words.alike(arrow.more)}` : '';
		return `${tellMessage(arrow.message, language)}${more}`;
	}

	/** The line of a machine, in pieces. */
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
	/** Until somebody scrolls up. */
	let follows = $state(true);
	/** What somebody points at or has the focus on doesn't run away. */
	let isHeld = $derived(focused !== undefined || picked !== undefined);
	/** What stays where it is when the scale changes: a moment, and how far below the upper edge it is. */
	let anchor = { t: 0, y: 0 };

	function scrolled(): void {
		if (!scroller) return;
		scrolledTo = scroller.scrollTop;
		follows = scale.height - height - top < NEAR_END;
		anchor = { t: scale.timeAt(top), y: 0 };
	}

	function keepPlace(): void {
		if (!scroller) return;
		scroller.scrollTop = follows && !isHeld ? scale.height : scale.yOf(anchor.t) - anchor.y;
		scrolledTo = scroller.scrollTop;
	}

	$effect(() => {
		void [scale, height];
		untrack(() => isLaidOut && keepPlace());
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
		// The page may be enlarged.
		const y = ((event.clientY - box.top) * scroller.clientHeight) / Math.max(1, box.height);
		follows = false;
		zoomBy(event.deltaY < 0 ? 1 : -1, y);
	}

	/** Not passive: else the browser would enlarge the whole page. */
	function zooms(element: HTMLElement) {
		element.addEventListener('wheel', wheel, { passive: false });
		return { destroy: () => element.removeEventListener('wheel', wheel) };
	}

	/** Up and down go through the messages in their order, also through those that aren't drawn yet. */
	function keys(event: KeyboardEvent): void {
		if (event.ctrlKey || event.altKey || event.metaKey) return;
		const step = { ArrowUp: -1, ArrowDown: 1, Home: -Infinity, End: Infinity }[event.key];
		const zoomStep = { '+': 1, '=': 1, '-': -1 }[event.key];
		if (zoomStep !== undefined) zoomBy(zoomStep);
		else if (step !== undefined && focused !== undefined) void walk(step);
		else return;
		event.preventDefault();
		event.stopPropagation();
	}

	async function walk(step: number): Promise<void> {
		const at = arrows.findIndex(({ message }) => message.id === focused);
		const arrow = arrows[Math.max(0, Math.min(arrows.length - 1, at + step))];
		if (!arrow || !scroller) return;
		left = focused;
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
		left = undefined;
	}

	function focusin(event: FocusEvent): void {
		const mark = (event.target as Element).closest<SVGElement>('[data-mark^="message "]');
		hold(() => (focused = mark ? Number(mark.dataset['mark']!.slice('message '.length)) : undefined));
	}

	/** Also told while the page is being changed, if the message with the focus isn't kept any more. */
	function focusout(event: FocusEvent): void {
		const root = event.currentTarget as Element;
		void tick().then(() => {
			if (!isGone && !root.contains(document.activeElement)) focused = undefined;
		});
	}

	function hold(choose: () => void): void {
		if (!isHeld) anchor = { t: scale.timeAt(top), y: 0 };
		choose();
	}

	let isGone = false;
	onDestroy(() => (isGone = true));

	let wanted: number | undefined;
	function pick(seq: number | undefined): void {
		wanted = seq;
		void tick().then(() => {
			if (wanted !== seq) return;
			if (!isGone) hold(() => (picked = seq));
			onfocus(seq);
		});
	}
</script>

{#snippet picture()}
	<svg {width} height={peek ? height : scale.height} aria-hidden={peek}>
		<g transform={peek ? `translate(0 ${height - scale.height})` : undefined}>
			{#each scale.gaps as gap (gap.y)}
				{#if isSeen(gap.y, gap.y + gap.height)}
					<rect class="gap" x="0" y={gap.y + 6} {width} height={gap.height - 12} />
					{#if !peek}<text class="later" x="8" y={gap.y + gap.height / 2 + 4}
							>{words.later(words.duration(gap.ms))}</text
						>{/if}
				{/if}
			{/each}
			{#each view.machines as machine (machine.name)}
				{@const x = xOf(machine.name)}
				{#each linesOf(machine) as { key, state, y1, y2 } (key)}
					<path class={state} d="M{x} {y1.toFixed(1)}V{y2.toFixed(1)}" />
				{/each}
			{/each}
			{#each ticks as { y, t } (y)}
				{#if isSeen(y)}<text class="time" x="8" y={y + 4}>{exactClock(t)}</text>{/if}
			{/each}
			{#each shown as arrow (arrow.message.id)}
				<MessageArrow {arrow} {peek} label={peek ? '' : tell(arrow)} />
			{/each}
			{#each terms as { text, x, y }, i (i)}<text class="term" {x} y={y + 10}>{text}</text>{/each}
			<g class="letters" aria-hidden="true">
				{#each shown as { letter, message } (message.id)}
					{@const missed = hasMissed(message)}
					{#if letter && (missed || !peek)}
						<g transform={translate(letter)}><Message {message} lost={missed} r={peek ? 6 : 9.5} /></g>
					{/if}
				{/each}
			</g>
		</g>
	</svg>
{/snippet}

{#if view.machines.length === 0}
	<Empty title={words.noSwarm.title} command="docker swarm init" text={words.noSwarm.text} {peek} />
{:else if peek}
	<div class="small" use:room.observe>{@render picture()}</div>
{:else}
	<div
		class="picture"
		class:filled={view.messages.length > 0 && scale.height > 130}
		role="group"
		aria-label={words.name}
		aria-describedby="{uid}-sentence {uid}-keys"
		use:roving={{ onfocus: pick, onmenu, stop: true }}
		onkeydowncapture={keys}
		onfocusin={focusin}
		onfocusout={focusout}
	>
		<p class="visually-hidden" id="{uid}-sentence">{lately(view, language)}</p>
		<p class="visually-hidden" id="{uid}-keys">{words.keys}</p>
		<div class="heads" style:padding-left="{gutter}px">
			{#each view.machines as { name, mark } (name)}
				<div
					data-mark="manager {name}"
					data-machine={name}
					data-seq={mark.seq}
					tabindex="-1"
					role="group"
					aria-label={WORDS[language].machine.label(mark)}
				>
					<MachineGlyph {mark} size={15} />{name}
				</div>
			{/each}
		</div>
		{#if view.messages.length === 0}
			{@const said =
				view.filtered > 0 ? { title: words.filtered.title, text: words.filtered.text(view.filtered) } : words.none}
			<Empty title={said.title} text={said.text} />
		{/if}
		<div class="over" style:--all="{view.messages.length > 0 ? scale.height : 0}px">
			<div class="scroller" bind:this={scroller} use:room.observe onscroll={scrolled} use:zooms>
				{#if view.messages.length > 0}{@render picture()}{/if}
			</div>
			{#if !follows && view.messages.length > 0}
				<button class="button small latest page-sized" onclick={toLatest}
					><Icon name="chevron-down" size={14} />{words.latest}</button
				>
			{/if}
		</div>
	</div>
	<div class="foot page-sized" class:phone={size === 'phone'}>
		<p class:legend={!told}>{told ? tell(told) : words.legend}</p>
		<div class="zoom" role="group" aria-label={words.scale(words.duration(bar.ms))}>
			<svg width="8" height={bar.height + 2} aria-hidden="true"
				><path d="M0 1H8M4 1V{bar.height + 1}M0 {bar.height + 1}H8" /></svg
			>
			<span aria-hidden="true">{words.duration(bar.ms)}</span>
			<button
				class="icon-button"
				aria-label={words.zoomOut}
				title="{words.zoomOut} (−)"
				disabled={zoom === 0}
				onclick={() => zoomBy(-1)}>−</button
			>
			<button
				class="icon-button"
				aria-label={words.zoomIn}
				title="{words.zoomIn} (+)"
				disabled={zoom === ZOOMS.length - 1}
				onclick={() => zoomBy(1)}>+</button
			>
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

	/* As high as all messages, or as high as the place allows. */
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
		/* Safari has no anchors, so there's nothing to turn off. */
		/* stylelint-disable-next-line plugin/no-unsupported-browser-features */
		overflow-anchor: none;
		/* It grows with every message, and nothing around it has to be laid out anew for that. */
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

	/* Nothing there hears anything. */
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

	/* In the right corner, there are the page's buttons. */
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

	/* The arrows below can still be pointed at. */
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
