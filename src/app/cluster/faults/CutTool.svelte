<!--
	@component An overlay that lets the user partition the network by dragging a line between the machines of a diagram.
-->
<script lang="ts">
	import { isComposing } from '../../ui/dom/keyboard.ts';
	import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { machinePositions, sidesOfLine, extendLine, type Line, type Point } from './sides.ts';
	import SplitDialog from './SplitDialog.svelte';

	interface Props {
		session: Session;
		/** The element that contains the diagram. */
		drawing: HTMLElement;
		/** The start of a drag that is already in progress, or undefined if the user hasn't started dragging yet. */
		start: Point | undefined;
		onclose: () => void;
	}

	let { session, drawing, start, onclose }: Props = $props();
	const settings = useSettings();
	let t = $derived(CLUSTER_TEXTS[settings.language].breaking);
	// svelte-ignore state_referenced_locally
	const box = drawing.getBoundingClientRect();
	// svelte-ignore state_referenced_locally
	let line = $state.raw<Line | undefined>(start && { from: start, to: start });
	// svelte-ignore state_referenced_locally
	let isDown = $state(start !== undefined);
	let side = $state.raw<readonly string[] | undefined>();
	let hint = $state('');
	let shown = $derived(line && extendLine(line, innerWidth, innerHeight));
	/** Drags shorter than this many px count as clicks. */
	const MIN_DRAG_PX = 24;

	function press(event: PointerEvent): void {
		if (event.button !== 0 || side) return;
		event.preventDefault();
		isDown = true;
		hint = '';
		line = { from: { x: event.clientX, y: event.clientY }, to: { x: event.clientX, y: event.clientY } };
	}

	function move(event: PointerEvent): void {
		// Close if the mouse button is already up, which means that it was released before this component was mounted.
		if (isDown && event.pointerType === 'mouse' && event.buttons === 0) onclose();
		else if (isDown && line) line = { ...line, to: { x: event.clientX, y: event.clientY } };
	}

	function release(event: PointerEvent): void {
		if (!isDown || !line) return;
		isDown = false;
		line = { ...line, to: { x: event.clientX, y: event.clientY } };
		const { from, to } = line;
		const names = session.machines.map(({ name }) => name);
		const sides = sidesOfLine(line, machinePositions(drawing, names));
		if (Math.hypot(to.x - from.x, to.y - from.y) < MIN_DRAG_PX || sides.some((one) => one.length === 0)) {
			line = undefined;
			// A drag on the background that separates no machines was probably accidental, so close without showing a hint.
			if (start) onclose();
			else hint = t.cutNone;
			return;
		}
		// Treat the side with fewer machines as the isolated side.
		side = sides[0].length <= sides[1].length ? sides[0] : sides[1];
	}
</script>

<svelte:window
	onpointermove={move}
	onpointerup={release}
	onpointercancel={onclose}
	onkeydown={(event) => event.key === 'Escape' && !isComposing(event) && !side && onclose()}
/>
<!-- The overlay is only for pointers. Keyboard users partition the network through a machine's menu. -->
<div
	class="over"
	aria-hidden="true"
	style:left="{box.left}px"
	style:top="{box.top}px"
	style:width="{box.width}px"
	style:height="{box.height}px"
	onpointerdown={press}
>
	{#if shown}
		<svg>
			<g transform="translate({-box.left} {-box.top})">
				<path class="outline" d="M{shown.from.x} {shown.from.y}L{shown.to.x} {shown.to.y}" />
				<path class="cut" d="M{shown.from.x} {shown.from.y}L{shown.to.x} {shown.to.y}" />
			</g>
		</svg>
	{/if}
</div>
{#if !side && !start}
	<p class="hint popover" role="status" style:left="{box.left + box.width / 2}px" style:top="{box.top + 12}px">
		{hint || t.cutHint}
	</p>
{/if}
{#if side && line}
	<SplitDialog {session} {side} at={line.to} {onclose} />
{/if}

<style>
	.over {
		position: fixed;
		z-index: 30;
		cursor: crosshair;
		touch-action: none;
		user-select: none;
	}

	svg {
		width: 100%;
		height: 100%;
		overflow: hidden;
	}

	path {
		fill: none;
		stroke: var(--paper);
		stroke-width: 7;
	}

	path.cut {
		stroke: var(--bad);
		stroke-width: 3;
		stroke-dasharray: 9 5;
	}

	.hint {
		position: fixed;
		z-index: 31;
		width: max-content;
		max-width: min(24rem, calc(100vw - 2rem));
		padding: 0.5rem 0.75rem;
		font-size: 0.8125rem;
		pointer-events: none;
		transform: translateX(-50%);
	}
</style>
