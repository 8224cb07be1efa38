// Tests that diagrams show the setting that causes a service's trouble, unless that would give away an unsolved incident.
import { expect, test } from 'vitest';
import { readClueValues } from '../../../src/core/lesson/incident/clues.ts';
import type { Clue } from '../../../src/core/lesson/incident/incident.ts';
import { playNow } from '../../../src/core/lesson/run/player.ts';
import { WorldMachines } from '../../../src/core/lesson/run/world-machines.ts';
import { appView, isBlocked } from '../../../src/core/view/app/app.ts';
import type { ClusterView } from '../../../src/core/view/cluster.ts';
import { heartbeatLanes } from '../../../src/core/view/raft/heartbeats.ts';
import { replicasView } from '../../../src/core/view/replicas/replicas.ts';
import { settingText } from '../../../src/core/view/diagnosis/settings.ts';
import { replicasText } from '../../../src/languages/narration/replicas-text.ts';
import { incidentView } from '../../../src/core/view/perspectives/incident-view.ts';
import { Story } from './story.ts';

const CREATE = 'docker service create -d --name web';
const replicas = (view: ClusterView) => replicasView(view, () => 'worker');
const shown = (view: ClusterView): string[] =>
	[...replicas(view).services, ...appView(view).boxes].flatMap(({ settings }) => settings.map(settingText));

test.each([
	['--constraint node.labels.db==true nginx', 'constraints: node.labels.db==true'],
	['--replicas 2 --replicas-max-per-node 1 nginx', 'max_replicas_per_node: 1'],
	['--reserve-cpu 50 nginx', 'reservations: cpus 50'],
	['--mount type=bind,src=/none,dst=/x nginx', 'volumes: /none:/x'],
	['--health-cmd false --health-interval 1s nginx', 'healthcheck: false'],
	['--restart-condition on-failure alpine true', 'restart_policy: condition on-failure'],
	['--restart-max-attempts 1 alpine false', 'restart_policy: condition any, max_attempts 1'],
	['-e KEY= -e PASSWORD=hidden alpine false', 'KEY: ""']
])('%s shows %s', (flags, text) => {
	const { view } = Story.swarm(1, 0).do(`${CREATE} ${flags}`).world;
	expect(shown(view)).toEqual([text, text]);
	expect(replicasText(replicas(view), 'en').sentence).toContain(text);
	expect(shown(incidentView(view))).toEqual([]);
});

test('a setting is hidden once it no longer causes a problem', () => {
	const story = Story.swarm(1, 0).do(`${CREATE} --constraint node.labels.db==true nginx`, 2);
	expect(shown(story.do('docker node update --label-add db=true mgr1').world.view)).toEqual([]);
});

test('tasks on a full network are shown as waiting for an address, except in an unsolved incident', () => {
	const { view } = Story.swarm(1, 0).do(
		`docker network create -d overlay --subnet 10.9.0.0/29 tiny; ${CREATE} --network tiny nginx; sleep 5; docker service scale -d web=5`
	).world;
	const models = [view, incidentView(view)].map(replicas);
	expect(models.map(({ waiting }) => waiting.map(({ state }) => state).join())).toEqual(['new,new', 'new,new']);
	expect(models[1]!.services[0]!.fullNetwork).toBeUndefined();
	expect(models[0]!.services[0]!.fullNetwork).toMatchObject({ subnet: '10.9.0.0/29', services: 1, tasks: 3, nodes: 1 });
});

test('a dead node misses three heartbeats, and docker service ls still counts its task', () => {
	const story = Story.swarm(1, 1).do(`${CREATE} --mount src=data,dst=/x --constraint node.role==worker nginx`);
	const { view, sim } = story.do('fault power off wrk1').world;
	const [alive, dead] = heartbeatLanes(view, sim.now);
	expect(alive).toMatchObject({ missed: [], downAt: undefined });
	expect(dead!.missed).toHaveLength(3);
	expect(dead!.downAt! - dead!.missed[2]!).toBeLessThan(100);
	expect(replicasText(replicas(incidentView(view)), 'en').sentence).toContain('docker service ls says 1/1');
	expect(appView(incidentView(view)).boxes[0]!.belongings).toMatchObject([{ kind: 'volume', name: 'data' }]);
});

test('a port looks blocked once every machine blocks it', () => {
	const story = Story.swarm(1, 1).do(`${CREATE} -p 80:80 nginx`);
	const blocked = ['mgr1', 'wrk1'].map((machine) => {
		const app = appView(story.do(`${machine}$ iptables -I DOCKER-USER -p tcp --dport 80 -j DROP`, 2).world.view);
		return isBlocked(app.links[0]!, app);
	});
	expect(blocked).toEqual([false, true]);
});

test("a debrief's clues are read from the cluster", () => {
	const { world } = Story.swarm(1, 0).do(`${CREATE} --stop-grace-period 7s -l a.b=c nginx; seq 12 > /tmp/list`, 2);
	const clues: Clue[] = [
		{ kind: 'service', name: 'web', settings: ['stop_grace_period', 'labels.a', 'limits'], match: [] },
		{ kind: 'node', name: 'mgr1', settings: [], file: '/tmp/list', match: ['2'] },
		{ kind: 'service', name: 'typo', settings: ['limits'], match: [] }
	];
	const empty: string[] = [];
	const readings = playNow(readClueValues(clues, new WorldMachines(world), ({ name }) => empty.push(name)));
	expect(readings.map(settingText)).toEqual(['stop_grace_period: 7s', 'a.b: c', 'limits: ', '/tmp/list: 2\n12']);
	expect(empty).toEqual(['typo']);
});

test("a debrief leaves out a service's settings if the cause is on a machine", () => {
	const { world } = Story.swarm(1, 0).do(`${CREATE} --constraint node.role==worker nginx`, 2);
	const keysOf = (clues: Clue[]): string[] =>
		playNow(readClueValues(clues, new WorldMachines(world))).map(({ key }) => key);
	expect(keysOf([])).toEqual(['constraints']);
	expect(keysOf([{ kind: 'node', name: 'mgr1', settings: ['role'], match: [] }])).toEqual(['role']);
});
