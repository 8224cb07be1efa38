import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, it } from 'vitest';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-global-'));
afterAll(() => rmSync(folder, { recursive: true }));

const PREPARE = 'src/build/package/prepare.mjs';

// This test uses a stub package with a trivial build. installed.ts tests the real build, which takes minutes.
it('a package with our prepare script can be installed globally from git', () => {
	const cwd = join(folder, 'repository');
	const run = (program: string, ...words: string[]): string => execFileSync(program, words, { cwd, encoding: 'utf8' });
	const { name, version, type, scripts, devDependencies } = JSON.parse(readFileSync('package.json', 'utf8'));
	const files = {
		'package.json': JSON.stringify({
			name,
			version,
			type,
			scripts,
			bin: 'command.js',
			devDependencies: { tsx: devDependencies.tsx }
		}),
		'command.js': "#!/usr/bin/env node\nimport './built.js';",
		[PREPARE]: readFileSync(PREPARE, 'utf8'),
		'src/build/package/build.ts':
			"(await import('node:fs')).writeFileSync('built.js', 'console.log(`built`)' as string);"
	};
	mkdirSync(join(cwd, dirname(PREPARE)), { recursive: true });
	for (const [path, text] of Object.entries(files)) writeFileSync(join(cwd, path), text);
	run('npm', 'install', '--package-lock-only', '--ignore-scripts', '--no-audit');
	run('git', 'init', '-q');
	run('git', 'add', '.');
	run('git', '-c', 'user.name=Test', '-c', 'user.email=test@example.org', 'commit', '-qm', 'Add a package');
	run('npm', 'install', '--global', '--prefix', folder, '--allow-git=root', '--loglevel=error', `git+file://${cwd}`);
	expect(run(join(folder, 'bin/swarmlab'))).toBe('built\n');
});
