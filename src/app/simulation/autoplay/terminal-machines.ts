import type { LessonCommand } from '../../../core/lesson/lesson-types.ts';
import { COMMAND_LIMIT_MS, type Machines, type Play } from '../../../core/lesson/run/player.ts';
import { keysOf, keysOfCommand } from '../../../core/shell/terminal/keys.ts';
import type { ClusterView, CommandView } from '../../../core/view/cluster.ts';
import type { RunResult } from '../../../core/world/run-queue.ts';
import type { AutoplayTarget } from '../session/session.svelte.ts';
import { awaited, playInRealTime } from '../../../common/real-time.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';

const CONDITION = new Lazy(() => import('../../../core/lesson/script/condition.ts'));

/** Timeout, in virtual ms, after which a running program is assumed to be waiting for input. */
const BUSY_TIMEOUT_MS = 60_000;
/** Delay, in virtual ms, before typing the next line into an interactive program. */
const BEFORE_TYPING_MS = 2300;
/** Minimum timeout for a condition, in virtual ms, because goal updates reach the page with a delay. */
const MIN_WAIT_MS = 1000;

/** Runs a script in the learner's terminals. Resolves to undefined if the simulation ends first. */
export function playInTerminals<Result>(
	stage: AutoplayTarget,
	play: (machines: Machines) => Play<Result>
): Promise<Result | undefined> {
	return playInRealTime(play(new TerminalMachines(stage)), stage.isOver);
}

/**
 * Runs commands by typing them into the learner's terminals. Output goes to the terminal, so `stdout` and `stderr` in
 * the results are empty.
 */
export class TerminalMachines implements Machines {
	constructor(private readonly stage: AutoplayTarget) {}

	get cluster(): ClusterView {
		return this.stage.cluster;
	}

	/** Waits until the machine's terminal is free. If a program keeps running, sends Ctrl-C and then Ctrl-D. */
	*prepare(machine: string): Play {
		const { stage, cluster } = this;
		const isFree = (): boolean =>
			!cluster.commands.some((command) => command.machine === machine && command.code === undefined);
		let timeout = BUSY_TIMEOUT_MS;
		for (const key of ['\x03', '\x04']) {
			if (yield* awaited(stage.until(isFree, timeout))) return;
			stage.input(machine, key);
			timeout = BEFORE_TYPING_MS;
		}
		yield stage.until(isFree, timeout);
	}

	*run({ node, text, typed = [] }: LessonCommand): Play<RunResult> {
		const { stage, cluster } = this;
		const before = cluster.commands.length;
		const own = (): CommandView[] => cluster.commands.slice(before).filter(({ machine }) => machine === node);
		const hasEnded = (): boolean => own().length > 0 && own().every(({ code }) => code !== undefined);
		for (const keys of keysOfCommand(text)) stage.input(node, keys);
		for (const answer of typed) {
			if (yield* awaited(stage.until(hasEnded, BEFORE_TYPING_MS))) break;
			stage.input(node, keysOf(answer));
		}
		yield stage.until(hasEnded, COMMAND_LIMIT_MS);
		return { code: own().at(-1)?.code ?? -1, stdout: '', stderr: '' };
	}

	*fault(text: string): Play<string | undefined> {
		return (yield* awaited(this.stage.fault(text))).error;
	}

	*readFile(machine: string, path: string): Play<string | undefined> {
		return yield* awaited(this.stage.files.read(machine, path));
	}

	*writeFile(machine: string, path: string, text: string): Play<string | undefined> {
		return (yield* awaited(this.stage.files.write(machine, path, text)))?.text;
	}

	*wait(ms: number): Play {
		yield this.stage.until(() => false, ms);
	}

	*condition(expression: string): Play<() => boolean> {
		const { conditionOn } = yield* awaited(CONDITION.request());
		return conditionOn(this.cluster, expression);
	}

	*until(isDone: () => boolean, ms: number): Play {
		yield this.stage.until(isDone, Math.max(MIN_WAIT_MS, ms));
	}
}
