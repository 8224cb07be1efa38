import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';

/** The folder with recordings of a real six-node swarm. */
export const RECORDINGS = resolve(import.meta.dirname, '../recordings');

const ENDING = /\.jsonl(\.gz)?$/;

/** Lists the recordings in a folder, without their .jsonl or .jsonl.gz extension. */
export const recordingsIn = (directory = RECORDINGS): string[] =>
	readdirSync(directory)
		.filter((name) => ENDING.test(name))
		.sort()
		.map((name) => name.replace(ENDING, ''));

/** Reads a recording, decompressing it if necessary. Each line is a JSON object. */
export function linesOf(name: string, directory = RECORDINGS): string[] {
	const path = join(directory, `${name}.jsonl`);
	const bytes = existsSync(path) ? readFileSync(path) : gunzipSync(readFileSync(`${path}.gz`));
	return bytes.toString().split('\n').filter(Boolean);
}
