// Tests how diagrams show changes that the managers haven't noticed yet, or can't notice.
import { expect, test } from 'vitest';
import { managerView } from '../../../src/core/view/perspectives/manager-view.ts';
import { ingressText } from '../../../src/languages/narration/ingress-text.ts';
import { ingressView } from '../../../src/core/view/ingress/ingress.ts';
import { raftView } from '../../../src/core/view/raft/raft.ts';
import { replicasView } from '../../../src/core/view/replicas/replicas.ts';
import { rolloutView } from '../../../src/core/view/rollout/rollout.ts';
import { NO_SUBJECT } from '../../../src/core/view/subject.ts';
import { replicasText } from '../../../src/languages/narration/replicas-text.ts';
import { raftText } from '../../../src/languages/narration/text-alternative.ts';
import { CLUSTER_TEXTS } from '../../../src/languages/narration/cluster-texts.ts';
import { Story } from './story.ts';

const shapeOf = (): 'worker' => 'worker';
const replicas = ({ world }: Story) => replicasView(world.view, shapeOf);
const headOf = (story: Story, machine: string): string => {
	const { mark } = replicas(story).nodeRows.findLast((nodeRow) => nodeRow.mark.machine === machine)!;
	return CLUSTER_TEXTS.en.machine.head(mark);
};

test('a node that has left is listed as Ready for a while, and the diagram says that nobody has noticed', () => {
	const story = Story.swarm(1, 2).do('docker service create -d --name web --replicas 3 nginx');
	story.do('wrk1$ docker swarm leave', 1.5);
	expect(headOf(story, 'wrk1')).toBe('Ready, but has left');
	const view = replicas(story);
	expect(view.services[0]).toMatchObject({ running: 2, listed: 3, wanted: 3, isUnnoticed: true });
	const lost = view.nodeRows.flatMap(({ tasks }) => tasks).filter((task) => task.state === 'lost');
	expect(lost.map(({ node, lost: why, listed }) => [node, why, listed])).toEqual([['wrk1', 'unnoticed', 'running']]);
	expect(replicasText(view, 'en').sentence).toContain(
		"The managers still list 3 of 3 as running. wrk1 has left the swarm, but the swarm hasn't noticed yet."
	);
	expect(replicasText(view, 'zh-CN').sentence).toContain('wrk1 已离开集群，但集群里记录的状态还没有更新。');
	// mgr1 hasn't noticed the failure yet, so its view still has three running tasks.
	const believed = replicasView(managerView(story.world.view, 'mgr1'), shapeOf);
	expect(believed.services[0]).toMatchObject({ running: 3, isUnnoticed: false });
	story.do('', 30);
	expect(headOf(story, 'wrk1')).toBe('Down');
	expect(replicas(story).services[0]).toMatchObject({ running: 3, isUnnoticed: false });
});

test('tasks on a node that is cut off go on running, and the diagram shows it', () => {
	const story = Story.swarm(3, 1).do('docker service create -d --name web --replicas 4 nginx');
	story.do('fault partition wrk1 | mgr1 mgr2 mgr3', 1);
	expect(headOf(story, 'wrk1')).toBe('Ready, but cut off');
	story.do('', 40);
	expect(headOf(story, 'wrk1')).toBe('Down');
	const there = replicas(story).nodeRows.find(({ mark }) => mark.machine === 'wrk1')!;
	const all = [...there.tasks, ...there.history];
	expect(all.map(({ lost }) => lost)).toContain('runs');
	expect(all.map((task) => CLUSTER_TEXTS.en.replicas.line(task, story.world.view.now))).toContain(
		'old copy, still running'
	);
});

test('a manager is recognized whatever address it advertises, and its swarm disappears once its files are deleted', () => {
	const story = Story.swarm(1, 0, false).do('docker swarm init --advertise-addr 203.0.113.7', 5);
	const managers = (): [string, string, number][] =>
		raftView(story.world.view, shapeOf).managers.map(({ machine, role, lastIndex }) => [machine, role, lastIndex]);
	expect(managers()).toEqual([['mgr1', 'leader', expect.any(Number)]]);
	expect(managers()[0]![2]).toBeGreaterThan(3);
	story.do('service docker stop', 5);
	expect(managers()[0]![2]).toBeGreaterThan(3);
	story.do('rm -rf /var/lib/docker/swarm', 1);
	expect(managers()).toEqual([]);
	story.do('service docker start', 5);
	expect(managers()).toEqual([]);
	expect(raftText(raftView(story.world.view, shapeOf), 'en').sentence).toMatch(
		/^There are no managers\. None of these machines is managing a swarm now/
	);
});

