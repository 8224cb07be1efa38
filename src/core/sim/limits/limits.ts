import { runningProc, Signal } from '../process.ts';

/** The simulation's resource limits. See docs/reference/limits.md. */
export const LIMITS = {
	/** Maximum memory of one process, in characters. */
	memory: 1 << 26,
	/** Maximum size of one file, in characters. */
	file: 1 << 26,
	/** Maximum total size of a machine's or container's files, in characters. */
	disk: 1 << 28,
	/** Maximum length of a line typed at the prompt. */
	line: 500_000,
	/** The CPU budget of one command line, in steps (see budget.ts). */
	steps: 2_000_000,
	/** Maximum number of concurrent processes per command line. */
	processes: 1000,
	/** Maximum nesting depth of brackets and blocks, in all parsers. */
	nesting: 256,
	/** Maximum number of steps in one regular expression search. */
	patternSteps: 20_000_000,
	/** Maximum number of instructions in a compiled regular expression, with repetitions expanded. */
	patternSize: 200_000,
	/** Maximum total number of replicas across a swarm's services. */
	tasks: 10_000,
	/** Maximum number of published ports per service or container. */
	ports: 2000
} as const;

/** The memory overhead charged for each line or field, in addition to its characters. */
export const ITEM_SIZE = 32;
/** The memory overhead charged for each shell word or array element, in addition to its characters. */
export const WORD_SIZE = 128;

/** Formats a number with thousands separators, such as '20,000'. */
const formatNumber = (n: number): string => String(n).replace(/\B(?=(\d{3}){1,9}$)/g, ',');

const MESSAGES = {
	memory: `a process can use ${LIMITS.memory >> 20} MB of memory here, and this one needed more`,
	line: `a line at the prompt can have ${formatNumber(LIMITS.line)} characters here`,
	steps: `a command can take ${formatNumber(LIMITS.steps)} steps here, and this one needed more`,
	processes: `a command can have ${formatNumber(LIMITS.processes)} processes at once here, and this one needed more`,
	nesting: `this is nested too deeply; the limit is ${LIMITS.nesting} levels`,
	patternSteps: `this pattern takes too long; the limit is ${formatNumber(LIMITS.patternSteps)} steps per search`,
	patternSize: `this pattern is too large; the limit is ${formatNumber(LIMITS.patternSize)} parts, including repetitions`,
	tasks: `a swarm can have ${formatNumber(LIMITS.tasks)} tasks here, counting the replicas of all its services`,
	ports: `a service or container can publish ${formatNumber(LIMITS.ports)} ports here`
} as const;

/** Returns the error message for an exceeded limit. */
export const limitMessage = (limit: keyof typeof MESSAGES): string => `swarmlab: ${MESSAGES[limit]}`;

/** The warning for an interactive command that has spent its CPU budget. The command is throttled instead of killed. */
export const THROTTLED_MESSAGE = `swarmlab: this command has taken ${formatNumber(LIMITS.steps)} steps, so it runs more slowly from now on`;

/** Thrown when a process exceeds a limit. It only ends that process. */
export class LimitError extends Error {
	override name = 'LimitError';
	/** True if the process is killed, and false if its input is rejected as invalid. */
	readonly kills: boolean;

	constructor(limit: keyof typeof MESSAGES) {
		super(limitMessage(limit));
		this.kills = limit === 'memory' || limit === 'steps' || limit === 'processes';
	}

	get exitCode(): number {
		return this.kills ? 137 : 2;
	}
}

/**
 * Returns the error as a LimitError, or undefined if it isn't caused by a limit. JavaScript stack overflows and
 * out-of-memory errors are converted too, as a fallback for cases that our own checks miss.
 */
export function asLimitError(error: unknown): LimitError | undefined {
	if (error instanceof LimitError) return error;
	if (!(error instanceof Error) || !['RangeError', 'InternalError'].includes(error.name)) return undefined;
	if (/call stack|too much recursion/.test(error.message)) return new LimitError('nesting');
	const isTooLarge = /Invalid string length|allocation size overflow|out of memory|repeat count must be less/i;
	return isTooLarge.test(error.message) ? new LimitError('memory') : undefined;
}

/** Allocations below this number of characters aren't tracked. */
const MIN_TRACKED_SIZE = 1 << 20;

/**
 * Checks the memory limits before a process allocates this many characters. In a container, the allocation counts
 * toward `--memory`. @throws LimitError
 */
export function requireMemory(characters: number): void {
	if (characters < MIN_TRACKED_SIZE) return;
	const proc = runningProc();
	proc?.scope.supervisor?.requireMemory(proc, characters);
	if (characters <= LIMITS.memory) return;
	throw proc?.scope.supervisor?.onMemoryExceeded(proc) ? new Signal('SIGKILL') : new LimitError('memory');
}

/** Returns `text + more` after checking the memory limit. Use it for strings of unbounded length. @throws LimitError */
export function appendChecked(text: string, more: string): string {
	requireMemory(text.length + more.length);
	return text + more;
}

let depth = 0;

/**
 * Calls `run` one nesting level deeper. Use it to limit recursion in synchronous parsers and evaluators. @throws
 * LimitError
 */
export function nest<T>(run: () => T): T {
	if (depth >= LIMITS.nesting) throw new LimitError('nesting');
	depth++;
	try {
		return run();
	} finally {
		depth--;
	}
}
