import { expect, it } from 'vitest';
import { sentCommands } from '../../../src/app/class/help/sent-commands.ts';
import { learnerActionRows, type ActionRow } from '../../../src/app/course/lesson/incident/debrief-data.ts';
import { ClusterView } from '../../../src/core/view/cluster.ts';

/** Returns commands with these exit codes, which end one second after another. */
const ran = (...commands: [line: string, code: number][]): ActionRow[] =>
	commands.map(([line, code], i) => ({ machine: 'wrk1', line, code, endedAt: i * 1000 }));

it('opens on a mistyped join, and counts the commands that were repeated after it', () => {
	const lists = Array<[string, number]>(9).fill(['docker node ls', 1]);
	const { rows, failures, opensAt } = sentCommands(ran(['ls', 0], ['docker swarm jion', 1], ...lists), 0);
	expect(rows.map(({ line, times }) => `${times} ${line}`)).toEqual([
		'1 ls',
		'1 docker swarm jion',
		'9 docker node ls'
	]);
	expect({ failures, opensAt }).toEqual({ failures: 2, opensAt: 1 });
});

it("prefers the current step's failure, and else the last one before it", () => {
	const actions = ran(['a', 1], ['b', 1], ['c', 1], ['d', 0]);
	expect(sentCommands(actions, 500).opensAt).toBe(1);
	expect(sentCommands(actions, 2500).opensAt).toBe(2);
});

it("doesn't take Ctrl-C for a failure", () => {
	expect(sentCommands(ran(['watch ls', 130], ['ls', 0]), 0)).toMatchObject({ failures: 0, opensAt: 1 });
});

it('lists all faults outside an incident, too', () => {
	const inputs = ['power off wrk1', 'power on wrk1'].map((text, t) => ({ t, type: 'fault' as const, text }));
	expect(learnerActionRows(new ClusterView(), inputs, 0, 9)).toHaveLength(2);
});
