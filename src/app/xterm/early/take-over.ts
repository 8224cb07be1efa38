import type { Screens } from '../screens.ts';
import type { EarlyTerminal } from './early-terminal.ts';

/** A prerendered terminal element, with its `EarlyTerminal` once that's attached. */
export interface EarlyScreen extends HTMLElement {
	early?: EarlyTerminal;
}

/** Maximum time to wait for the live terminal to echo the typed text before the placeholder is removed. */
const ECHO_TIMEOUT_MS = 500;

function findEarly(): EarlyTerminal | undefined {
	// A lesson page has one screen per language, but only the visible screen has an `EarlyTerminal`.
	return [...document.querySelectorAll<EarlyScreen>('.first-screen')].find(({ early }) => early)?.early;
}

/** Returns the machine of the placeholder terminal, or undefined if there is none. */
export const earlyMachine = (): string | undefined => findEarly()?.machine;

/** Returns true if a command was entered in the placeholder terminal and is waiting to run. */
export const hasEarlyCommand = (): boolean => findEarly()?.hasCommand ?? false;

/**
 * Removes all prerendered content except the placeholder terminal, and positions that over the live pane. Moving the
 * placeholder in the DOM would lose the focus and any IME composition.
 * @param page the root of the prerendered content
 * @returns false if there's no placeholder terminal
 */
export function keepEarlyTerminal(page: HTMLElement): boolean {
	const early = findEarly();
	if (!early || !page.contains(early.screen)) return false;
	let kept: Element = early.screen.closest('.first-terminal')!;
	while (kept !== page) {
		const parent = kept.parentElement!;
		for (const element of [...parent.children]) if (element !== kept) element.remove();
		kept = parent;
	}
	page.className = 'early-page';
	coverPane(page);
	return true;
}

function coverPane(page: HTMLElement): void {
	const observer = new ResizeObserver(() => follow());
	const follow = (): void => {
		if (!page.isConnected) return observer.disconnect();
		// Hide the placeholder in layouts that have no terminal pane.
		const pane = document.getElementById('terminal');
		page.hidden = !pane;
		if (!pane) return;
		observer.observe(pane);
		const { left, top, width, height } = pane.getBoundingClientRect();
		page.style.cssText = `left:${left}px;top:${top}px;width:${width}px;height:${height}px`;
	};
	// Let the observer take the first measurement, before the next paint. Measuring now would force a layout.
	observer.observe(page.parentElement!);
}

/** Removes the prerendered placeholder terminal, for when the lesson has stopped or another session is open. */
export function dropEarlyPage(): void {
	document.querySelector('.early-page')?.remove();
}

/**
 * Runs a command that has been entered in the placeholder, so that the worker doesn't wait for xterm.js to open.
 * @param container the element that the live terminal will fill
 */
export function runEarlyCommand(machine: string, screens: Screens, container: HTMLElement): void {
	const early = findEarly();
	if (early?.machine !== machine || !early.hasCommand || screens.isOpen(machine)) return;
	screens.estimateSize(machine, container);
	for (const typed of early.takeTyped()) screens.receive(machine, typed);
}

/** Replays the placeholder's input in the live terminal, and removes the placeholder once the input has been echoed. */
export function takeOver(machine: string, screens: Screens): void {
	const early = findEarly();
	if (early?.machine !== machine || early.isHandedOver) return;
	early.handOver({ take: (typed) => screens.receive(machine, typed), focus: () => screens.focus(machine) });
	const end = (): void => {
		clearTimeout(timer);
		cancelAnimationFrame(frame);
		unsubscribe();
		early.end();
	};
	const check = (): void => {
		// Ignore newlines, because the live terminal wraps long lines.
		if (screens.text(machine).replaceAll('\n', '').startsWith(early.firstLine)) end();
	};
	const timer = setTimeout(end, ECHO_TIMEOUT_MS);
	const unsubscribe = screens.onDrawn(machine, check);
	// Also check once now, in case the text has already been rendered.
	const frame = requestAnimationFrame(check);
}
