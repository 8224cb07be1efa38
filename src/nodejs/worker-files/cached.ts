import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { version } from 'vite';

/** The code that splits the worker, apart from what is in the worker itself. */
const TOOLS = [
	import.meta.dirname,
	join(import.meta.dirname, '..'),
	join(import.meta.dirname, '../../app/worker/files')
];

/**
 * Splitting the worker takes longer than the rest of a build, and most changes don't concern it.
 * @param inputs all that the result depends on, besides the code that makes it
 */
export async function cached<Result>(file: string, inputs: unknown, make: () => Promise<Result>): Promise<Result> {
	const hash = createHash('sha256').update(JSON.stringify([version, inputs]));
	for (const folder of TOOLS)
		for (const name of readdirSync(folder)) if (name.endsWith('.ts')) hash.update(readFileSync(join(folder, name)));
	const key = hash.digest('hex');
	const known = existsSync(file) ? readFileSync(file, 'utf8') : '';
	// The key comes last, so a file that has it is complete.
	if (known.endsWith(key)) return JSON.parse(known.slice(0, -key.length)) as Result;
	const result = await make();
	mkdirSync(dirname(file), { recursive: true });
	writeFileSync(file, JSON.stringify(result) + key);
	return result;
}
