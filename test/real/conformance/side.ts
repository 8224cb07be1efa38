import type { World } from '../../../src/core/world/world.ts';

export interface Outcome {
	code: number;
	/** On a terminal this includes stderr. */
	stdout: string;
	stderr: string;
}

/** A command line, with the keys to press while it runs. */
export interface Line {
	machine: string;
	command: string;
	tty: boolean;
	/** Press ^C after this many virtual milliseconds. */
	interruptMs?: number;
	keys: readonly { ms: number; text: string }[];
}

/** One side of the comparison: a docker client (real or simulated) and the world that it talks to. */
export interface Side {
	readonly world: World;
	run(line: Line): Promise<Outcome>;
	close(): void;
}

export const TERMINAL = { columns: 100, rows: 24 };

/** How long a command may run, in virtual time. */
export const LIMIT_MS = 600_000;

export const STILL_RUNNING: Outcome = { code: -1, stdout: '', stderr: 'still running after ten virtual minutes' };

/** Lists the key presses and ^C to send to a running command, sorted by time. */
export function schedule(line: Line, start: number): { at: number; keys?: string }[] {
	const acts: { at: number; keys?: string }[] = line.keys.map(({ ms, text }) => ({ at: start + ms, keys: text }));
	if (line.interruptMs !== undefined) acts.push({ at: start + line.interruptMs });
	return acts.sort((a, b) => a.at - b.at);
}
