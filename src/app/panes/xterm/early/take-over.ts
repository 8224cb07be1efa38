import type { Screens } from '../screens.ts';
import type { EarlyTerminal } from './early-terminal.ts';

/** The first screen of a lesson's page, and what has taken keys there since then. */
export interface EarlyScreen extends HTMLElement {
	early?: EarlyTerminal;
}

/** Milliseconds after which the live terminal is shown, even if it doesn't show what was typed. */
const LIMIT_MS = 500;

function findEarly(): EarlyTerminal | undefined {
	// A lesson's page has one for each language.
	return [...document.querySelectorAll<EarlyScreen>('.first-screen')].find(({ early }) => early)?.early;
}

/** The machine whose first prompt covers the place of its live terminal. */
export const earlyMachine = (): string | undefined => findEarly()?.machine;

/** Whether a command has been entered, and is waiting for the live terminal. */
export const hasEarlyCommand = (): boolean => findEarly()?.hasCommand ?? false;

/**
 * Leaves only the terminal of a lesson's page in view, exactly over the pane of the live one. It can't be moved within the
 * page: it would lose the focus, and what an input method composes.
 * @param page what the lesson's page came with
 * @returns false if it has no terminal that takes keys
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
		// Some layouts show something else in its place.
		const pane = document.getElementById('terminal');
		page.hidden = !pane;
		if (!pane) return;
		observer.observe(pane);
		const { left, top, width, height } = pane.getBoundingClientRect();
		page.style.cssText = `left:${left}px;top:${top}px;width:${width}px;height:${height}px`;
	};
	// It reports before the next frame is drawn. Measuring now would lay out the new page in the task that has made it.
	observer.observe(page.parentElement!);
}

/** Removes the terminal that a lesson's page came with: it has stopped, or something else is open. */
export function dropEarlyPage(): void {
	document.querySelector('.early-page')?.remove();
}

/** Types into a live terminal what was typed before it was there. It comes into view once it shows the same. */
export function takeOver(machine: string, screens: Screens): void {
	const early = findEarly();
	if (early?.machine !== machine || early.isHandedOver) return;
	early.handOver({ take: (typed) => screens.receive(machine, typed), focus: () => screens.focus(machine) });
	const end = (): void => {
		clearTimeout(timer);
		cancelAnimationFrame(frame);
		stopLooking();
		early.end();
	};
	const look = (): void => {
		// Long lines are broken there.
		if (screens.text(machine).replaceAll('\n', '').startsWith(early.firstLine)) end();
	};
	const timer = setTimeout(end, LIMIT_MS);
	const stopLooking = screens.onDrawn(machine, look);
	// It may have been drawn already.
	const frame = requestAnimationFrame(look);
}
