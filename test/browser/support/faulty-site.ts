import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';
import { DIST } from './site.ts';

/** Lines for a terminal that run into the bugs of the faulty site. On the real one, they print a word. */
export const BUGS = {
	hangs: 'x=hangs; echo ${x@U}',
	throws: 'x=throws; echo ${x@U}',
	/** The browser reports an error of the worker, which never answers again. */
	dies: 'x=dies; echo ${x@U}'
};

/** Bash's `${x@U}` comes here. */
const PLANTED = `{
	const { toUpperCase } = String.prototype;
	String.prototype.toUpperCase = function () {
		if (this === 'hangs') for (;;);
		if (this === 'throws') throw new Error('planted');
		if (this === 'dies') for (reportError(new Error('planted')); ; );
		return toUpperCase.call(this);
	};
}`;

/** To be called at the top of a test file. @returns makes a copy of the built site whose worker has bugs, and returns its folder */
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
