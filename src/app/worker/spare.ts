/**
 * The page's first worker, begun before anything else of the page runs: the simulation is read and compiled on
 * another processor while this one makes the page. A file of its own in the built page (nodejs/early-worker.ts).
 */
import script from './worker.ts?worker&url';

/** The form for choosing machines needs no simulation, and both processors are busy with it at first. */
let isPutOff = location.hash === '#/sandbox';
let spare = isPutOff ? undefined : begin();

/** Begins the first worker, unless that has happened. */
export function beginSpare(): void {
	if (isPutOff) spare = begin();
	isPutOff = false;
}

/** A worker that nobody has spoken to yet. @param onFailure called when it cannot be loaded, or throws */
export function takeWorker(onFailure: (message: string) => void): Worker {
	const { worker, failure } = spare ?? begin();
	spare = undefined;
	isPutOff = false;
	worker.onerror = (event) => onFailure(messageOf(event));
	if (failure !== undefined) queueMicrotask(() => onFailure(failure));
	return worker;
}

function begin(): { worker: Worker; failure?: string } {
	// Only a classic worker can wait for a file in the middle of a call (files/loader.ts). Vite's own server has modules.
	const worker = new Worker(script, { type: import.meta.hot ? 'module' : 'classic', name: 'swarmlab' });
	const begun: { worker: Worker; failure?: string } = { worker };
	worker.onerror = (event) => (begun.failure = messageOf(event));
	return begun;
}

function messageOf(event: ErrorEvent): string {
	return event.message || 'the worker could not be loaded';
}
