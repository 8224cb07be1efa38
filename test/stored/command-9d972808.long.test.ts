// Tests that the CLI still reads files from commit 9d972808. browser/saved-work/promises-9d972808.test.ts tests the page.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { spawnSwarmlab, swarmlab } from '../cli/swarmlab.ts';
import { rowsLike } from './fixtures-0.3.0.ts';
import { EXPECTED, fixture, LINKS, readFixture } from './fixtures-9d972808.ts';

const out = mkdtempSync(join(tmpdir(), 'swarmlab-promises-'));
afterAll(() => rmSync(out, { recursive: true }));

it.each(Object.entries(EXPECTED.marks))('%s gets the same verdict, points and student number', async (name, marks) => {
	const csv = join(out, `${name}.csv`);
	const { code } = await swarmlab('grade', '--assignment', LINKS.class, '--csv', csv, fixture(`hand-in/${name}`));
	expect(code).toBe(0);
	expect(rowsLike(marks, readFileSync(csv, 'utf8'))).toEqual(marks);
});

it('a lesson with a figure, a tested challenge and a translation passes its test', async () => {
	const { code, stdout } = await swarmlab('lesson', 'test', '--json', '--seeds', '1', fixture('lessons/spare-copy'));
	expect(JSON.parse(stdout)).toMatchObject({ reports: Object.values(EXPECTED.lesson.reports), problems: [] });
	expect(code).toBe(0);
});

describe('drill', () => {
	const original = readFixture('drill/compose.yaml');
	const stack = join(out, 'compose.yaml');

	function drill(...flags: string[]): string {
		writeFileSync(stack, original);
		return spawnSwarmlab(['drill', ...flags, ...EXPECTED.drill.options.split(' '), 'compose.yaml'], out).stdout;
	}

	const listOf = (json: string, list: string): object[] =>
		(JSON.parse(json) as Record<string, Record<string, unknown>[]>)[list]!.map(
			({ kind, level, service, file, line, reason }) => ({ kind, level, service, file, line, reason })
		);

	it('understands the hints, and has the same findings', () => {
		const [now, then] = [drill('--json', '--no-patches'), readFixture('drill/compose.out.json')];
		for (const list of ['findings', 'accepted'])
			expect(listOf(now, list)).toEqual(expect.arrayContaining(listOf(then, list)));
		expect(now.match(/"invalid-hint"/g)).toHaveLength(1);
	});

	it('writes them as SARIF, without the accepted ones', () => {
		const resultsOf = (json: string): string[] =>
			(JSON.parse(json) as { runs: [{ results: Record<string, unknown>[] }] }).runs[0].results.map(
				({ ruleId, level, locations }) => JSON.stringify([ruleId, level, locations])
			);
		const results = resultsOf(drill('--sarif', '--no-patches'));
		expect(results).toEqual(expect.arrayContaining(resultsOf(readFixture('drill/compose.sarif'))));
		expect(results.join('\n')).not.toMatch(/ignored-key|update-drops-requests.*"startLine":7\b/);
	});

	it("gives the same file with --diff and --fix, which keeps the author's lines", () => {
		execFileSync('git', ['apply'], { cwd: out, input: drill('--diff') });
		const applied = readFileSync(stack, 'utf8');
		const fixed = listOf(drill('--fix', '--json'), 'fixed');
		expect(readFileSync(stack, 'utf8')).toBe(applied);
		expect(applied.split('\n')).toEqual(expect.arrayContaining([...original.split('\n'), ...EXPECTED.drill.adds]));
		expect(fixed).toEqual(expect.arrayContaining(listOf(readFixture('drill/fixed.out.json'), 'fixed')));
	});
});
