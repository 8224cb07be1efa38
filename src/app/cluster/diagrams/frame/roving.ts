import { isFault, markAfter, type PlacedMark } from './mark-lines.ts';

interface RovingOptions {
	/** True if the diagram is a tab stop. If false, no event listeners are installed. */
	stop: boolean;
	/** True if the marks are machines' rows. Other diagrams' marks are found by their direction. */
	hasRows?: boolean;
	onfocus: (seq: number | undefined) => void;
	onmenu: (machine: string, mark: Element) => void;
}

/**
 * Svelte action that implements a roving tabindex: the diagram is a single tab stop, and the arrow keys move the focus
 * between its `[data-mark]` elements.
 * Hovering over or focusing an element passes its `data-seq` to `onfocus`. Activating an element that has
 * `data-machine`, `data-task` or `data-menu` calls `onmenu`. So does one with `data-selects`, which has no menu.
 */
export function roving(root: HTMLElement | SVGElement, options: RovingOptions) {
	let { onfocus, onmenu } = options;
	if (!options.stop) return;
	root.tabIndex = 0;
	// Screen readers keep the arrow keys for themselves in documents and groups. Orca also does so if the focus
	// goes straight to a child of an `application`.
	root.setAttribute('role', 'toolbar');
	let lastKey = '';
	/** The moves by direction that have led to the focused mark, which the opposite keys retrace. */
	let trail: { from: Marked; to: Marked; key: string }[] = [];
	const marks = (): Marked[] => [...root.querySelectorAll<Marked>('[data-mark]')];
	const markOf = (target: EventTarget | null): Marked | null =>
		target instanceof Element ? target.closest<Marked>('[data-mark]') : null;
	const focus = (mark: Marked | undefined): void => {
		if (!mark) return;
		mark.tabIndex = -1;
		mark.focus();
	};
	const notify = (mark: Marked | null): void => onfocus(mark?.dataset['seq'] ? Number(mark.dataset['seq']) : undefined);

	function focusin(event: Event): void {
		const mark = markOf(event.target);
		if (mark) {
			// Coming back to the diagram mustn't put the focus on a button that breaks something.
			if (!isFault({ kind: kindOf(mark) })) lastKey = mark.dataset['mark'] ?? '';
			root.tabIndex = -1;
			notify(mark);
		} else if (event.target === root) {
			const all = marks();
			focus(
				all.find((one) => one.dataset['mark'] === lastKey) ?? (options.hasRows ? all.find(isRow) : undefined) ?? all[0]
			);
		}
	}

	function focusout(event: Event): void {
		if (root.contains((event as FocusEvent).relatedTarget as Node | null)) return;
		root.tabIndex = 0;
		onfocus(undefined);
	}

	function keydown(event: Event): void {
		const { key, shiftKey, ctrlKey, altKey, metaKey } = event as KeyboardEvent;
		if (ctrlKey || altKey || metaKey) return;
		const mark = markOf(event.target);
		if (key === 'Enter' || key === ' ' || key === 'ContextMenu' || (key === 'F10' && shiftKey)) {
			// Let ordinary buttons inside the diagram handle the key themselves. Space only activates elements with the
			// button role.
			if (!mark || (key === ' ' && mark.role !== 'button')) return;
			const machine = machineOf(mark);
			if (machine === undefined) return;
			event.preventDefault();
			onmenu(machine, mark);
			return;
		}
		if (shiftKey || !(key in DIRECTIONS || key === 'Home' || key === 'End')) return;
		const next = !mark ? marks()[0] : options.hasRows ? inRows(mark, marks(), key) : byDirection(mark, key);
		if (!next) return;
		event.preventDefault();
		event.stopPropagation();
		focus(next);
		next.scrollIntoView({ block: 'nearest', inline: 'nearest' });
	}

	function byDirection(from: Marked, key: string): Marked | undefined {
		const direction = DIRECTIONS[key];
		if (!direction) return marks().at(key === 'Home' ? 0 : -1);
		if (trail.at(-1)?.to !== from) trail = [];
		const last = trail.at(-1);
		if (last?.from.isConnected && DIRECTIONS[last.key]!.every((along, i) => along === -direction[i]!))
			return trail.pop()!.from;
		const to = nearest(from, marks(), direction);
		if (to) trail.push({ from, to, key });
		return to;
	}

	function click(event: Event): void {
		const mark = markOf(event.target);
		const machine = mark ? machineOf(mark) : undefined;
		if (!mark || machine === undefined || (event.target as Element).closest('button')) return;
		event.preventDefault();
		onmenu(machine, mark);
	}

	/** Makes the pressed element focusable, so that the browser focuses it instead of the diagram's root. */
	function press(event: Event): void {
		const mark = markOf(event.target);
		if (mark) mark.tabIndex = -1;
	}

	/** The pointer's last position, as "x y". */
	let at = '';
	let hoverTimer: ReturnType<typeof setTimeout> | undefined;
	/**
	 * Reports the element under the pointer. Events without pointer movement are ignored, because they're caused by an
	 * element moving under the pointer.
	 */
	function over(event: Event): void {
		const { clientX, clientY } = event as PointerEvent;
		if (at === `${clientX} ${clientY}`) return;
		at = `${clientX} ${clientY}`;
		clearTimeout(hoverTimer);
		hoverTimer = setTimeout(() => onfocus(undefined), HOVER_TIMEOUT_MS);
		notify(markOf(event.target));
	}
	function out(): void {
		clearTimeout(hoverTimer);
		at = '';
		onfocus(undefined);
	}
	const listeners: [string, (event: Event) => void][] = [
		['focusin', focusin],
		['focusout', focusout],
		['keydown', keydown],
		['pointerdown', press],
		['click', click],
		['contextmenu', click],
		['pointerover', over],
		['pointerleave', out]
	];
	for (const [type, listener] of listeners) root.addEventListener(type, listener);
	return {
		update(next: RovingOptions) {
			({ onfocus, onmenu } = next);
		},
		destroy() {
			clearTimeout(hoverTimer);
			for (const [type, listener] of listeners) root.removeEventListener(type, listener);
		}
	};
}

