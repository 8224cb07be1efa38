import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect } from 'vitest';

const SHARED = resolve(import.meta.dirname, '../../shared');

/** A path in the reference material next to the project, which has other projects' test data. */
export function sharedPath(...parts: string[]): string {
	const file = expect.getState().testPath ?? '';
	if (!file.endsWith('.shared.test.ts'))
		throw new Error(`${file} reads ../shared, which most clones don't have. Let its name end in .shared.test.ts.`);
	if (!existsSync(SHARED)) throw new Error('This test needs the folder ../shared next to the project.');
	return resolve(SHARED, ...parts);
}
