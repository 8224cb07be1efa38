import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { swarmlab } from '../swarmlab.ts';

const root = mkdtempSync(join(tmpdir(), 'swarmlab-explain-'));
afterAll(() => rmSync(root, { recursive: true }));

const HEAD = '---\nformat: 1\ntitle: A\nsummary: B\nminutes: 10\ncluster: { managers: 1, workers: 1 }\n---\n\n';
const CREATE = 'mgr1$ docker service create --name web nginx';

function saved(name: string, text: string): string {
	const path = join(root, name);
	mkdirSync(dirname(path), { recursive: true });
	writeFileSync(path, text.replaceAll('~', '`'));
	return path;
}

const lesson = (commands: string, that: string): string =>
	`${HEAD}## A {#a}\n\n~~~console\n${commands}\n~~~\n\n~~~check\ngoal: A\nthat: ${JSON.stringify(that)}\n~~~\n`;

describe('lesson lint', () => {
	it('reports each mistake once, in the order of the lines', async () => {
		const rows = [
			['---', '`summary` is missing'],
			['format: 1'],
			['title: A'],
			['source: C'],
			['tags: [a]', 'unknown key `tags`'],
			['era: 7', "can't simulate Docker"],
			['---'],
			['## No ID', 'has no ID'],
			['[a](term:nothing)', 'no term'],
			['~~~console'],
			['box$ ls', 'no machine `box`'],
			['mgr1$ echo {{wroker-token}}', 'wroker-token'],
			['~~~'],
			['## B {#b show="lgo"}', "can't show `lgo`"],
			['~~~consol', 'Did you mean `console`'],
			['~~~'],
			['~~~check'],
			['gaol: A', 'Did you mean `goal`'],
			['that: services.web.runing == 1', 'runing'],
			['within: soon', 'soon'],
			['~~~'],
			['## C {#c}', '151 words'],
			['word '.repeat(151)]
		];
		const { code, stderr } = await swarmlab(
			'lesson',
			'lint',
			saved('many/en.md', rows.map(([text]) => text).join('\n'))
		);
		expect(code).toBe(1);
		expect(stderr.trim().split('\n')).toEqual(
			rows.flatMap(([, says], i) => (says ? [expect.stringMatching(`many/en.md:${i + 1}: .*${says}`)] : []))
		);
	});

	it('continues with the remaining files, also with --json', async () => {
		saved('all/a/en.md', 'Only text.');
		saved('all/b/en.md', lesson('mgr9$ ls', 'true').replace('managers: 1', 'managers: 9'));
		saved('all/c/en.md', `${HEAD}## A {#a}\n[lost](#b)`);
		const { stdout } = await swarmlab('lesson', 'lint', '--json', join(root, 'all'));
		expect(JSON.parse(stdout)).toMatchObject({
			problems: [/a\/en.md:1: /, /b\/en.md:6: /, /c\/en.md:9: /].map((one) => expect.stringMatching(one))
		});
	});

	it('says what to do with a post', async () => {
		const { code, stdout, stderr } = await swarmlab('lesson', 'lint', 'test/support/data/posts/own-swarm.md');
		expect(code).toBe(1);
		expect(stderr).toContain('own-swarm.md:1: ');
		expect(stdout).toContain('swarmlab lesson from test/support/data/posts/own-swarm.md');
	});

	it.each(['one/en.md', 'two/zh-CN.md', 'my draft.md'])('takes %s alone, with the usual fences', async (name) => {
		const samples = ['', 'sh', 'shell', 'yml', 'Dockerfile', 'ini'].map((fence) => `~~~${fence}\na\n~~~\n`).join('');
		const text = lesson(CREATE, 'has(services.web)').replace('console', 'shell-session') + samples;
		expect(await swarmlab('lesson', 'lint', saved(name, text))).toEqual({
			code: 0,
			stdout: 'Checked 1 lesson in 1 file: 0 problems found.\n',
			stderr: ''
		});
	});
});

describe('lesson test', () => {
	it('says in one line that a lesson passes, and prints the tables with --verbose', async () => {
		const file = saved('passes/en.md', lesson(CREATE, 'has(services.web)'));
		const last = 'Checked 1 lesson in 1 file: 0 problems found.\n';
		expect(await swarmlab('lesson', 'test', '--seeds', '1', file)).toEqual({ code: 0, stdout: last, stderr: '' });
		const { stdout } = await swarmlab('lesson', 'test', '--seeds', '1', '--verbose', file);
		expect(stdout).toMatch(/^lesson +steps[^]*\nCI-14 [^]*0 problems found/);
	});

	it('explains an unmet goal once, as the manual shows it', async () => {
		const text = lesson(`${CREATE}\nmgr1$ docker service scale wbe=3`, 'swarm.quorum && services.web.running == 3');
		const { code, stdout } = await swarmlab('lesson', 'test', saved('lessons/scale/en.md', text));
		expect(code).toBe(1);
		expect(stdout).toContain(
			/^lessons\/scale\/[^]*?(?=^```)/m.exec(readFileSync('docs/lessons/testing.md', 'utf8'))![0]
		);
		expect(stdout).toContain('1 problem found');
	});

	it.each([
		['services.wbe.running == 1', "`services.wbe` doesn't exist.\n    `services` has web."],
		["swarm.quorum && ('a' in secrets || swarm.autolock)", '`secrets` is [].\n  `swarm.autolock` is false.'],
		["nodes.all(n, nodes[n].role == 'manager')", 'It isn\'t true for:\n      "wrk1"'],
		["programs.exists(p, p.name == 'ls')", '{"name":"docker service create"}'],
		['(size(nodes) + 1) * 2 == 5', '`(size(nodes) + 1) * 2` is 6.'],
		["!('mgr1' in nodes)", "`!('mgr1' in nodes)` is false."],
		['services.web.running == 1', "A task of `web` isn't running: no suitable node"]
	])('explains %s', async (that, says) => {
		const text = lesson(CREATE.replace('create', 'create -d --constraint node.labels.a==b'), that);
		expect((await swarmlab('lesson', 'test', saved('part/en.md', text))).stdout).toContain(says);
	});
});
