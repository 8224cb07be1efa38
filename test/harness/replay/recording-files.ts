import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';

/** The folder with recordings of a real six-node swarm. */
export const RECORDINGS = resolve(import.meta.dirname, '../../recordings');

const ENDING = /\.jsonl(\.gz)?$/;

/** The names of the recordings in a folder, without their extensions. They may be compressed. */
export const recordingsIn = (directory = RECORDINGS): string[] =>
	readdirSync(directory)
		.filter((name) => ENDING.test(name))
		.sort()
		.map((name) => name.replace(ENDING, ''));

/** The lines of a recording. Each is a JSON object. */
export function linesOf(name: string, directory = RECORDINGS): string[] {
	const path = join(directory, `${name}.jsonl`);
	const bytes = existsSync(path) ? readFileSync(path) : gunzipSync(readFileSync(`${path}.gz`));
	return bytes.toString().split('\n').filter(Boolean);
}
