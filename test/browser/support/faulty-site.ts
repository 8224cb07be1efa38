import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';
import { DIST } from './site.ts';

/** Commands that trigger the faulty site's planted bugs. On the real site, they print a word. */
export const BUGS = {
	hangs: 'x=hangs; echo ${x@U}',
	throws: 'x=throws; echo ${x@U}',
	/** The worker fires an error event, and never responds again. */
	dies: 'x=dies; echo ${x@U}'
};

/** Code that's prepended to the worker. The shell's `${x@U}` calls `toUpperCase`, which triggers the bugs. */
const PLANTED = `{
	const { toUpperCase } = String.prototype;
	String.prototype.toUpperCase = function () {
		if (this === 'hangs') for (;;);
		if (this === 'throws') throw new Error('planted');
		if (this === 'dies') for (reportError(new Error('planted')); ; );
		return toUpperCase.call(this);
	};
}`;

/** Call this at the top of a test file. The returned function copies the built site, plants the bugs, and returns the folder. */
export function faultySite(): () => string {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-faulty-'));
	afterAll(() => rmSync(folder, { recursive: true }));
	return () => {
		cpSync(DIST, folder, { recursive: true });
		const name = readdirSync(join(folder, 'assets')).find((file) => /^worker-.*\.js$/.test(file));
		const worker = join(folder, 'assets', name!);
		writeFileSync(worker, PLANTED + readFileSync(worker, 'utf8'));
		return folder;
	};
}
