// Tests that the CLI still reads files from 1.0.0. browser/saved-work/promises-1.0.0.test.ts tests the page.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import type { PostReport } from '../../src/cli/post/report.ts';
import { swarmlab } from '../cli/swarmlab.ts';
import { rowsLike } from './fixtures-0.3.0.ts';
import { EXPECTED, fixture, LINKS, readFixture } from './fixtures-1.0.0.ts';

const out = mkdtempSync(join(tmpdir(), 'swarmlab-promises-'));
afterAll(() => rmSync(out, { recursive: true }));

it("a project's progress file gets the same verdict, points and student number", async () => {
	const csv = join(out, 'marks.csv');
	const { code } = await swarmlab(
		'grade',
		'--assignment',
		LINKS.assignment,
		'--csv',
		csv,
		fixture('hand-in/project.json')
	);
	expect(code).toBe(0);
	expect(rowsLike(EXPECTED.marks, readFileSync(csv, 'utf8'))).toEqual(EXPECTED.marks);
});

it('post check --json has the same actions, lines, nodes and services', async () => {
	const { code, stdout } = await swarmlab('post', 'check', '--json', fixture('post/post.html'));
	const [report] = (JSON.parse(stdout) as { posts: [PostReport] }).posts;
	const actions = report.blocks
		.flatMap((block) => block.actions)
		.map((one) =>
			[one.line, one.type === 'file' ? one.name : one.isSetup ? 'setup' : one.type, one.machine, one.status].join(' ')
		);
	expect(actions).toEqual(EXPECTED.post.actions);
	expect(report).toMatchObject(EXPECTED.post.report);
	expect(code).toBe(0);
});

it.each(Object.entries(EXPECTED.post.exits))('post check %s exits with %i', async (name, code) => {
	expect(await swarmlab('post', 'check', fixture(`post/${name}`))).toMatchObject({ code });
});

it('post check also accepts a marked failure from standard input', () => {
	const input = readFixture('post/marked.md');
	expect(
		spawnSync(process.execPath, ['src/cli/swarmlab.mjs', 'post', 'check', '-'], { input, encoding: 'utf8' })
	).toMatchObject({
		status: 0,
		stdout: expect.stringContaining('nosuchservice') as string
	});
});

it("--version prints the package's version", async () => {
	const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string };
	expect(await swarmlab('--version')).toMatchObject({ code: 0, stdout: EXPECTED.version.replace('VERSION', version) });
});
