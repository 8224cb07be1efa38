// Checks that every test file belongs to a suite, and that a test that didn't run never counts as passed.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { load } from 'js-yaml';
import { expect, test } from 'vitest';
import { SAMPLES } from '../tiers.ts';
import { BROWSER_CONFIG, LAB_CHECKS, SUITES } from './suites.ts';

const { jobs } = load(readFileSync('.github/workflows/test.yml', 'utf8')) as {
	jobs: { ci: { strategy: { matrix: { part: string[] } } } };
};
const CI_PARTS = /parts=\((checks .*)\)/.exec(readFileSync('.ci/run', 'utf8'))![1]!.split(' ');

function listed(config: string): { file: string; projectName: string }[] {
	const words = ['node_modules/vitest/vitest.mjs', 'list', '--filesOnly', `--config=${config}`, '--json'];
	const json = execFileSync(process.execPath, words, { encoding: 'utf8' });
	return JSON.parse(json) as ReturnType<typeof listed>;
}

test('`.ci/run` runs every suite but the lab, and so every test file exactly once', () => {
	expect(CI_PARTS).toEqual(['checks', ...Object.keys(SUITES).filter((name) => name !== 'lab')]);
	const projects = Object.values(SUITES).flatMap(({ vitest }) => vitest?.projects ?? []);
	const run = ['vitest.config.ts', BROWSER_CONFIG]
		.flatMap(listed)
		.filter(({ projectName }) => projects.includes(projectName));
	const files = ['src', 'test']
		.flatMap((folder) => readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) => join(folder, file)))
		.filter((file) => file.endsWith('.test.ts') && !file.startsWith(join('test', 'output')));
	console.log(`${files.length} test files in ${projects.length} projects`);
	expect(run.map(({ file }) => relative('.', file)).sort()).toEqual(files.sort());
});

test.each(CI_PARTS)('GitHub runs all of %s', (name) => {
	const own = jobs.ci.strategy.matrix.part.filter((line) => line.split(' ').includes(name));
	expect(own.length).toBeGreaterThan(0);
	expect(own.map((line) => /--shard=(\S+)/.exec(line)?.[1] ?? '1/1')).toEqual(
		own.map((_, i) => `${i + 1}/${own.length}`)
	);
});

test('the suite `lab` runs each script for the lab', () => {
	const forLab = readdirSync('test/real/lab/checks', { recursive: true, encoding: 'utf8' })
		.map((name) => `test/real/lab/checks/${name}`)
		.filter((file) => file.endsWith('.ts') && readFileSync(file, 'utf8').includes(`npm run lab -- ${file}`));
	expect(forLab.sort()).toEqual(
		LAB_CHECKS.flat()
			.filter((word) => word.endsWith('.ts'))
			.sort()
	);
});

test('the samples name lessons and scripts that exist', () => {
	const names = Object.values(SAMPLES).flat();
	expect(
		names.filter((name) => !existsSync(`lessons/${name}`) && !existsSync(`test/real/conformance/scripts/${name}`))
	).toEqual([]);
});

test.each([
	['long', 1, /0 of 1 suites passed[^]*\nNot run: .*\n {2}That needs the docker client 28\.2/],
	['lab', 1, /0 of 1 suites passed/],
	['nosuch', 2, /no suite called nosuch/]
])("without any programs, %s doesn't pass", (name, code, message) => {
	const { status, stdout, stderr } = spawnSync(process.execPath, ['--import=tsx', 'test/support/run/main.ts', name], {
		encoding: 'utf8',
		env: { ...process.env, PATH: '/nonexistent', SWARMLAB_DIST: 'dist' }
	});
	expect(stdout + stderr).toMatch(message);
	expect(status).toBe(code);
});

test.each([
	['', 0],
	['true', 1]
])('without bash and git, `npm test` runs the other tests and lists the rest: CI=%j exits with %i', (CI, code) => {
	const { status, stdout } = spawnSync(process.execPath, ['--import=tsx', 'test/support/run/quick.ts', 'cli/release'], {
		encoding: 'utf8',
		env: {
			...process.env,
			CI,
			PATH: '/nonexistent',
			SWARMLAB_DIST: 'dist',
			NO_COLOR: '1',
			// This folder can't be created, so Playwright finds no browser of its own and can't download one.
			PLAYWRIGHT_BROWSERS_PATH: resolve('package.json/browsers')
		}
	});
	expect(stdout).toContain('2 passed | 3 skipped');
	expect(stdout).toMatch(/Not run: the tests that run git[^]*Not run: .*shell scripts\.\n.*brew install bash/);
	expect(status).toBe(code);
});
