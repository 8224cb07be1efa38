import { expect, it } from 'vitest';
import type { Step } from '../../../src/core/lesson/lesson-types.ts';
import type { CommandView } from '../../../src/core/view/cluster.ts';
import { isSameCommand } from '../../../src/core/lesson/script/same-command.ts';
import { clickKey, runsOf } from '../../../src/app/catalog/step-run.ts';

const step = (...commands: [string, string][]): Step =>
	({
		blocks: commands.map(([node, text]) => ({ type: 'command', command: { node, text }, line: 1 }))
	}) as unknown as Step;
const ran = (machine: string, line: string, at: number): CommandView => ({
	id: at,
	machine,
	line,
	seq: 0,
	hadDocker: true,
	at,
	code: 0,
	endedAt: at + 10
});

it('a command that appears twice in a step is done when it has run twice', () => {
	const twice = step(['a', 'docker ps'], ['b', 'docker ps'], ['a', 'docker ps']);
	expect([...runsOf(twice, [ran('a', 'docker ps', 5)], 0).keys()]).toEqual([0]);
	expect([...runsOf(twice, [ran('a', 'docker ps', 5), ran('a', 'docker ps', 9)], 0).keys()]).toEqual([0, 2]);
});

it('a result belongs to the clicked command, even if an identical command precedes it', () => {
	const twice = { ...step(['a', 'docker ps'], ['b', 'docker ps'], ['a', 'docker ps']), id: 'two' };
	const runs = [ran('a', 'ls', 1), ran('b', 'ls', 2), ran('a', 'docker ps', 5), ran('a', 'docker ps', 9)];
	// The learner clicked the step's third command (two/2) when machine a had run one command. Machine b's runs don't count.
	const clicks = { [clickKey('a', 1)]: 'two/2' };
	expect([...runsOf(twice, runs.slice(0, 3), 0, clicks).keys()]).toEqual([2]);
	expect([...runsOf(twice, runs, 0, clicks)].map(([index, { at }]) => [index, at])).toEqual([
		[2, 5],
		[0, 9]
	]);
	// The learner clicked a command, but then ran a different one instead.
	expect([...runsOf(twice, runs, 0, { [clickKey('a', 0)]: 'two/2' }).keys()]).toEqual([0, 2]);
});

it("commands that ran before the step began, or on another machine, don't count", () => {
	const one = step(['a', 'docker ps']);
	expect(runsOf(one, [ran('a', 'docker ps', 5), ran('b', 'docker ps', 20)], 10).size).toBe(0);
});

it('commands match regardless of their line breaks', () => {
	expect(isSameCommand('docker service create \\\n  --name web nginx', 'docker service create --name web nginx')).toBe(
		true
	);
	expect(isSameCommand('docker ps', 'docker ps -a')).toBe(false);
});

it('a command shows the result of its latest run', () => {
	const failed = (at: number): CommandView => ({ ...ran('a', 'docker node ls', at), code: 1 });
	const one = step(['a', 'docker node ls']);
	expect(runsOf(one, [failed(1), ran('a', 'docker node ls', 2)], 0).get(0)).toMatchObject({ at: 2, code: 0 });
	const apart = step(['a', 'docker node ls'], ['a', 'service docker start'], ['a', 'docker node ls']);
	const again = runsOf(apart, [failed(1), ran('a', 'docker node ls', 2), ran('a', 'service docker start', 3)], 0);
	expect([...again].map(([index, { at }]) => [index, at])).toEqual([
		[0, 2],
		[1, 3]
	]);
});
