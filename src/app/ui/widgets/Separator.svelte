<!-- @component A divider that resizes two panes by dragging or with the arrow keys. A double click resets it. -->
<script lang="ts">
	interface Props {
		orientation: 'vertical' | 'horizontal';
		/** The size of the resized pane, in pixels. */
		value: number;
		min: number;
		max: number;
		label: string;
		/** True if the resized pane is to the right of or below the divider. */
		after?: boolean;
		onchange: (value: number) => void;
		onreset: () => void;
	}

	let { orientation, value, min, max, label, after = false, onchange, onreset }: Props = $props();
	const KEY_STEP = 16;
	let from = 0;
	let startValue = 0;
	let dragging = $state(false);

	const clamp = (size: number): number => Math.round(Math.min(max, Math.max(min, size)));
	const position = (event: PointerEvent): number => (orientation === 'vertical' ? event.clientX : event.clientY);

	function down(event: PointerEvent): void {
		if (event.button !== 0) return;
		(event.currentTarget as HTMLElement).setPointerCapture(event.pointerId);
		from = position(event);
		startValue = value;
		dragging = true;
	}

	function move(event: PointerEvent): void {
		if (!dragging) return;
		const distance = position(event) - from;
		onchange(clamp(startValue + (after ? -distance : distance)));
	}

	function key(event: KeyboardEvent): void {
		const more = orientation === 'vertical' ? 'ArrowRight' : 'ArrowDown';
		const less = orientation === 'vertical' ? 'ArrowLeft' : 'ArrowUp';
		const sign = event.key === more ? 1 : event.key === less ? -1 : 0;
		if (sign !== 0) onchange(clamp(value + sign * KEY_STEP * (after ? -1 : 1)));
		else if (event.key === 'Home') onchange(min);
		else if (event.key === 'End') onchange(Math.round(max));
		else return;
		event.preventDefault();
		event.stopPropagation();
	}
</script>

<div
	class={[orientation, { dragging }]}
	role="separator"
	tabindex="0"
	aria-label={label}
	aria-orientation={orientation}
	aria-valuenow={Math.round(value)}
	aria-valuemin={min}
	aria-valuemax={Math.round(max)}
	onpointerdown={down}
	onpointermove={move}
	onpointerup={() => (dragging = false)}
	onpointercancel={() => (dragging = false)}
	onkeydown={key}
	ondblclick={onreset}
></div>

<style>
	div {
		position: relative;
		z-index: 5;
		flex: none;
		background: var(--line);
		touch-action: none;
	}

	.vertical {
		width: 1px;
		cursor: col-resize;
	}

	.horizontal {
		height: 1px;
		cursor: row-resize;
	}

	div::before {
		content: '';
		position: absolute;
		inset: 0;
	}

	.vertical::before {
		inset: 0 -4px;
	}

	.horizontal::before {
		inset: -4px 0;
	}

	div::after {
		content: '';
		position: absolute;
		inset: 0;
		transition: background-color var(--t-hover);
	}

	.vertical::after {
		inset: 0 -1px;
	}

	.horizontal::after {
		inset: -1px 0;
	}

	div:hover::after,
	div:focus-visible::after,
	.dragging::after {
		background: var(--ink-2);
	}
</style>
