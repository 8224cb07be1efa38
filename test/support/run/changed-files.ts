import { spawnSync } from 'node:child_process';

/** Returns the paths that git prints. Exits with 2 if git fails, for example because a commit is unknown. */
export function gitPaths(command: string, ...args: string[]): string[] {
	const { status, stdout, stderr, error } = spawnSync('git', [command, '-z', ...args], { encoding: 'utf8' });
	if (status === 0) return stdout.split('\0').filter(Boolean);
	console.error(error?.message ?? stderr.trim());
	return process.exit(2);
}

/** Lists the files that differ from a commit, including new and deleted ones. */
export const changedFiles = (commit: string): string[] => [
	...gitPaths('diff', '--name-only', '--no-renames', commit, '--'),
	...gitPaths('ls-files', '--others', '--exclude-standard')
];
