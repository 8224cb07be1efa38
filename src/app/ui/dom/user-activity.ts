/**
 * How long without input until the user counts as away. The value for hidden tabs allows for their timers firing late.
 */
const IDLE_MS = { hidden: 118_000, shown: 600_000 } as const;
const INPUTS = ['keydown', 'pointerdown', 'pointermove', 'wheel', 'click', 'input', 'focusin'];

const listeners = new Set<(isAttended: boolean) => void>();
let isAttended = true;
let timer: ReturnType<typeof setTimeout> | undefined;

function setAttended(now: boolean): void {
	if (now === isAttended) return;
	isAttended = now;
	for (const listener of listeners) listener(now);
}

/** Restarts the inactivity timer. Call this whenever the user or a script uses the page. */
export function reportActivity(): void {
	clearTimeout(timer);
	timer = setTimeout(() => setAttended(false), IDLE_MS[document.hidden ? 'hidden' : 'shown']);
	setAttended(true);
}

function onVisibilityChange(): void {
	if (isAttended || !document.hidden) reportActivity();
}

/**
 * Calls `listener` when the user becomes inactive or active again.
 * @returns a function that unsubscribes
 */
export function watchActivity(listener: (isAttended: boolean) => void): () => void {
	for (const type of INPUTS) addEventListener(type, reportActivity, { capture: true, passive: true });
	document.addEventListener('visibilitychange', onVisibilityChange);
	reportActivity();
	listeners.add(listener);
	return () => listeners.delete(listener);
}
