import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { Learner } from '../core/cleaning/learner.ts';
import { swarmlab } from './swarmlab.ts';

const folder = mkdtempSync(join(tmpdir(), 'swl-export-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test('scripts for real machines are valid bash', async () => {
	for (const id of ['deep-dive-managers', 'deep-dive-logs', 'access-mesh']) {
		const script = join(folder, `${id}.sh`);
		expect((await swarmlab('export', '--out', script, `lessons/${id}`)).code).toBe(0);
		const errors = await new Promise((resolve) => {
			const child = spawn('bash', ['-n', script], { stdio: ['ignore', 'ignore', 'pipe'] });
			let text = '';
			child.stderr.on('data', (bytes: Buffer) => (text += bytes.toString()));
			child.on('close', () => resolve(text));
		});
		expect(errors, id).toBe('');
		expect(readFileSync(script, 'utf8'), id).not.toMatch(/\{\{ *(?:worker|manager|unlock|task|container)/);
	}
});

test('recordings become transcripts and casts', async () => {
	const source = join(folder, 'story.txt');
	writeFileSync(source, '# cluster 1m1w\nmgr1$ docker service create --name web nginx\nmgr1$ docker service ls\n');
	const { stdout: markdown } = await swarmlab('export', '--as', 'md', source);
	expect(markdown).toMatch(/^# story\n/);
	expect(markdown).toMatch(
		/```console\nmgr1\$ docker service create --name web nginx\n\w{25}\noverall progress: 1 out of 1 tasks\n/
	);
	expect(markdown.match(/overall progress/g)).toHaveLength(1);
	const { stdout: cast } = await swarmlab('export', '--as', 'cast', source);
	const [head, ...events] = cast
		.trim()
		.split('\n')
		.map((line) => JSON.parse(line));
	expect(head).toMatchObject({ version: 2, title: 'story' });
	expect(
		events.every(([time, type, text]) => typeof time === 'number' && type === 'o' && typeof text === 'string')
	).toBe(true);
	expect(events.map(([time]) => time)).toEqual(events.map(([time]) => time).sort((a, b) => a - b));
	expect(events.map(([, , text]) => text).join('')).toMatch(/1\/1/);
});

test("input that can't be exported gives a one-line error", async () => {
	expect(await swarmlab('export')).toMatchObject({ code: 2, stdout: '' });
	expect(await swarmlab('export', '--as', 'pdf', 'lessons/first-swarm')).toMatchObject({ code: 2 });
	expect((await swarmlab('export', 'lessons')).stderr).toMatch(/isn't the folder of one lesson/);
	expect((await swarmlab('export', 'lessons/classic-swarm')).stderr).toMatch(/standalone Swarm/);
	expect((await swarmlab('export', 'nowhere')).stderr).toMatch(/nowhere/);
});

test('a file of 1 GB is refused before it is read', async () => {
	const source = join(folder, 'huge.json');
	writeFileSync(source, '{');
	truncateSync(source, 1e9);
	expect(await swarmlab('export', source)).toEqual({
		code: 1,
		stdout: '',
		stderr: expect.stringMatching(/^.*huge\.json is larger than 50 MB, which is Swarmlab's limit.*\n$/)
	});
});

test("a saved recording's passwords are replaced in exports and drafts, unless they're to be kept", async () => {
	const file = join(folder, 'recording.json');
	const learner = new Learner().enter('read -s PW').enter('Hunter22');
	writeFileSync(file, JSON.stringify(learner.recording()));
	for (const command of [['export'], ['lesson', 'record']]) {
		const { stdout, stderr } = await swarmlab(...command, file);
		expect(stdout).toContain('read -s PW');
		expect(stdout).not.toContain('Hunter22');
		expect(stderr).toContain('--keep-all');
	}
	expect((await swarmlab('export', '--keep-all', file)).stdout).toContain('Hunter22');
	writeFileSync(file, JSON.stringify(learner.enter('[[ $PW == H* ]]').recording()));
	expect(await swarmlab('export', file)).toMatchObject({
		code: 1,
		stdout: '',
		stderr: expect.stringContaining('turns out differently')
	});
});
