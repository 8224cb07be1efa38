// Notes what happens while tests run, for the list and the film that the page shows afterwards. Grading keeps no log.
import type { ClusterView, SeenEvent } from '../../view/cluster.ts';
import type { Check } from '../lesson-types.ts';
import type { LessonRunner } from '../run/runner.ts';
import type { TimedResult } from '../run/test-goal.ts';

/** One goal's test, with its virtual start and end in ms. */
export interface TestedGoal {
	check: Check;
	from: number;
	to: number;
	played: readonly TimedResult[];
	/** The sequence number of its last event. The next goal's test begins in the same millisecond. */
	lastSeq: number;
}

/** A copy of the cluster. Only a lesson's has a runner. */
type Copy = Pick<LessonRunner, 'sim' | 'view'> & Partial<Pick<LessonRunner, 'lesson'>>;

/** What the tests did on one copy of the cluster. */
export interface Take {
	runner: Copy;
	/** True in an incident, where details could point at the cause. */
	isSecret: boolean;
	/** The cluster before the first of `events`, if the log keeps it. */
	start: ClusterView | undefined;
	managers: string[];
	/** The trace, including routine events. */
	events: SeenEvent[];
	/** Each change of the leader. `machine` is undefined while there's none. */
	leaders: { t: number; seq: number; machine: string | undefined }[];
	goals: TestedGoal[];
}

const CHANGES_LEADER: readonly SeenEvent['type'][] = ['raft.role', 'raft.stop', 'machine', 'engine.swarm'];

/** Returns a take as one goal's test saw it. */
export function partOf(take: Take, index: number): Take {
	const [after, last] = [take.goals[index - 1]?.lastSeq ?? 0, take.goals[index]!.lastSeq];
	const isOwn = ({ seq }: { seq: number }): boolean => seq > after && seq <= last;
	const before = { ...take.leaders.findLast(({ seq }) => seq <= after)!, t: -1 };
	return { ...take, events: take.events.filter(isOwn), leaders: [before, ...take.leaders.filter(isOwn)] };
}

export class TestLog {
	/** The first take is of the copy that all tests share. Each further one repeats a goal with `alone`. */
	readonly takes: Take[] = [];

	constructor(private readonly copyView?: (view: ClusterView) => ClusterView) {}

	/** Starts to listen to a copy, unless it's already the current one. */
	follow(runner: Copy): void {
		if (this.takes.at(-1)?.runner === runner) return;
		const { view, sim, lesson } = runner;
		const leaders = [{ t: -1, seq: 0, machine: view.leader()?.machine }];
		const events: SeenEvent[] = [];
		const [start, isSecret] = [this.copyView?.(view), lesson?.incident !== undefined];
		this.takes.push({ runner, isSecret, start, managers: view.managers(), events, leaders, goals: [] });
		sim.trace.listen((event) => {
			events.push(event.type === 'command' || event.type === 'fault' ? { ...event, isHistory: true } : event);
			if (!CHANGES_LEADER.includes(event.type)) return;
			const machine = view.leader()?.machine;
			if (machine !== leaders.at(-1)!.machine) leaders.push({ t: event.t, seq: event.seq, machine });
		});
	}

	/** Notes that a goal's test on the current copy has just ended. */
	add(check: Check, from: number, played: readonly TimedResult[]): void {
		const { runner, goals, events } = this.takes.at(-1)!;
		goals.push({ check, from, to: runner.sim.now, played, lastSeq: events.at(-1)?.seq ?? 0 });
	}

	/** Returns the take that led to the verdict. */
	decisive(hasFailed: boolean): Take | undefined {
		return this.takes.at(hasFailed ? -1 : 0);
	}
}
