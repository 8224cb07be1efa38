import type { ClusterView } from '../view/cluster.ts';
import type { RunResult } from '../world/run-queue.ts';
import { applyChange } from './files/apply-change.ts';
import { misfitText, type FileChange } from './files/change.ts';
import { fillCommand } from './fill.ts';
import { checksOf, type Action, type LessonCommand, type Step } from './lesson-types.ts';

/**
 * Something that takes a while. It yields wherever its machines have to wait, or could pause. Whoever has supplied the machines
 * knows what that means, and runs it: in one go (`playNow`), in slices, or in real time.
 */
export type Play<Result = void> = Generator<unknown, Result, unknown>;

/** What a lesson is played on: a world (world-machines.ts), the page's terminals, or real engines. */
export interface Machines {
	/** What the blanks in commands are filled from. */
	readonly cluster: ClusterView;
	/** Until a machine can take a command, and `cluster` is up to date. */
	prepare?(machine: string): Play;
	/** Until it has ended, or `COMMAND_LIMIT_MS` have passed. */
	run(command: LessonCommand): Play<RunResult>;
	/** @returns what's wrong with it, if anything */
	fault(text: string): Play<string | undefined>;
	/** @returns undefined if there's no such text file */
	readFile(machine: string, path: string): Play<string | undefined>;
	/** @returns why it can't be saved, if it can't */
	writeFile(machine: string, path: string, text: string): Play<string | undefined>;
	wait(ms: number): Play;
	/** Lets time pass until the goals are reached, but for no more than `ms`. */
	until(isDone: () => boolean, ms: number): Play;
	/** Prepares the test for an `# until`. The page has to load the expression language first. */
	condition(expression: string): Play<() => boolean>;
}

/** A command that is still running after this much time won't end by itself. */
export const COMMAND_LIMIT_MS = 600_000;
/** The exit code in the result of such a command. */
export const UNENDED = -1;

export interface Played {
	action: Action;
	result: RunResult;
}

/** Does one thing after the other, as a learner would. */
export function* playActions(actions: readonly Action[], machines: Machines): Play<Played[]> {
	const played: Played[] = [];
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

/** Nothing happens if the change is already there. @returns why it can't be made, if it can't */
function* changeFile(change: FileChange, machines: Machines): Play<string | undefined> {
	const { machine, path } = change;
	const applied = applyChange(change, yield* machines.readFile(machine, path));
	if (applied.is !== 'new') return applied.is === 'there' ? undefined : misfitText(change, applied.is);
	const problem = yield* machines.writeFile(machine, path, applied.text);
	return problem && `can't save ${machine}:${path}: ${problem}`;
}

/** For what prints nothing but an error. */
export const resultOf = (error: string | undefined): RunResult => ({
	code: error ? 1 : 0,
	stdout: '',
	stderr: error ?? ''
});

/** Waits for as long as the step's goals may take. @returns whether they're reached */
export function* waitForGoals(step: Step, isDone: () => boolean, machines: Machines): Play<boolean> {
	yield* machines.until(isDone, Math.max(0, ...checksOf(step).map(({ withinMs }) => withinMs)));
	return isDone();
}

/** For machines that never have to wait for anything outside. */
export function playNow<Result>(play: Play<Result>): Result {
	for (;;) {
		const next = play.next();
		if (next.done) return next.value;
	}
}
