// Tests diagram texts that could easily mislead a newcomer.
import { expect, test } from 'vitest';
import type { SeenEvent } from '../../../src/core/view/cluster.ts';
import { explain } from '../../../src/languages/narration/explain.ts';
import { describeRequest } from '../../../src/languages/narration/ingress-text.ts';
import { ingressView } from '../../../src/core/view/ingress/ingress.ts';
import { raftView } from '../../../src/core/view/raft/raft.ts';
import { reasonsOf } from '../../../src/core/view/diagnosis/reasons.ts';
import { replicasView, type ServiceBand } from '../../../src/core/view/replicas/replicas.ts';
import { replicasText } from '../../../src/languages/narration/replicas-text.ts';
import { CLUSTER_TEXTS } from '../../../src/languages/narration/cluster-texts.ts';
import { Story } from './story.ts';

const shapeOf = (): 'worker' => 'worker';
const bandIn = ({ world }: Story): ServiceBand => replicasView(world.view, shapeOf).services[0]!;
const headline = (story: Story): string =>
	CLUSTER_TEXTS.en.replicas.updating(bandIn(story).update!).replace(/\s/g, ' ');

test('an update names the image only if it changes it, and a rollback has its own pace', () => {
	const story = Story.swarm(1, 2).do(
		'docker service create -d --name web --replicas 4 --update-parallelism 2 --update-delay 10s --rollback-parallelism 1 nginx:1.25'
	);
	story.do('docker service update -d --image nginx:1.27 web', 5);
	expect(headline(story)).toBe('updating to nginx:1.27, 2 tasks at a time, 10 s apart, old task stops first');
	story.do('', 60);
	story.do('docker service update -d --publish-add 80:80 web', 5);
	expect(headline(story)).toBe('updating, 2 tasks at a time, 10 s apart, old task stops first');
	expect(replicasText(replicasView(story.world.view, shapeOf), 'en').sentence).toContain('web is being updated, 2');
	expect(replicasText(replicasView(story.world.view, shapeOf), 'zh-CN').sentence).toContain('服务 web 正在更新，');
	// This update only adds a port, so a task must not count as updated just because it has the right image.
	expect(bandIn(story).update!.updated).toBeLessThan(4);
	story.do('', 60);
	expect(bandIn(story).update).toBeUndefined();
	story.do('docker service update -d --image nginx:1.26 web');
	story.do('docker service rollback -d web', 2);
	expect(headline(story)).toBe('rolling back to nginx:1.27, one task at a time, old task stops first');
});

test("the leader's vote count is only shown while the number of managers is unchanged", () => {
	const story = Story.swarm(1, 0).do('');
	const under = (): string => {
		const { managers } = raftView(story.world.view, shapeOf);
		return CLUSTER_TEXTS.en.raft.sub(managers.find(({ role }) => role === 'leader')!);
	};
	expect(under()).toBe('1 of 1 vote');
	const grown = Story.swarm(3, 0).do('');
	const { managers } = raftView(grown.world.view, shapeOf);
	expect(managers).toHaveLength(3);
	for (const language of ['en', 'zh-CN'] as const)
		expect(CLUSTER_TEXTS[language].raft.sub(managers.find(({ role }) => role === 'leader')!)).toBe('');
	grown.do('fault stop leader');
	const elected = raftView(grown.world.view, shapeOf).managers.find(({ role }) => role === 'leader')!;
	expect(CLUSTER_TEXTS.en.raft.sub(elected)).toMatch(/^[23] of 3 votes$/);
});

test('a swarm whose last manager has left still has nodes, which go on running their containers', () => {
	const story = Story.swarm(1, 1).do('docker service create -d --name web --replicas 4 nginx');
	story.do('docker swarm leave --force', 20);
	const view = replicasView(story.world.view, shapeOf);
	expect(replicasText(view, 'en').sentence).toBe(
		'The last manager has left the swarm. wrk1 is still running 2 containers.'
	);
	expect(replicasText(view, 'zh-CN').sentence).toBe('最后一个管理节点已离开集群。wrk1 上还有 2 个容器在运行。');
	story.do('wrk1$ docker swarm leave', 20);
	expect(replicasView(story.world.view, shapeOf).abandoned).toEqual([]);
});

test("a proxy's response is attributed to the request, not to the rotation of the tasks behind it", () => {
	const story = Story.swarm(1, 1)
		.do('docker service create -d --name web -p 80:80 --replicas 2 nginx')
		.do(
			`printf 'defaults\\n mode http\\n timeout connect 5s\\n timeout client 9s\\n timeout server 9s\\nfrontend f\\n bind *:80\\n default_backend b\\nbackend b\\n server a 10.0.0.2:80\\n' > haproxy.cfg`
		)
		.do('docker run -d --name lb -p 8000:80 -v /root/haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg haproxy', 60)
		.do('curl -s localhost:8000');
	const replies = story.lines('').filter((line) => / answered request \d+ with status 200/.test(line));
	expect(replies).toEqual([
		expect.stringMatching(/^web\.\d on \w+ answered request 2 with status 200$/),
		'lb on mgr1 answered request 1 with status 200'
	]);
	expect(story.chain('lb on mgr1 answered')).toContain('mgr1 passed request 1 to its own container');
});

