import { resolve } from 'node:path';
import { expect } from 'vitest';
import { hasShared, SHARED } from './paths.ts';

/** Returns a path in ../shared. Only `*.shared.test.ts` files may call this, because plain clones leave those out. */
export function sharedPath(...parts: string[]): string {
	const file = expect.getState().testPath ?? '';
	if (!file.endsWith('.shared.test.ts'))
		throw new Error(`${file} reads ../shared, which most clones don't have. Rename it to end in .shared.test.ts.`);
	if (!hasShared()) throw new Error('This test needs the folder ../shared next to the project.');
	return resolve(SHARED, ...parts);
}
