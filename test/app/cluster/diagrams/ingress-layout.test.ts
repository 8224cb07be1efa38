import { expect, test } from 'vitest';
import { laneLayout } from '../../../../src/app/cluster/diagrams/ingress/lanes.ts';
import { thumbnailLayout, verticalLayout } from '../../../../src/app/cluster/diagrams/ingress/rail.ts';
import { smallLaneLayout } from '../../../../src/app/cluster/diagrams/ingress/small-lanes.ts';
import { overlap } from '../../../../src/app/cluster/diagrams/layout/boxes.ts';
import { ingressText } from '../../../../src/languages/narration/ingress-text.ts';
import { ingressView, type IngressViewModel } from '../../../../src/core/view/ingress/ingress.ts';
import { shownReason } from '../../../../src/core/view/reducers/visitors.ts';
import { ingress as words } from '../../../../src/languages/en/cluster/ingress.ts';
import { CLUSTER_TEXTS } from '../../../../src/languages/narration/cluster-texts.ts';
import { viewOf } from '../../../cases/cases.ts';
import { Story } from '../../../cases/story.ts';
import { Story as Swarm } from '../../../core/view/story.ts';
import { startMachines } from '../../../core/world/started-machines.ts';

/**
 * Builds the Ingress diagram's view model for a published service.
 * @param chosen for each request, the zero-based index of the task that answers it
 */
function mesh(workers: number, replicas: number, chosen: readonly number[]): IngressViewModel {
	const story = new Story(1, workers).at(1000).form('mgr1', 2);
	story.service('web', { replicas, ports: [{ protocol: 'tcp', target: 80, published: 8080, mode: 'ingress' }] });
	for (let slot = 1; slot <= replicas; slot++) story.task('web', slot, `wrk${1 + (slot % workers)}`, 'running');
	story.at(9000).publish('web', 8080);
	for (const [i, task] of chosen.entries()) story.request(i + 1, 'mgr1', 8080, 'web', task);
	return ingressView(viewOf({ events: story.events, now: 9100 }), () => 'worker');
}

test('nothing overlaps or leaves the picture, and the task that answered is always in it', () => {
	let pictures = 0;
	for (const workers of [1, 2, 5]) {
		for (const replicas of [1, 5, 12, 200]) {
			const view = mesh(workers, replicas, [replicas - 1]);
			for (const width of [320, 600, 960]) {
				const { stops, hops, height } =
					laneLayout(view, view.rows, { width, height: 220 }, CLUSTER_TEXTS.en) ?? verticalLayout(view, width, words);
				expect(stops.filter((a) => stops.some((b) => a !== b && overlap(a, b)))).toEqual([]);
				expect(stops.filter((box) => box.x + box.width > width || box.y + box.height > height)).toEqual([]);
				expect(stops.findLast(({ stop }) => stop.isChosen)?.stop.name).toBe(`web.${replicas}`);
				expect(hops).toHaveLength(2);
				pictures++;
			}
		}
	}
	console.log(`${pictures} pictures`);
});

test('tasks fill the available space, and bars are to scale', () => {
	const view = mesh(1, 5, [0, 0, 0, 0, 0, 0, 0, 1]);
	const tasks = laneLayout(view, view.rows, { width: 960, height: 230 }, CLUSTER_TEXTS.en)!.stops.filter(
		({ stop }) => stop.task
	);
	expect(tasks.map(({ label }) => label)).toEqual(['web.1', 'web.2', 'web.3', 'web.4', 'web.5']);
	expect(tasks[0]!.bar / tasks[1]!.bar).toBeCloseTo(7);
	expect(tasks[2]!.bar).toBe(0);
});

test("the thumbnail has a lane for the request's port and task, and everything fits", () => {
	for (const workers of [1, 2, 5, 20]) {
		for (const replicas of [1, 5, 12, 200]) {
			const { stops, hops, height, lanes } = smallLaneLayout(
				mesh(workers, replicas, [replicas - 1]),
				{ width: 260, height: 125 },
				words
			)!;
			expect(height).toBeLessThanOrEqual(125);
			expect(lanes).toHaveLength(workers <= 5 ? workers + 1 : 5);
			expect(stops.filter((a) => a.x + a.width > 260 || stops.some((b) => a !== b && overlap(a, b)))).toEqual([]);
			expect(stops.filter(({ stop }) => stop.isChosen).map(({ stop }) => stop.name)).toEqual([
				'8080',
				`web.${replicas}`
			]);
			expect(hops).toHaveLength(2);
		}
	}
});

test('earlier requests keep their paths, also between tasks that are side by side', () => {
	const view = mesh(5, 12, [0, 1, 7]);
	const { traffic } = laneLayout(view, view.rows, { width: 700, height: 280 }, CLUSTER_TEXTS.en)!;
	expect(traffic.map(({ width }) => width >= 1.4)).toEqual([true, true]);
});

test('a request that failed earlier keeps its cross', () => {
	const story = Swarm.swarm(1, 1).do(
		'docker service create -d --name web -p 8080:80 --constraint node.role==worker nginx'
	);
	story.do('fault block wrk1 4789', 1).do('curl -m 1 localhost:8080', 3).do('fault heal', 1).do('curl wrk1:8080', 3);
	const view = ingressView(story.world.view, () => 'worker');
	expect(view.flight!.failure).toBeUndefined();
	const { traffic } = laneLayout(view, view.rows, { width: 700, height: 280 }, CLUSTER_TEXTS.en)!;
	expect(traffic.filter(({ failedAt }) => failedAt)).toHaveLength(1);
});

