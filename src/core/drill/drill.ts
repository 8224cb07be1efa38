import type { Steps } from './checks/swarm-copy.ts';
import { runTests, createRedactor, initialProgress, type StartThreads } from './run-tests.ts';
import type { ReportRedactor } from './report-redactor.ts';
import { sourcesOf, withSources, type DrillInput, type Source } from './input.ts';
import { findPatches, type PatchTrial } from './patches/trials.ts';
import type { Progress, Report } from './report.ts';

/**
 * Runs the drill on a stack and returns the report. Yields its progress every few milliseconds; to cancel, stop
 * iterating. The report is deterministic and independent of the number of threads. All lazy modules must already be
 * loaded.
 * @throws CannotDrill if the stack exceeds a limit or the swarm can't deploy stacks
 */
export function* drill(request: DrillInput, threads?: StartThreads): Generator<Progress, Report, void> {
	const progress = initialProgress(request);
	const redactor = createRedactor(request);
	const steps = testAndPatch(request, progress, redactor, threads);
	try {
		for (;;) {
			const { done } = steps.next();
			redactor.redactReport(progress.report);
			if (done) return progress.report;
			yield progress;
		}
	} catch (error) {
		// Unexpected errors get printed too, so redact the user's values from their messages.
		if (error instanceof Error) error.message = redactor.redact(error.message);
		throw error;
	}
}

function* testAndPatch(
	request: DrillInput,
	progress: Progress,
	redactor: ReportRedactor,
	threads?: StartThreads
): Steps<void> {
	const { report } = progress;
	const stage = yield* runTests(request, progress, redactor, threads);
	if (request.skipsPatches) return;

	function* tryOut(sources: Source[]): Steps<PatchTrial> {
		const own = initialProgress(request);
		const number = (progress.trial?.number ?? 0) + 1;
		const steps = runTests(withSources(request, sources), own, redactor, threads);
		for (;;) {
			const step = steps.next();
			progress.trial = { number, ended: own.report.runs.length, total: own.total };
			if (step.done) {
				redactor.redactReport(own.report);
				return { sources, report: own.report, stage: step.value };
			}
			yield;
		}
	}
	Object.assign(report, yield* findPatches({ sources: sourcesOf(request), report, stage }, tryOut));
}