/** A hover ends automatically after the pointer has stayed on one element for this many ms. */
const HOVER_TIMEOUT_MS = 6000;

type Marked = (HTMLElement | SVGElement) & { dataset: DOMStringMap };

/**
 * Returns the name of the element's machine. Returns '' if the element has a menu but no machine, and undefined if it
 * has no menu.
 */
function machineOf({ dataset }: Marked): string | undefined {
	return dataset['machine'] || ('task' in dataset || 'menu' in dataset || 'selects' in dataset ? '' : undefined);
}

const DIRECTIONS: Readonly<Record<string, readonly [number, number]>> = {
	ArrowLeft: [-1, 0],
	ArrowRight: [1, 0],
	ArrowUp: [0, -1],
	ArrowDown: [0, 1]
};

const isRow = (mark: Marked): boolean => mark.classList.contains('node');

function kindOf(mark: Marked): PlacedMark['kind'] {
	const control = mark.dataset['control']?.split(' ')[0];
	if (control === undefined) return isRow(mark) ? 'machine' : 'other';
	return control === 'power' ? 'switch' : control === 'gap' ? 'gap' : 'control';
}

/** Measures a row without its focus ring, which would move it. */
const boxOf = (mark: Marked): DOMRect =>
	((isRow(mark) && mark.querySelector('.sheet')) || mark).getBoundingClientRect();

function inRows(from: Marked, marks: Marked[], key: string): Marked | undefined {
	const placed = marks.map((mark) => {
		const { x, y, width, height } = boxOf(mark);
		return { mark, kind: kindOf(mark), x, y, width, height };
	});
	return markAfter(placed, placed[marks.indexOf(from)]!, key)?.mark;
}

/** A machine counts as being where its icon is, this far from its left end, so that its tasks are to its right. */
const NODE_HEAD_PX = 20;

/**
 * Returns the nearest element in the given direction. Sideways distance counts double, to prefer elements that are
 * straight ahead.
 */
function nearest(from: Marked, marks: Marked[], [dx, dy]: readonly [number, number]): Marked | undefined {
	const centre = (mark: Marked) => {
		const isNode = mark.dataset['mark']?.startsWith('node ');
		const box = boxOf(mark);
		return { x: box.x + Math.min(box.width / 2, isNode ? NODE_HEAD_PX : Infinity), y: box.y + box.height / 2 };
	};
	const here = centre(from);
	let best: Marked | undefined;
	let least = Infinity;
	for (const mark of marks) {
		if (mark === from) continue;
		const there = centre(mark);
		const along = (there.x - here.x) * dx + (there.y - here.y) * dy;
		if (along <= 1) continue;
		const aside = Math.abs((there.x - here.x) * dy) + Math.abs((there.y - here.y) * dx);
		const distance = along + 2 * aside;
		if (distance < least) {
			least = distance;
			best = mark;
		}
	}
	return best;
}
