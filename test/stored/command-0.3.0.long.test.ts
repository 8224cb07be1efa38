// Tests that the CLI still reads files from 0.3.0. browser/saved-work/promises-0.3.0.test.ts tests the page.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { replay } from '../../src/cli/create-world.ts';
import { swarmlab } from '../cli/swarmlab.ts';
import { CHAT, EXPECTED, fixture, LINKS, readFixture, rowsLike, summaryOf } from './fixtures-0.3.0.ts';
import { asAnUpdate, rewriteFirstLesson } from './rewritten-lesson.ts';

const out = mkdtempSync(join(tmpdir(), 'swarmlab-promises-'));
afterAll(() => rmSync(out, { recursive: true }));

function saved(name: string, text: string): string {
	writeFileSync(join(out, name), text);
	return join(out, name);
}

describe('a recording', () => {
	async function printed(name: string, command: string): Promise<unknown> {
		const script = saved('script.txt', `mgr1$ ${command}\n`);
		const { code, stdout } = await swarmlab('exec', '--from', fixture(`recordings/${name}.json`), '--json', script);
		expect(code).toBe(0);
		return (JSON.parse(stdout) as { stdout: string }).stdout;
	}

	it.each(['branches', 'files'] as const)('with %s has the same cluster, also in exec --from', async (name) => {
		const { nodes, services } = EXPECTED.worlds[name];
		const world = replay(JSON.parse(readFixture(`recordings/${name}.json`)));
		expect(summaryOf(world.snapshot())).toEqual({ nodes, services });
		const lines = Object.entries(services).map(([one, text]) => `${one} ${text.replace(/ :.*/, '')}\n`);
		expect(await printed(name, 'docker service ls --format "{{.Name}} {{.Image}} {{.Replicas}}"')).toBe(lines.join(''));
	});

	it('has the file that was saved', async () => {
		const { file, text } = EXPECTED.worlds.files;
		expect(await printed('files', `cat ${file}`)).toBe(text);
	});
});

describe('grade', () => {
	const assignment = ['--assignment', `https://example.org/lab/${LINKS.class}`];

	async function written(flag: string, ...argv: string[]): Promise<string> {
		const file = saved('written', '');
		expect(await swarmlab('grade', flag, file, ...argv)).toMatchObject({ code: 0 });
		return readFileSync(file, 'utf8');
	}

	it('gives the same verdicts and points', async () => {
		const csv = await written('--csv', ...assignment, fixture('hand-in'));
		expect(rowsLike(EXPECTED.marks, csv.replaceAll(fixture('hand-in/'), ''))).toEqual(EXPECTED.marks);
	});

	it("gives the same points after a lesson has been rewritten, but not for a teacher's own lesson with its ID", async () => {
		const lessons = join(out, 'lessons');
		rewriteFirstLesson(lessons);
		const marks = async (path: string): Promise<object> => {
			const csv = await written('--csv', '--lessons', lessons, ...assignment, fixture(path));
			return rowsLike(EXPECTED.marks, csv.replaceAll(fixture('hand-in/'), ''));
		};
		const updated = await asAnUpdate(lessons, () => marks('hand-in'));
		expect(updated).toEqual(EXPECTED.marks);
		expect(await marks('hand-in/complete.json')).toMatchObject({ 'Ana Lima': { points: 10 } });
	});

	it('gives Gradescope the same scores', async () => {
		const results = await written('--gradescope', ...assignment, fixture('hand-in/complete.json'));
		expect(JSON.parse(results)).toMatchObject(EXPECTED.gradescope);
	});

	it('reads progress codes within a chat', async () => {
		expect(rowsLike(EXPECTED.codes, await written('--csv', saved('chat.txt', CHAT)))).toEqual(EXPECTED.codes);
	});
});

it.each(Object.entries(EXPECTED.drill.exit))('drill --json has the findings of %s.yaml', async (name, exit) => {
	const findingsIn = (text: string): object[] =>
		(JSON.parse(text) as { findings: Record<string, unknown>[] }).findings.map(({ kind, level, service, line }) => ({
			kind,
			level,
			service,
			line
		}));
	const options = EXPECTED.drill.options.split(' ');
	const { code, stdout } = await swarmlab('drill', '--json', ...options, fixture(`drill/${name}.yaml`));
	expect(findingsIn(stdout)).toEqual(expect.arrayContaining(findingsIn(readFixture(`drill/${name}.out.json`))));
	expect(code).toBe(exit);
});

it.each(Object.entries(EXPECTED.lessons))('%s, of format 1, passes its test', async (id, report) => {
	const { code, stdout } = await swarmlab('lesson', 'test', '--json', '--seeds', '1', fixture(`lessons/${id}`));
	expect(JSON.parse(stdout)).toMatchObject({ reports: [report], problems: [] });
	expect(code).toBe(0);
});
