import { ApiError } from '../../api/error.ts';
import type { BuildEvent } from '../../api/wire/build.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { draw, TIMING } from '../timings.ts';
import type { Build } from './build.ts';

export function sendEvent(build: Build, event: BuildEvent): void {
	build.send({ id: 'swarmlab.build', aux: event });
}

/**
 * Runs `work` as a numbered BuildKit step, and reports its start and end to the client.
 * @param work returns true on a cache hit
 * @throws ApiError
 */
export function* inStep(build: Build, name: string, work: () => Process<boolean>): Process<void> {
	sendEvent(build, { kind: 'begin', name });
	try {
		const isCached = yield* work();
		sendEvent(build, { kind: 'end', ...(isCached && { isCached }) });
	} catch (error) {
		if (error instanceof ApiError) sendEvent(build, { kind: 'end', error: error.message });
		throw error;
	}
}

/** Runs an `[internal]` step that reports a file transfer from the client. */
export function transfer(
	build: Build,
	name: string,
	what: string,
	bytes: number,
	warnings: readonly string[] = []
): Process<void> {
	return inStep(build, `[internal] ${name}`, function* () {
		yield* sleep(draw(build.context.rng, TIMING.pause));
		sendEvent(build, { kind: 'part', name: `transferring ${what}:`, amount: formatTransferSize(bytes), ms: 0 });
		for (const text of warnings) sendEvent(build, { kind: 'warning', text });
		return false;
	});
}

/** Formats a size as BuildKit does, such as '257B' or '3.60MB'. */
export function formatTransferSize(bytes: number): string {
	const power = Math.min(3, Math.floor(Math.log10(Math.max(1, bytes)) / 3));
	return power === 0 ? `${bytes}B` : `${(bytes / 1000 ** power).toFixed(2)}${' kMG'[power]!}B`;
}
