import type { ClusterView } from '../../view/cluster.ts';
import type { RunResult } from '../../world/run-queue.ts';
import { applyChange } from '../files/apply-change.ts';
import { conflictMessage, type FileChange } from '../files/change.ts';
import { fillCommand } from '../script/placeholders.ts';
import { checksOf, type Action, type LessonCommand, type Step } from '../lesson-types.ts';

/**
 * A long-running operation that yields whenever it has to wait or can pause. The caller drives it: synchronously
 * (`playNow`), in time slices, or in real time.
 */
export type Play<Result = void> = Generator<unknown, Result, unknown>;

/** The machines that a lesson's actions run on: a simulated world, the page's terminals, or real Docker engines. */
export interface Machines {
	/** The cluster's state, used to fill in placeholders in commands. */
	readonly cluster: ClusterView;
	/** Waits until the machine can accept a command and `cluster` is up to date. */
	prepare?(machine: string): Play;
	/** Runs a command, and waits until it exits or `COMMAND_LIMIT_MS` have passed. */
	run(command: LessonCommand): Play<RunResult>;
	/** Injects a fault. Returns an error message on failure. */
	fault(text: string): Play<string | undefined>;
	/** Returns a text file's content, or undefined if there is no such file. */
	readFile(machine: string, path: string): Play<string | undefined>;
	/** Writes a file. Returns an error message on failure. */
	writeFile(machine: string, path: string, text: string): Play<string | undefined>;
	wait(ms: number): Play;
	/** Waits until `isDone` returns true, for at most `ms`. */
	until(isDone: () => boolean, ms: number): Play;
	/** Compiles an `# until` expression to a predicate. May yield, because the page loads CEL lazily. */
	condition(expression: string): Play<() => boolean>;
}

/** Timeout after which a command is assumed to run forever. */
export const COMMAND_LIMIT_MS = 600_000;
/** The exit code reported for a command that timed out. */
export const TIMED_OUT = -1;

export interface ActionResult {
	action: Action;
	result: RunResult;
}

/** Plays the actions in order, and returns their results. */
export function* playActions(actions: readonly Action[], machines: Machines): Play<ActionResult[]> {
	const played: ActionResult[] = [];
	for (const action of actions) played.push({ action, result: yield* playAction(action, machines) });
	return played;
}

function* playAction(action: Action, machines: Machines): Play<RunResult> {
	switch (action.type) {
		case 'command':
			if (machines.prepare) yield* machines.prepare(action.node);
			return yield* machines.run({ ...action, text: fillCommand(action.text, action.node, machines.cluster) });
		case 'fault':
			return resultOf(yield* machines.fault(action.text));
		case 'wait':
			if (action.until !== undefined)
				return yield* waitUntil(yield* machines.condition(action.until), action, machines);
			yield* machines.wait(action.ms);
			return resultOf(undefined);
		case 'change':
			return resultOf(yield* changeFile(action, machines));
	}
}

export function* waitUntil(
	isDone: () => boolean,
	{ ms, mayRunOut }: Extract<Action, { type: 'wait' }>,
	machines: Machines
): Play<RunResult> {
	yield* machines.until(isDone, ms);
	return resultOf(mayRunOut || isDone() ? undefined : `it's still false after ${ms / 1000} s`);
}

/** Applies a file change unless it's already applied. Returns an error message on failure. */
function* changeFile(change: FileChange, machines: Machines): Play<string | undefined> {
	const { machine, path } = change;
	const applied = applyChange(change, yield* machines.readFile(machine, path));
	if (applied.is !== 'new') return applied.is === 'there' ? undefined : conflictMessage(change, applied.is);
	const problem = yield* machines.writeFile(machine, path, applied.text);
	return problem && `can't save ${machine}:${path}: ${problem}`;
}

/** Converts an optional error message to a command result. */
export const resultOf = (error: string | undefined): RunResult => ({
	code: error ? 1 : 0,
	stdout: '',
	stderr: error ?? ''
});

/** Waits for a step's goals, up to their longest time limit. Returns true if they were reached. */
export function* waitForGoals(step: Step, isDone: () => boolean, machines: Machines): Play<boolean> {
	yield* machines.until(isDone, Math.max(0, ...checksOf(step).map(({ withinMs }) => withinMs)));
	return isDone();
}

/** Runs a `Play` generator to completion synchronously. Only works with machines that never wait for real I/O. */
export function playNow<Result>(play: Play<Result>): Result {
	for (;;) {
		const next = play.next();
		if (next.done) return next.value;
	}
}
