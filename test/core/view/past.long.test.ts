// Tests how diagrams show past state: replaced tasks, machines that have rejoined, and earlier requests.
import { expect, test } from 'vitest';
import { describeRequest } from '../../../src/languages/narration/ingress-text.ts';
import { ingressView } from '../../../src/core/view/ingress/ingress.ts';
import { raftView } from '../../../src/core/view/raft/raft.ts';
import { replicasView } from '../../../src/core/view/replicas/replicas.ts';
import { replicasText } from '../../../src/languages/narration/replicas-text.ts';
import { Story } from './story.ts';

const shapeOf = (): 'worker' => 'worker';
const textAlternative = ({ world }: Story, language: 'en' | 'zh-CN' = 'en') =>
	replicasText(replicasView(world.view, shapeOf), language);
const ingress = ({ world }: Story) => ingressView(world.view, shapeOf);

test("scaling down and up again doesn't show the new task as a replacement", () => {
	const story = Story.swarm(1, 1).do('docker service create -d --name web --replicas 3 nginx');
	for (const slot of [1, 2, 3]) story.do(`fault kill task web.${slot}`, 15);
	const replacing = (): number =>
		textAlternative(story).tables[0]!.rows.filter(
			({ cells }) => cells[2] === 'Running' && cells.at(-1)!.startsWith('replaces the task that failed')
		).length;
	expect(replacing()).toBe(3);
	story.do('docker service scale -d web=2', 15).do('docker service scale -d web=3', 15);
	expect(replacing()).toBe(2);
});

test('a machine that has rejoined is shown as one running node and one old node', () => {
	const story = Story.swarm(1, 1).do('docker service create -d --name web --replicas 2 nginx');
	story.do('wrk1$ docker swarm leave', 30);
	expect(textAlternative(story).sentence).toContain('wrk1 is marked Down.');
	story.do('wrk1$ docker swarm join --token {{worker-token}} 10.0.0.1:2377', 10);
	expect(textAlternative(story).sentence).toContain('The swarm still lists the old node of wrk1 as Down.');
	expect(textAlternative(story, 'zh-CN').sentence).toContain('集群仍然列出 wrk1 以前的节点，状态为 Down。');
});

test('an earlier request is described in the past tense once other tasks could answer', () => {
	const story = Story.swarm(1, 2).do('docker service create -d --name web --replicas 6 -p 80:80 nginx');
	story.do('wrk1$ curl -s 10.0.0.1', 1).do('wrk1$ curl -s 10.0.0.1', 1);
	const before = ingress(story).flight!;
	expect(before.program).toBe('curl');
	expect(before).toMatchObject({ isPast: false, hadReplica: true });
	story.do('docker service scale -d web=1', 20);
	const after = ingress(story).last[0]!;
	expect(after.isPast).toBe(true);
	const { headline, details } = describeRequest(after, 'en');
	expect(headline).toMatch(/^web\.\d on \w+ answered your request/);
	expect(details.join(' ')).toMatch(/of 6 in its rotation.* has changed since/);
});

test("the load balancer's choice isn't given as the cause of a task's response", () => {
	const story = Story.swarm(1, 1).do('docker service create -d --name web -p 80:80 nginx');
	story.do('wrk1$ curl -s 10.0.0.1', 1);
	expect(story.lines('web.1 on')).toEqual([
		'web.1 on wrk1 answered request 1 with status 200',
		'web.1 on wrk1 answered your request to 10.0.0.1 through the routing mesh'
	]);
});

test("commands sent to remote engines don't count as requests to services", () => {
	const story = Story.swarm(1, 1).do('docker service create -d --name web -p 80:80 nginx');
	story.do('docker -H wrk1 ps', 1);
	expect(ingress(story)).toMatchObject({ flight: undefined, last: [], failures: 0 });
});

test('a new service on the same port has not received the requests of the old one', () => {
	const story = Story.swarm(1, 1).do('docker service create -d --name old -p 80:80 nginx');
	story.do('wrk1$ curl -s 10.0.0.1', 1).do('docker service rm old', 15).do('wrk1$ curl -s 10.0.0.1', 1);
	story.do('docker service create -d --name web -p 80:80 nginx').do('wrk1$ curl -s 10.0.0.1', 1);
	expect(ingress(story)).toMatchObject({ requests: 1, failures: 0 });
});

test('a request fails when its client gives up', () => {
	const story = Story.swarm(2, 0).do('docker service create -d --name web --replicas 1 -p 80:80 nginx');
	const elsewhere = replicasView(story.world.view, shapeOf).nodeRows.find(({ tasks }) => tasks.length === 0)!.mark
		.machine;
	for (const machine of ['mgr1', 'mgr2']) story.do(`fault block ${machine} 4789`, 1);
	story.do(`${elsewhere}$ curl -m 3 localhost`, 5);
	expect(story.lines('Request 1 failed')).toHaveLength(1);
	expect(ingress(story).flight).toMatchObject({ failure: 'unreachable' });
});

test('a container that was stopped without a quorum is not drawn as running', () => {
	const story = Story.swarm(3, 1).do('docker service create -d --name web --replicas 4 nginx');
	story.do('fault power off mgr2', 1).do('fault power off mgr3', 20).do('fault kill task web.1', 3);
	const task = replicasView(story.world.view, shapeOf)
		.nodeRows.flatMap(({ tasks }) => tasks)
		.find(({ name }) => name === 'web.1');
	expect(task).toMatchObject({ state: 'lost' });
});

test('a failure is collapsed once its slot has been running elsewhere for a while', () => {
	const story = Story.swarm(1, 2)
		.do('fault block wrk1 443')
		.do('docker service create -d --name web --replicas 3 nginx');
	const failures = (): number =>
		replicasView(story.world.view, shapeOf)
			.nodeRows.flatMap(({ tasks }) => tasks)
			.filter(({ state }) => state === 'rejected').length;
	story.do('', 90);
	expect(failures()).toBe(1);
	story.do('', 60);
	expect(failures()).toBe(0);
});

test('an update that changes nothing says so', () => {
	const story = Story.swarm(1, 0).do('docker service create -d --name web nginx', 10);
	story.do('docker service update -d --image nginx web', 5);
	expect(story.lines('web was updated with the settings that it already had')).toHaveLength(1);
});

test('after a partition heals, the diagram and docker node ls agree on which managers are reachable', () => {
	const story = Story.swarm(3, 0).do('fault partition mgr3 | mgr1 mgr2', 40).do('fault heal', 1);
	const { quorum } = raftView(story.world.view, shapeOf);
	const listed = story.world.view.leader()!.inactivePeers;
	expect(quorum.reachable).toBe(3 - listed.size);
	story.do('', 150);
	expect(raftView(story.world.view, shapeOf).quorum.reachable).toBe(3);
});

test("a request's path disappears with its task, but the request stays in the list", () => {
	const story = Story.swarm(1, 1).do('docker service create -d --name web --replicas 2 -p 80:80 nginx', 20);
	story.do('wrk1$ curl -s 10.0.0.1', 1);
	const { flight } = ingress(story);
	expect(flight).toMatchObject({ status: 200, isPast: false });
	story.do(`fault kill task ${flight!.path[1]!.to!.name}`, 15);
	expect(ingress(story)).toMatchObject({ flight: undefined, traffic: [], last: [{ n: 1, isPast: true }] });
	expect(ingress(story).requests).toBe(1);
});
