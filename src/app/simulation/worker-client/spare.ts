/**
 * Starts the page's first worker before any other code runs, so that the simulation compiles in parallel with
 * rendering. This module is built as a separate file (see build/early-worker.ts).
 */
import script from '../worker/worker.ts?worker&url';

interface Spare {
	worker: Worker;
	failure?: ErrorEvent;
}

/** On a lesson's page, the script in index.html has already started a worker and stored it in `spare`. */
const root: HTMLElement & { spare?: Spare } = document.documentElement;
const { dataset } = root;
/**
 * True if this page needs a simulation immediately. Other pages delay the worker, so that their own files load first.
 */
const opensWorld =
	'embed' in dataset ||
	(!('connect' in dataset) &&
		(!location.hash.startsWith('#/')
			? 'lesson' in dataset
			: /^#\/(lesson|from|session|sandbox\/run)\b/.test(location.hash)));
let isDeferred = !opensWorld && !root.spare;
let spare = isDeferred ? undefined : (root.spare ?? begin());
delete root.spare;

/** Starts the first worker, unless it has already been started. */
export function beginSpare(): void {
	if (isDeferred) spare = begin();
	isDeferred = false;
}

/**
 * Returns an unused worker, preferably the spare one.
 * @param onFailure called if the worker fails to load or throws
 */
export function takeWorker(onFailure: (message: string) => void): Worker {
	const { worker, failure } = spare ?? begin();
	spare = undefined;
	isDeferred = false;
	worker.onerror = (event) => onFailure(messageOf(event));
	if (failure !== undefined) queueMicrotask(() => onFailure(messageOf(failure)));
	return worker;
}

function begin(): Spare {
	const worker = new Worker(script, { type: 'module', name: 'swarmlab' });
	const started: Spare = { worker };
	worker.onerror = (event) => (started.failure = event);
	return started;
}

function messageOf(event: ErrorEvent): string {
	return event.message || 'the worker could not be loaded';
}