test('a request is shown as unanswered as soon as its client gives up', () => {
	const story = Story.swarm(1, 1).do(
		'docker service create -d --name web -p 80:80 --constraint node.role==worker nginx'
	);
	story.do('fault block wrk1 4789', 1).do('curl -m 3 http://10.0.0.1', 3.2);
	const view = ingressView(story.world.view, shapeOf);
	expect(view.flight).toMatchObject({ isWaiting: false, failure: 'unreachable' });
	expect(ingressText(view, 'en').sentence).toContain(
		'Your request to 10.0.0.1 failed because the firewall on wrk1 (INPUT) drops port 4789/udp.'
	);
	expect(ingressText(view, 'en').sentence).not.toMatch(/answered/);
});

test('a task that waits out the restart delay says when it starts', () => {
	const story = Story.swarm(1, 0).do('docker service create -d --name web --restart-delay 20s nginx');
	story.do('fault kill task web.1', 5);
	const task = replicas(story).nodeRows[0]!.tasks.find(({ state }) => state === 'ready');
	expect(CLUSTER_TEXTS.en.replicas.line(task!, story.world.view.now)).toMatch(/^starts in (1\d|20)\u202fs$/);
});

test('a job says how many of its tasks have finished', () => {
	const story = Story.swarm(1, 0).do(
		'docker service create -d --name job --mode replicated-job --replicas 3 --max-concurrent 1 busybox sleep 4',
		12
	);
	expect(CLUSTER_TEXTS.en.replicas.run(replicas(story).services[0]!)).toMatch(/^1 running, [12] of 3 finished$/);
});

test.each(['power off', 'pause'])('nobody is about to notice a failure after "%s" on the only manager', (fault) => {
	const story = Story.swarm(1, 1).do('docker service create -d --name web --replicas 2 nginx');
	const words = (): string => {
		const view = replicas(story);
		const labels = view.nodeRows.map(({ mark }) => CLUSTER_TEXTS.en.machine.label(mark));
		return JSON.stringify([replicasText(view, 'en'), replicasText(view, 'zh-CN'), labels]);
	};
	story.do('fault power off wrk1', 1);
	expect(words()).toContain("wrk1 has lost power, but the swarm hasn't noticed yet.");
	story.do(`fault ${fault} mgr1`, 1);
	expect(words()).toContain('lost power.');
	expect(words()).not.toMatch(/noticed|还没有更新|还没有发现/);
});

test('a killed task is not drawn as running while its report is on the way', () => {
	const story = Story.swarm(1, 2).do('docker service create -d --name web --replicas 3 nginx');
	story.do('fault kill task web.2', 0);
	for (let ms = 0; ms < 1000 && replicas(story).services[0]!.running === 3; ms++) story.do('', 0.001);
	const view = replicas(story);
	expect(view.services[0]).toMatchObject({ running: 2, listed: 3 });
	expect(view.nodeRows.flatMap(({ tasks }) => tasks).filter(({ state }) => state === 'running')).toHaveLength(2);
	expect(replicasText(view, 'en').sentence).toMatch(/^2 of the 3 replicas of web are running on \w+ and \w+\./);
});

test("Rollout doesn't count a paused machine's tasks as running", () => {
	const story = Story.swarm(1, 2).do('docker service create -d --name web --replicas 3 nginx', 60);
	const running = (): number => rolloutView(story.world.view, story.world.sim.now).rollout!.running;
	story.do('fault pause wrk1', 1);
	expect(running()).toBe(2);
	story.do('fault resume wrk1', 1);
	expect(running()).toBe(3);
});

test("Ingress shows a plain container's port as open for as long as the container runs", () => {
	const story = Story.swarm(1, 1).do('docker run -d --name own -p 8081:80 nginx');
	const open = (): string[] =>
		ingressView(story.world.view, shapeOf, undefined, { subject: { ...NO_SUBJECT, ports: [8081] } })
			.stages[0]!.stops.filter(({ isAbsent, doubt }) => !isAbsent && !doubt)
			.map(({ machine }) => machine);
	expect(open()).toEqual(['mgr1']);
	story.do('docker stop own');
	expect(open()).toEqual([]);
	story.do('docker start own');
	expect(open()).toEqual(['mgr1']);
});