test('no swarm is shown once all managers have lost their data', () => {
	const story = Story.swarm(2, 1).do('');
	for (const name of ['mgr1', 'mgr2']) story.do(`${name}$ service docker stop`, 5);
	expect(raftView(story.world.view, shapeOf).managers).toHaveLength(2);
	for (const name of ['mgr1', 'mgr2']) story.do(`${name}$ rm -rf /var/lib/docker/swarm`, 5);
	expect(raftView(story.world.view, shapeOf).managers).toEqual([]);
});

test("a request that a firewall drops isn't shown as reaching the task", () => {
	const story = Story.swarm(1, 1).do(
		'docker service create -d --name web -p 80:80 --constraint node.role==worker nginx'
	);
	const flight = () => ingressView(story.do('curl -s -m 3 localhost', 5).world.view, shapeOf).flight!;
	expect(flight()).toMatchObject({ status: 200, failure: undefined });
	story.do('fault block wrk1 4789', 1);
	expect(flight()).toMatchObject({ failure: 'unreachable' });
	expect(describeRequest(flight(), 'en').headline).toBe(
		'Your request to localhost failed because the firewall on wrk1 (INPUT) drops port 4789/udp.'
	);
});

test('a restarted machine is described as back in its swarm', () => {
	const story = Story.swarm(1, 1)
		.do('')
		.do('wrk1$ service docker restart')
		.do('fault stop mgr1')
		.do('fault start mgr1');
	expect(story.lines('wrk1 is back')).toEqual([
		'wrk1 is back in the swarm because you ran service docker restart on wrk1'
	]);
	expect(story.lines('mgr1 is back')).toHaveLength(1);
	expect(story.lines('wrk1 is now a worker')).toHaveLength(1);
});

test("a machine that leaves its swarm and creates another one isn't shown as a manager of the first", () => {
	const story = Story.swarm(1, 1).do('').do('wrk1$ docker swarm leave').do('wrk1$ docker swarm init');
	expect(story.lines('wrk1 created a new swarm')).toEqual([
		'wrk1 created a new swarm because you ran docker swarm init on wrk1'
	]);
	expect(story.lines('wrk1 is now a manager')).toEqual([]);
});

test('a published port that leads to the wrong port of the container says so', () => {
	const story = Story.swarm(1, 1)
		.do('docker service create -d --name web -p 80:8080 --constraint node.role==worker nginx')
		.do('curl -s localhost');
	expect(story.lines('Request 1 failed')).toEqual([
		'Request 1 failed because nothing in web.1 is listening on port 8080'
	]);
	const flight = ingressView(story.world.view, shapeOf).flight!;
	expect(flight.path.map(({ failure }) => failure)).toEqual([undefined, 'not listening']);
	expect(describeRequest(flight, 'en').headline).toBe(
		"Your request to localhost failed because web.1 wasn't listening on port 8080."
	);
});

test('managers that are running but have no leader can’t change the swarm yet', () => {
	const story = Story.swarm(3, 0).do('');
	expect(raftView(story.world.view, shapeOf).quorum).toMatchObject({ holds: true, hasLeader: true });
	expect(CLUSTER_TEXTS.en.raft.tolerate(raftView(story.world.view, shapeOf).quorum)).toBe(
		'With 3 managers, you can lose 1'
	);
	story.do('fault stop mgr1', 20);
	expect(CLUSTER_TEXTS.en.raft.tolerate(raftView(story.world.view, shapeOf).quorum)).toBe("You can't lose another one");
	story.do('fault start mgr1', 20).do('fault partition mgr1 | mgr2 | mgr3', 120).do('fault heal', 1);
	const { quorum } = raftView(story.world.view, shapeOf);
	expect(quorum).toMatchObject({ holds: true, hasLeader: false });
	expect(CLUSTER_TEXTS.en.raft.panel.state(quorum)[0]).toBe('3 running, but no leader yet');
});

test('a lost election is attributed to the votes, not to a repaired fault', () => {
	const fault: SeenEvent = { type: 'fault', text: 'partition mgr1 | mgr2 mgr3', seq: 1, t: 0, cause: 0 };
	const why = 'refused by 2 of 3';
	const lost = { type: 'raft.role', where: 'mgr1', role: 'follower', term: 18, leader: '', why } as const;
	const event: SeenEvent = { ...lost, seq: 2, t: 60_000, cause: 1 };
	expect(explain(event, 'en')).toBe("mgr1 lost the election because 2 of 3 managers didn't vote for it");
	expect(reasonsOf(event, (seq) => (seq === 1 ? fault : event))).toEqual([]);
});

test('the nodes of a swarm begin their rotation with different containers', () => {
	const story = Story.swarm(1, 7).do('docker service create -d --name web -p 80:80 --replicas 3 nginx');
	for (let host = 1; host <= 8; host++) story.do(`curl -s 10.0.0.${host}`, 1);
	const answers = story.lines('web.').filter((line) => line.includes('answered request'));
	expect(answers).toHaveLength(8);
	expect(new Set(answers.map((line) => line.slice(0, 5))).size).toBe(3);
});

test('a manager that starts alone holds elections because it was started', () => {
	const story = Story.swarm(3, 0).do('');
	for (const name of ['mgr1', 'mgr2', 'mgr3']) story.do(`${name}$ service docker stop`, 3);
	story.do('mgr2$ service docker start', 30);
	const last = story.lines('mgr2 started an election').at(-1);
	expect(last).toContain('because you ran service docker start on mgr2');
});
