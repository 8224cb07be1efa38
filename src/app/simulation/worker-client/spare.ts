/**
 * The page's first worker, begun before anything else of the page runs: the simulation is read and compiled on
 * another processor while this one makes the page. A file of its own in the built page (build/early-worker.ts).
 */
import script from '../worker/worker.ts?worker&url';

interface Spare {
	worker: Worker;
	failure?: ErrorEvent;
}

/** On a lesson's page, the script in index.html has begun the first worker. */
const root: HTMLElement & { spare?: Spare } = document.documentElement;
const { dataset } = root;
/** Other pages need no simulation at first, so their own files come before it. */
const opensWorld =
	'embed' in dataset ||
	(!('connect' in dataset) &&
		(!location.hash.startsWith('#/')
			? 'lesson' in dataset
			: /^#\/(lesson|from|session|sandbox\/run)\b/.test(location.hash)));
let isPutOff = !opensWorld && !root.spare;
let spare = isPutOff ? undefined : (root.spare ?? begin());
delete root.spare;

/** Begins the first worker, unless that has happened. */
export function beginSpare(): void {
	if (isPutOff) spare = begin();
	isPutOff = false;
}

/** Begins another worker if the first one has been taken, so that the next world needn't wait for it. */
export function renewSpare(): void {
	spare ??= begin();
}

/** A worker that nobody has spoken to yet. @param onFailure called when it cannot be loaded, or throws */
export function takeWorker(onFailure: (message: string) => void): Worker {
	const { worker, failure } = spare ?? begin();
	spare = undefined;
	isPutOff = false;
	worker.onerror = (event) => onFailure(messageOf(event));
	if (failure !== undefined) queueMicrotask(() => onFailure(messageOf(failure)));
	return worker;
}

function begin(): Spare {
	const worker = new Worker(script, { type: 'module', name: 'swarmlab' });
	const begun: Spare = { worker };
	worker.onerror = (event) => (begun.failure = event);
	return begun;
}

function messageOf(event: ErrorEvent): string {
	return event.message || 'the worker could not be loaded';
}
