// Installs the latest commit as a git dependency, which npm builds in a clone of its own. installed.ts tries the package's features.
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';

test('the package can be installed from its repository', () => {
	const folder = temporaryFolder();
	const env = { ...process.env, SWARMLAB_DIST: resolve('dist') };
	const run = (program: string, args: readonly string[], input = ''): string =>
		execFileSync(program, args, { cwd: folder, env, input, encoding: 'utf8' });
	writeFileSync(join(folder, 'package.json'), '{ "private": true }\n');
	run('npm', ['install', '--no-audit', '--no-fund', '--prefer-offline', `git+${pathToFileURL('.').href}`]);
	expect(readdirSync(join(folder, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual(['swarmlab']);
	expect(run('node_modules/.bin/swarmlab', ['exec'], 'mgr1$ docker node ls\n')).toContain('Leader');
	run('node_modules/.bin/swarmlab', ['site', '--posts', '--out', 'site']);
	expect(existsSync(join(folder, 'site/embed.js'))).toBe(true);
});