test('a path disappears with its task', () => {
	const story = Swarm.swarm(1, 1).do(
		'docker service create -d --name web -p 8080:80 --constraint node.role==worker nginx'
	);
	const drawn = (): unknown[] => {
		const { flight, traffic } = ingressView(story.world.view, () => 'worker');
		return [flight?.address, traffic.length];
	};
	story.do('curl mgr1:8080', 1);
	expect(drawn()).toEqual(['mgr1:8080', 2]);
	story.do('fault power off wrk1', 1);
	expect(drawn()).toEqual([undefined, 0]);
});

test("requests to a container's own address are drawn from both machines", () => {
	const story = Swarm.swarm(1, 1).do('wrk1$ docker run -d --name own nginx');
	story.do('wrk1$ curl 172.17.0.2', 1).do('curl -m 1 172.17.0.2', 2);
	const view = ingressView(story.world.view, () => 'worker');
	const { stops, traffic, labels } = laneLayout(view, view.rows, { width: 700, height: 280 }, CLUSTER_TEXTS.en)!;
	expect(stops.map(({ stop, label }) => `${stop.machine}: ${label}`)).toEqual([
		'mgr1: curl',
		'wrk1: curl ← 200',
		'mgr1: 172.17.0.2',
		'wrk1: own'
	]);
	expect([traffic.length, labels.at(-1)!.text]).toEqual([1, 'no route']);
	expect(ingressText(view, 'en').sentence).toContain('172.17.0.2 failed');
});

test("the request's task comes first in its lane, so that its path passes no other task", () => {
	const view = mesh(5, 12, [10]);
	const { stops, hops } = laneLayout(view, view.rows, { width: 800, height: 280 }, CLUSTER_TEXTS.en)!;
	const chosen = stops.findLast(({ stop }) => stop.isChosen)!;
	expect(stops.filter(({ stop, y }) => stop.task && y === chosen.y).map(({ label }) => label)).toEqual([
		'web.11',
		'web.1',
		'web.6'
	]);
	expect(hops.at(-1)!.end.x).toBe(chosen.x - 3);
});

test('the drawn visit fails for the reason that the caption gives', () => {
	const story = Swarm.swarm(1, 2).do('docker service create -d --name web -p 8080:80 --replicas 3 nginx');
	story.do('visitors mgr1:8080', 10).do('fault block wrk1 4789', 0).do('fault block wrk2 4789', 30);
	// Only two paths still carry traffic: to the published port, and to the task on mgr1.
	expect(ingressView(story.world.view, () => 'worker').traffic).toHaveLength(2);
	for (let i = 0; i < 20; i++) {
		const { flight } = ingressView(story.do('true', 1).world.view, () => 'worker');
		const told = [...story.world.view.visitors.values()][0]!.typicalFailure!.visit;
		expect(shownReason(told)).toMatchObject({ machine: flight!.path.at(-1)!.to!.machine });
	}
});

test("the thumbnail lists the request's hops if there's no room for lanes", () => {
	const { labels } = thumbnailLayout(mesh(1, 1, [0]), { width: 244, height: 120 }, words);
	expect(labels.map(({ text }) => text)).toEqual(['client ← 200', 'mgr1:8080', 'web.1 on wrk1']);
});

test('a request ends at the firewall that drops it, and passes the one that Docker bypasses', () => {
	const { run, view } = startMachines('29', {
		machines: [
			{ name: 'laptop', role: 'manager', host: 9, outside: true },
			{ name: 'mgr1', role: 'manager', host: 1, public: '203.0.113.1' }
		]
	});
	const tryPort = (width: number) => {
		run('curl -m 1 203.0.113.1:8080', 'laptop');
		const model = ingressView(view, () => 'manager');
		const text = JSON.stringify(ingressText(model, 'en'));
		return { ...laneLayout(model, model.rows, { width, height: 230 }, CLUSTER_TEXTS.en)!, text };
	};
	run('docker service create --name web -p 8080:80 nginx');
	const bare = tryPort(960);
	expect(bare.gates).toEqual([]);
	expect(bare.lanes.map(({ mark }) => mark?.shape)).toEqual(['worker', 'manager']);
	run('ufw allow 22; ufw enable');
	const open = tryPort(960);
	expect(open.text).toContain('DOCKER-USER lets 8080 through from outside, bypassing ufw');
	expect(open.text).toContain('"eth0 203.0.113.1","open: 22 8080; blocked: 2377 4789 7946"');
	expect(open.hops[0]!.end.x).toBeGreaterThan(open.gates[0]!.x + open.gates[0]!.width);
	run('iptables -I DOCKER-USER -i eth0 -j DROP');
	for (const width of [700, 960]) {
		const { gates, hops, stops } = tryPort(width);
		expect(gates.map(({ lines }) => lines)).toEqual([['DOCKER-USER', 'drops 8080']]);
		expect(hops.at(-1)!.end.x).toBeLessThan(gates[0]!.x);
		expect(stops.filter((stop) => overlap(stop, gates[0]!))).toEqual([]);
	}
});
