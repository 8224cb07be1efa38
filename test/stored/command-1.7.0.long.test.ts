// Tests that the CLI still reads posts, recordings and lessons from 1.7.0.
import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { readLessons } from '../../src/site/read-lessons.ts';
import { swarmlab } from '../cli/swarmlab.ts';
import { EXPECTED, fixture } from './fixtures-1.7.0.ts';

it.each([[[]], [['--series']]])('post check %j plays a series on one cluster', async (flags) => {
	const [first, second] = [fixture('series/part-1.html'), fixture('series/part-2.html')];
	const { code, stdout } = await swarmlab('post', 'check', '--json', ...flags, first, second);
	expect(JSON.parse(stdout)).toMatchObject({ posts: [{}, { ...EXPECTED.series.report, continues: first }] });
	expect(code).toBe(0);
});

it("a post's recording opens in exec and export", async () => {
	const recording = fixture('recordings/post.json');
	const { probes } = EXPECTED.session;
	const input = probes.map(([node, line]) => `${node!}$ ${line!}\n`).join('');
	const args = ['src/cli/swarmlab.mjs', 'exec', '--from', recording];
	const { status, stdout } = spawnSync(process.execPath, args, { input, encoding: 'utf8' });
	for (const [, , output] of probes) expect(`\n${stdout}`).toContain(`\n${output!}\n`);
	expect(status).toBe(0);
	expect((await swarmlab('export', recording)).stdout).toMatch(/^run gamma .*docker swarm join/m);
});

it('lesson test --curious passes, and counts its detours', async () => {
	const { code, stdout } = await swarmlab(
		'lesson',
		'test',
		'--curious',
		'--seeds=1',
		'--json',
		fixture('lessons/two-views')
	);
	expect(JSON.parse(stdout)).toMatchObject({ reports: [EXPECTED.lesson.report] });
	expect(stdout).toContain('"detours"');
	expect(code).toBe(0);
});

it('a step can show its figure, and change the diagram after a prediction', () => {
	const { figure, then } = EXPECTED.lesson;
	expect(readLessons([fixture('lessons')]).lessons[0]!.lesson.steps).toMatchObject([
		{ id: figure.step, show: ['figure'] },
		{ id: then.step, view: then.before, viewAfter: then.after }
	]);
});
