import type { Steps } from './copy.ts';
import { examine, hidingFor, noProgress, type Threads } from './examine.ts';
import type { Hiding } from './hiding.ts';
import { sourcesOf, withSources, type Order, type Source } from './order.ts';
import { findPatches, type Trial } from './patches/trials.ts';
import type { Progress, Report } from './report.ts';

/**
 * Runs the drill on a stack and returns the report. Yields its progress every few milliseconds; to cancel, stop
 * iterating. The report is deterministic and independent of the number of threads. All lazy modules must already be
 * loaded.
 * @throws CannotDrill if the stack exceeds a limit or the swarm can't deploy stacks
 */
export function* drill(order: Order, threads?: Threads): Generator<Progress, Report, void> {
	const progress = noProgress(order);
	const hiding = hidingFor(order);
	const steps = testAndPatch(order, progress, hiding, threads);
	try {
		for (;;) {
			const { done } = steps.next();
			hiding.clean(progress.report);
			if (done) return progress.report;
			yield progress;
		}
	} catch (error) {
		// Unexpected errors get printed too, so redact the user's values from their messages.
		if (error instanceof Error) error.message = hiding.hide(error.message);
		throw error;
	}
}

function* testAndPatch(order: Order, progress: Progress, hiding: Hiding, threads?: Threads): Steps<void> {
	const { report } = progress;
	const stage = yield* examine(order, progress, hiding, threads);
	if (order.skipsPatches) return;

	function* tryOut(sources: Source[]): Steps<Trial> {
		const own = noProgress(order);
		const number = (progress.trial?.number ?? 0) + 1;
		const steps = examine(withSources(order, sources), own, hiding, threads);
		for (;;) {
			const step = steps.next();
			progress.trial = { number, ended: own.report.runs.length, total: own.total };
			if (step.done) {
				hiding.clean(own.report);
				return { sources, report: own.report, stage: step.value };
			}
			yield;
		}
	}
	Object.assign(report, yield* findPatches({ sources: sourcesOf(order), report, stage }, tryOut));
}
