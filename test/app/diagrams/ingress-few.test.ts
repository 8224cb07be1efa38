import { expect, it } from 'vitest';
import { fewAnswers, fewInTurn, fewRows, fewTasks } from '../../../src/app/diagrams/layout/ingress-few.ts';
import { ingressView } from '../../../src/core/view/ingress.ts';
import { viewOf } from '../../cases/cases.ts';
import { Story } from '../../cases/story.ts';

/** A request through one of the last of many nodes, answered on another one. */
function largeMesh(managers: number, workers: number) {
	const story = new Story(managers, workers).at(1000).form('mgr1');
	story.service('web', {
		replicas: 100,
		ports: [{ protocol: 'tcp', target: 80, published: 8080, mode: 'ingress' }]
	});
	for (let n = 1; n <= 100; n++) story.task('web', n, story.machines[n % story.machines.length]!, 'running');
	story.publish('web', 8080).at(9000).request(1, 'wrk24', 8080, 'web', 60);
	return ingressView(viewOf({ events: story.events, now: 9100 }), () => 'worker');
}

it('of 32 nodes the diagram shows six, among them the two that a request goes through', () => {
	const view = largeMesh(7, 25);
	const shown = fewRows(view).map(({ machine }) => machine);
	expect(shown).toHaveLength(6);
	expect(fewRows(view, true)).toHaveLength(8);
	expect(shown).toContain('wrk24');
	expect(shown).toContain(view.flight!.node);
	expect(shown).toEqual(view.rows.map(({ machine }) => machine).filter((machine) => shown.includes(machine)));
});

it('of 100 tasks it shows those around the request, and those with answers', () => {
	const view = largeMesh(7, 25);
	const turn = fewInTurn(view.turn!.tasks);
	expect(turn).toHaveLength(8);
	expect(turn.map(({ here, next }) => (here ? 'here' : next ? 'next' : ''))).toEqual([
		'',
		'here',
		'next',
		...Array<string>(5).fill('')
	]);
	const answers = fewAnswers(view.answers);
	expect(answers).toHaveLength(8);
	expect(answers.filter(({ count }) => count > 0).map(({ name }) => name)).toEqual([view.flight!.task]);
});

it('of many tasks on one node it shows two, among them the one that a request went to, and counts the others', () => {
	const row = largeMesh(1, 2).rows[0]!;
	const last = row.tasks.at(-1)!;
	const { shown, more } = fewTasks(row.tasks, last.id, 3);
	expect(shown).toEqual([row.tasks[0], last]);
	expect(more).toBe(row.tasks.length - 2);
	expect(fewTasks(row.tasks.slice(0, 3), undefined, 3)).toEqual({ shown: row.tasks.slice(0, 3), more: 0 });
});

it('leaves nothing out of a cluster with twelve nodes', () => {
	const view = largeMesh(3, 9);
	expect(fewRows(view)).toBe(view.rows);
});
