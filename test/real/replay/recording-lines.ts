import type { EraId } from '../../../src/core/era/era.ts';
import { linesOf } from './recording-files.ts';

/** One line of a recording of a real swarm: a command, or something the recorder did. */
export interface Line {
	seq: number;
	/** Seconds since this part of the scenario began. */
	t: number;
	node: string;
	client: string;
	tty?: boolean;
	/** The command line. Undefined if this entry is an event, such as a power cut. */
	cmd?: string;
	stdin?: string;
	/** Keyboard input for the command, as pairs of a time in milliseconds and the keys pressed. */
	typed?: [number, string][];
	stdout: string;
	stderr: string;
	exit: number | string;
	durationMs: number;
	what?: string;
	/** Content of a file that the recorder wrote. */
	content?: string;
	/** How long the command ran before the recording script stopped it, if it didn't exit by itself. */
	stoppedByRecorderAfterMs?: number;
}

/** The Docker version of each recorded client. */
export const CLIENTS: Readonly<Record<string, EraId>> = { '28.2.2': '28.2', '20.10.24': '20.10' };

/** Reads the commands and events numbered `from` to `to` from a recording, sorted by time. */
export function readLines(directory: string, file: string, from: number, to: number): Line[] {
	return linesOf(file, directory)
		.filter((text) => text.includes('"cmd"') || text.includes('"event"'))
		.map((text) => JSON.parse(text) as Line & { kind?: string; sampled?: boolean })
		.filter(
			({ seq, sampled, cmd, kind }) => seq >= from && seq <= to && !sampled && (cmd !== undefined || kind === 'event')
		)
		.sort((a, b) => a.t - b.t || a.seq - b.seq);
}

/** Returns true if a recording includes task state changes. */
export function hasCases(directory: string, file: string): boolean {
	return linesOf(file, directory).some((text) => text.includes('"what":"case: '));
}

/** A measurement, with its values by name. */
export type Sample = Readonly<Record<string, unknown>> & { readonly seq: number };

/** Reads a file that only contains measurements. */
export function readSamples(directory: string, file: string): Sample[] {
	return linesOf(file, directory)
		.filter((text) => text.includes('"sample"'))
		.map((text) => JSON.parse(text) as Sample);
}
