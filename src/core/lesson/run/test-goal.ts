import { evaluateCheck } from '../expressions/evaluate.ts';
import { fillCommand } from '../script/placeholders.ts';
import { resolveMachines } from '../incident/automatic-actions.ts';
import type { Action, Check } from '../lesson-types.ts';
import type { TestLog } from '../report/test-log.ts';
import { playActions, type Machines, type Play, type ActionResult } from './player.ts';
import type { LessonRunner } from './runner.ts';
import type { ProgramFacts } from '../snapshot/programs.ts';
import type { Snapshot } from '../snapshot/snapshot.ts';

/** Virtual time to wait before testing, so that the learner's last command can take effect. */
const SETTLE_MS = 30_000;
/** Maximum extra time to wait for a running service update. */
const UPDATE_MS = 90_000;
const UPDATING = ['updating', 'rollback_started'];
/** Interval, in virtual ms, at which a goal is checked. */
const POLL_MS = 1000;

/** The results of a goal's test, available as `test` in its expressions. */
export interface TestFacts {
	/** When the test began, in virtual seconds. */
	since: number;
	/** Number of simulated visitors served during the test. */
	served: number;
	/** Number of simulated visitors whose request failed during the test. */
	failed: number;
	/** The combined output of the test's commands. */
	output: string;
	/** The first non-zero exit code of the test's commands, or 0. */
	code: number;
}

/** One of a test's actions, with its virtual start and end in ms. */
export interface TimedResult extends ActionResult {
	from: number;
	to: number;
	/** The machine that was the leader when the action began. */
	leader: string | undefined;
	/** The programs that it ran on machines. Those of containers are mostly health checks, and are left out. */
	programs: ProgramFacts[];
	/** The HTTP statuses of the answers that published ports gave meanwhile. An encrypted answer has the status 0. */
	statuses: number[];
}

export interface GoalFailure {
	/** The author's note as HTML, or ''. */
	say: string;
	test: TestFacts;
	played: TimedResult[];
}

/** Waits for the learner's last command to take effect, and for running updates to finish. */
export function* settle(runner: LessonRunner, machines: Machines): Play<void> {
	yield* machines.wait(SETTLE_MS);
	yield* finishUpdates(runner, machines);
}

export function* finishUpdates({ view }: LessonRunner, machines: Machines): Play<void> {
	const isUpdating = (): boolean =>
		[...(view.bestStore()?.services.values() ?? [])].some(({ updateState }) => UPDATING.includes(updateState));
	yield* machines.until(() => !isUpdating(), UPDATE_MS);
}

/** Runs a goal's test and waits for the goal to be reached. Returns the failure, or undefined on success. */
export function* testGoal(
	check: Check,
	runner: LessonRunner,
	machines: Machines,
	log?: TestLog
): Play<GoalFailure | undefined> {
	log?.follow(runner);
	const begun = runner.sim.now;
	const start = runner.snapshots().now;
	const played: TimedResult[] = [];
	for (const written of check.test ?? []) {
		const action = { ...resolveMachines(written, machines.cluster) };
		// Substitute placeholders here, so that a failure report shows the actual commands.
		if (action.type === 'command') action.text = fillCommand(action.text, action.node, machines.cluster);
		played.push(yield* playTimed(action, runner, machines));
	}
	const results = played.map(({ result }) => result);
	const factsAt = ({ visitors }: Snapshot): TestFacts => ({
		since: start.time,
		served: visitors.served - start.visitors.served,
		failed: visitors.failed - start.visitors.failed,
		output: results.map(({ stdout, stderr }) => stdout + stderr).join(''),
		code: results.find(({ code }) => code !== 0)?.code ?? 0
	});
	for (let waited = 0; ; waited += POLL_MS) {
		const { now, before } = runner.snapshots();
		const seen = { ...now, test: factsAt(now) };
		const { passed, say } = evaluateCheck(check, seen, before);
		if (passed || waited >= check.withinMs) {
			log?.add(check, begun, played);
			return passed ? undefined : { say, test: seen.test, played };
		}
		yield* machines.wait(POLL_MS);
		yield;
	}
}

/** Several commands can run within one millisecond, so times can't tell which of them a program or a request belongs to. */
function* playTimed(action: Action, runner: LessonRunner, machines: Machines): Play<TimedResult> {
	const { sim, view } = runner;
	const [from, lastSeq, leader] = [sim.now, sim.trace.count, view.leader()?.machine];
	const earlier = new Set(runner.snapshots().now.programs);
	const [played] = yield* playActions([action], machines);
	const programs = runner
		.snapshots()
		.now.programs.filter((one) => !earlier.has(one) && one.container === '' && one.started >= from / 1000);
	const statuses = view.requests.flatMap(({ seqs, stage, status }) =>
		stage === 'answered' && (seqs[0] ?? 0) > lastSeq ? status : []
	);
	return { ...played!, from, to: sim.now, leader, programs, statuses };
}
