import { runningProc, Signal } from './process.ts';

/** How far the simulation goes. docs/limits.md explains each of these. */
export const LIMITS = {
	/** Characters that one process can hold. */
	memory: 1 << 26,
	/** Characters in one file. */
	file: 1 << 26,
	/** Characters in all files of a machine or a container. */
	disk: 1 << 28,
	/** Characters in a line at the prompt. */
	line: 500_000,
	/** Steps of one command line (budget.ts). */
	steps: 2_000_000,
	/** Processes of one command line, at the same time. */
	processes: 1000,
	/** Levels of brackets and blocks, in any language. */
	nesting: 256,
	/** Steps of one search with a pattern. */
	patternSteps: 20_000_000,
	/** Parts of a pattern, with its repetitions written out. */
	patternSize: 200_000,
	/** Replicas of all services of a swarm. */
	tasks: 10_000,
	/** Published ports of one service or container. */
	ports: 2000
} as const;

/** What a line or a field takes besides its characters. */
export const ITEM_SIZE = 32;
/** The same for a word of the shell, or an element of an array. */
export const WORD_SIZE = 128;

/** 20000 → '20,000' */
const figure = (n: number): string => String(n).replace(/\B(?=(\d{3})+$)/g, ',');

const LINES = {
	memory: `a process can use ${LIMITS.memory >> 20} MB of memory here, and this one needed more`,
	line: `a line at the prompt can have ${figure(LIMITS.line)} characters here`,
	steps: `a command can take ${figure(LIMITS.steps)} steps here, and this one needed more`,
	processes: `a command can have ${figure(LIMITS.processes)} processes at once here, and this one needed more`,
	nesting: `this is nested too deeply; the limit is ${LIMITS.nesting} levels`,
	patternSteps: `this pattern takes too long; the limit is ${figure(LIMITS.patternSteps)} steps per search`,
	patternSize: `this pattern is too large; the limit is ${figure(LIMITS.patternSize)} parts, including repetitions`,
	tasks: `a swarm can have ${figure(LIMITS.tasks)} tasks here, counting the replicas of all its services`,
	ports: `a service or container can publish ${figure(LIMITS.ports)} ports here`
} as const;

/** The line that tells people about a limit. */
export const limitLine = (limit: keyof typeof LINES): string => `swarmlab: ${LINES[limit]}`;

/** For a command on a terminal, which isn't stopped. */
export const SLOWED_LINE = `swarmlab: this command has taken ${figure(LIMITS.steps)} steps, so it runs more slowly from now on`;

/** Ends the process that has reached a limit, and nothing else. */
export class LimitError extends Error {
	override name = 'LimitError';
	/** Otherwise, its input is refused. */
	readonly kills: boolean;

	constructor(limit: keyof typeof LINES) {
		super(limitLine(limit));
		this.kills = limit === 'memory' || limit === 'steps' || limit === 'processes';
	}

	get exitCode(): number {
		return this.kills ? 137 : 2;
	}
}

/**
 * The limit that an error stands for. The host's own limits count, too: they're far above ours and differ between browsers, so
 * they only catch what no check of ours has.
 */
export function limitIn(error: unknown): LimitError | undefined {
	if (error instanceof LimitError) return error;
	if (!(error instanceof Error) || !['RangeError', 'InternalError'].includes(error.name)) return undefined;
	if (/call stack|too much recursion/.test(error.message)) return new LimitError('nesting');
	const isTooLarge = /Invalid string length|allocation size overflow|out of memory|repeat count must be less/i;
	return isTooLarge.test(error.message) ? new LimitError('memory') : undefined;
}

/** Less than this is part of what any process takes. */
const NOTICEABLE = 1 << 20;

/** Call it before a process makes something of this size. In a container, it counts for --memory. @throws LimitError */
export function needMemory(characters: number): void {
	if (characters < NOTICEABLE) return;
	const proc = runningProc();
	proc?.scope.supervisor?.needs(proc, characters);
	if (characters <= LIMITS.memory) return;
	throw proc?.scope.supervisor?.outgrows(proc) ? new Signal('SIGKILL') : new LimitError('memory');
}

/** `text + more`, for text that can grow without end. @throws LimitError */
export function grown(text: string, more: string): string {
	needMemory(text.length + more.length);
	return text + more;
}

let depth = 0;

/** One more level of a parser or evaluator that calls itself and never waits. @throws LimitError */
export function nest<T>(run: () => T): T {
	if (depth >= LIMITS.nesting) throw new LimitError('nesting');
	depth++;
	try {
		return run();
	} finally {
		depth--;
	}
}
