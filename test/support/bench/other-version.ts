import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { UsageError } from '../../../src/cli/usage-error.ts';

/**
 * Returns the folder with another version's built site. A commit is built once, in `test/output/versions`.
 * @param name a commit of this repository, or a folder with a built site
 */
export function otherVersion(name: string): string {
	if (existsSync(join(name, 'index.html'))) return resolve(name);
	let commit: string;
	try {
		commit = execFileSync('git', ['rev-parse', '--verify', '--quiet', `${name}^{commit}`], { encoding: 'utf8' }).trim();
	} catch {
		throw new UsageError(`${name} is neither a commit nor a folder with a built site`);
	}
	const folder = resolve('test/output/versions', commit);
	const dist = join(folder, 'dist');
	if (existsSync(join(dist, 'files.json'))) return dist;
	process.stderr.write(`Building ${name}, which can take a few minutes.\n`);
	rmSync(folder, { recursive: true, force: true });
	mkdirSync(folder, { recursive: true });
	execFileSync('tar', ['-x', '-C', folder], {
		input: execFileSync('git', ['archive', commit], { maxBuffer: Infinity })
	});
	for (const command of [['ci'], ['run', 'build']])
		execFileSync('npm', command, { cwd: folder, stdio: ['ignore', 'ignore', 'inherit'] });
	return dist;
}
