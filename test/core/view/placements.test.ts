// Tests what Replicas knows about the scheduler's decisions, and about each machine's way to the managers.
import { expect, test } from 'vitest';
import type { ClusterView } from '../../../src/core/view/cluster.ts';
import { incidentView } from '../../../src/core/view/perspectives/incident-view.ts';
import { explainedTask } from '../../../src/core/view/replicas/explained-task.ts';
import { replicasView } from '../../../src/core/view/replicas/replicas.ts';
import { replicasText } from '../../../src/languages/narration/replicas-text.ts';
import { Story } from './story.ts';

const CREATE = 'docker service create -d --name web';
const replicas = (view: ClusterView) => replicasView(view, () => 'worker');
/** Returns the rows of the text alternative's table of verdicts, or none if it has no such table. */
const verdicts = (view: ClusterView, isAsked = false): string[] =>
	replicasText(replicas(view), 'en', { isAsked })
		.tables.filter(({ caption }) => caption.startsWith('What the scheduler found'))
		.flatMap(({ rows }) => rows.map(({ cells: [node, , finding] }) => `${node}: ${finding}`));

test.each([
	['--constraint node.role==manager --constraint node.labels.db==true', 'needs node.labels.db == true'],
	['--replicas 2 --replicas-max-per-node 1', 'at its limit of 1 replica'],
	['--reserve-cpu 50', /^only [\d.]+ CPU left to reserve$/],
	['--reserve-memory 500G', /^only [\d.]+ GB left to reserve$/],
	['--generic-resource gpu=1', 'not enough gpu'],
	['--replicas 2 --publish mode=host,published=80,target=80', 'port 80 is already in use'],
	['--log-driver nosuch', 'no nosuch plugin']
])('a task with %s says why it has no node, unless that gives an answer away', (flags, reason) => {
	const { view } = Story.swarm(1, 0).do(`${CREATE} ${flags} nginx`).world;
	expect(verdicts(view)).toHaveLength(1);
	expect(verdicts(view)[0]!.replace('mgr1: ', '')).toMatch(reason);
	expect(verdicts(view, true)).toEqual([]);
	expect(verdicts(incidentView(view))).toEqual([]);
	expect(replicas(incidentView(view)).nodeRows[0]).toMatchObject({ labels: [], reservations: undefined });
});

test("the verdicts follow the nodes, also if Docker's error stays the same", () => {
	const story = Story.swarm(1, 1).do('docker node update --availability drain wrk1');
	story.do(`${CREATE} --constraint node.role==worker nginx`);
	const errorOf = (): string => explainedTask(replicas(story.world.view), {})!.err;
	const error = errorOf();
	expect(verdicts(story.world.view)).toEqual(['mgr1: needs node.role == worker', 'wrk1: drained']);
	story.do('docker node update --availability pause wrk1');
	expect(errorOf()).toBe(error);
	expect(verdicts(story.world.view)).toEqual(['mgr1: needs node.role == worker', 'wrk1: paused']);
});

test('each decision has the counts from just before it', () => {
	const { view } = Story.swarm(1, 2).do(`${CREATE} --replicas 6 nginx`).world;
	const decisions = [...view.placements.values()].sort((a, b) => a.seq - b.seq);
	expect(decisions.map(({ nodes }) => nodes.reduce((sum, { ofService }) => sum + ofService, 0))).toEqual([
		0, 1, 2, 3, 4, 5
	]);
	expect(decisions.map(({ choice }) => choice!.kind)).toEqual([
		'random',
		'random',
		'fewest',
		'random',
		'random',
		'fewest'
	]);
});

test('a label that is set during a lesson is shown before any service uses it', () => {
	const story = Story.swarm(1, 0);
	story.world.sim.trace.emit({ type: 'lesson.step', lesson: 'zones', step: 'label', number: 1 });
	const { view } = story.do('docker node update --label-add zone=a mgr1').world;
	expect(replicas(view).nodeRows[0]!.labels).toEqual(['zone=a']);
	expect(replicas(incidentView(view)).nodeRows[0]!.labels).toEqual([]);
});

test('labels and reservations are only there when they matter', () => {
	const story = Story.swarm(1, 0).do('docker node update --label-add zone=a --label-add owner=ana mgr1');
	const row = () => replicas(story.world.view).nodeRows[0]!;
	story.do(`${CREATE} --reserve-memory 8M nginx`);
	expect(row()).toMatchObject({ labels: [], reservations: undefined });
	story.do('docker service create -d --name db --reserve-memory 1G --placement-pref spread=node.labels.zone nginx');
	expect(row()).toMatchObject({
		labels: ['zone=a'],
		reservations: { resource: 'memory', parts: [{ amount: 8 }, { amount: 1024 }] }
	});
});

test.each([
	['power off wrk1', 'up up up machine'],
	['partition wrk1 | mgr1 mgr2 mgr3', 'up up up network'],
	['partition mgr2 wrk1 | mgr1 mgr3', 'up network up network']
])('after %s, the wires are %s', (fault, wires) => {
	const { view } = Story.swarm(3, 1).do(`fault ${fault}`).world;
	expect(
		replicas(view)
			.nodeRows.map(({ link }) => link)
			.join(' ')
	).toBe(wires);
});

test("a lost node's old tasks don't show up as failures when it comes back", () => {
	const story = Story.swarm(1, 1)
		.do(`${CREATE} --replicas 2 nginx`, 20)
		.do('fault power off wrk1', 40)
		.do('fault power on wrk1', 30);
	const [, worker] = replicas(story.world.view).nodeRows;
	expect(worker!.history.map(({ state }) => state)).toEqual(['failed']);
	expect(worker!.tasks).toEqual([]);
});

test('a removed service gives its colour back', () => {
	const story = Story.swarm(1, 0);
	for (let n = 0; n < 5; n++) story.do(`${CREATE} nginx && docker service rm web`, 1);
	expect(replicas(story.do(`${CREATE} nginx`, 1).world.view).services[0]!.order).toBe(0);
});
