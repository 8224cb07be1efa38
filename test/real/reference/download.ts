import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { filesIn } from '../../../src/site/file-list.ts';
import type { Source } from './sources.ts';

const sha256 = (data: string | Buffer): string => createHash('sha256').update(data).digest('hex');

/** Hashes the list that `sha256sum` would print for a folder's files, sorted by name. */
export function checksumOf(folder: string): string {
	const lines = filesIn(folder).map((name) => `${sha256(readFileSync(join(folder, name)))}  ${name}\n`);
	return sha256(lines.join(''));
}

/**
 * Downloads a data set into `folder`, unless an intact copy is already there.
 * @throws if git fails or the checksum differs; `folder` is then unchanged
 */
export function download(source: Source, folder: string): void {
	if (existsSync(folder) && checksumOf(folder) === source.sha256) return;
	mkdirSync(dirname(folder), { recursive: true });
	const checkout = mkdtempSync(`${folder}-checkout-`);
	try {
		checkOut(source, checkout);
		const copy = join(checkout, '.copy');
		mkdirSync(copy);
		for (const [from, to] of Object.entries(source.paths)) renameSync(join(checkout, from), join(copy, to));
		const checksum = checksumOf(copy);
		if (checksum !== source.sha256) throw new Error(`The checksum is ${checksum}, but it should be ${source.sha256}.`);
		rmSync(folder, { recursive: true, force: true });
		renameSync(copy, folder);
	} finally {
		rmSync(checkout, { recursive: true, force: true });
	}
}

/** Uses a partial, sparse checkout, so that git only transfers the files that we need. */
function checkOut({ repository, commit, paths }: Source, cwd: string): void {
	const git = (...args: string[]): Buffer =>
		execFileSync('git', ['-c', 'core.autocrlf=false', '-c', 'core.eol=lf', ...args], { cwd, stdio: 'pipe' });
	git('init');
	git('remote', 'add', 'origin', repository);
	git('sparse-checkout', 'set', '--no-cone', ...Object.keys(paths).map((path) => `/${path}`));
	git('fetch', '--depth=1', '--filter=blob:none', 'origin', commit);
	git('checkout', '--detach', commit);
}
