/** How far the class server's clock is ahead of this computer's, in ms. */
let offset = $state(0);

/** Differences below this come from the network's delay, in ms. */
const TOLERANCE_MS = 5000;

/** Returns the time by the clock that decides what's late: the server's in a live class, and otherwise this computer's. */
export const classNow = (): number => Date.now() + offset;

export function setClassClock(now: number): void {
	if (Math.abs(now - classNow()) > TOLERANCE_MS) offset = now - Date.now();
}
