import { listTrials } from '../../../core/lesson/report/list-trials.ts';
import type { TestLog } from '../../../core/lesson/report/test-log.ts';
import type { TestReport } from '../../../core/lesson/report/test-report.ts';
import type { TrialList } from '../../../core/lesson/report/trial.ts';
import type { ClusterView, SeenEvent } from '../../../core/view/cluster.ts';
import { EventFilter } from './event-filter.ts';

/** A copy's trace during its tests. */
export interface TestFootage {
	/** The cluster before the first event. */
	start: ClusterView;
	events: SeenEvent[];
}

/** Routine events are thinned out in batches of this many virtual ms. */
const BATCH_MS = 1000;

/** Returns the footage up to the virtual time `end`, with as few routine events as the page gets of its own world. */
export function thinned({ start, events }: TestFootage, end: number): TestFootage {
	const batches: SeenEvent[][] = [];
	for (const event of events) if (event.t <= end) (batches[Math.floor(event.t / BATCH_MS)] ??= []).push(event);
	const filter = new EventFilter();
	return { start, events: batches.flatMap((batch) => filter.thin(batch)) };
}

/** Keeps the last test's log, until the page asks for its list or its film. */
export class TestRecord {
	private list: TrialList | undefined;
	private kept: TestFootage | undefined;

	/** @param report the failure's report, if the test failed */
	constructor(
		private log: TestLog | undefined,
		private readonly report: TestReport | undefined
	) {}

	trials(): TrialList | undefined {
		const { log, report } = this;
		if (!log) return this.list;
		this.list = listTrials(log, report);
		const { start, events = [] } = log.decisive(report !== undefined) ?? {};
		if (start && this.list.isWorthWatching) this.kept = { start, events };
		// The log refers to whole worlds, which can go now.
		this.log = undefined;
		return this.list;
	}

	footage(): TestFootage | undefined {
		const end = this.trials()?.trials.at(-1)?.to ?? 0;
		return this.kept && thinned(this.kept, end);
	}
}
