/** Real milliseconds without any input after which nobody's there. A hidden tab's timers can be a second late. */
const ABSENT_MS = { hidden: 118_000, shown: 600_000 } as const;
const INPUTS = ['keydown', 'pointerdown', 'pointermove', 'wheel', 'click', 'input', 'focusin'];

const listeners = new Set<(isAttended: boolean) => void>();
let isAttended = true;
let timer: ReturnType<typeof setTimeout> | undefined;

function setAttended(now: boolean): void {
	if (now === isAttended) return;
	isAttended = now;
	for (const listener of listeners) listener(now);
}

/** A person or a program is using the page. */
export function noteActivity(): void {
	clearTimeout(timer);
	timer = setTimeout(() => setAttended(false), ABSENT_MS[document.hidden ? 'hidden' : 'shown']);
	setAttended(true);
}

function noteVisibility(): void {
	if (isAttended || !document.hidden) noteActivity();
}

/** Tells the listener when everybody has left the page, and when somebody is back. @returns how to stop */
export function watchAttendance(listener: (isAttended: boolean) => void): () => void {
	for (const type of INPUTS) addEventListener(type, noteActivity, { capture: true, passive: true });
	document.addEventListener('visibilitychange', noteVisibility);
	noteActivity();
	listeners.add(listener);
	return () => listeners.delete(listener);
}
