import { expect, test } from 'vitest';
import { ingressLayout, type IngressLayout } from '../../../../src/app/cluster/diagrams/ingress/ingress-layout.ts';
import { rowOf } from '../../../../src/app/cluster/diagrams/rows/frame.ts';
import { LANGUAGES } from '../../../../src/core/locale/languages.ts';
import { ingressText } from '../../../../src/languages/narration/ingress-text.ts';
import { ingressView, type IngressViewModel } from '../../../../src/core/view/ingress/ingress.ts';
import { shownReason } from '../../../../src/core/view/reducers/visitors.ts';
import { CLUSTER_TEXTS } from '../../../../src/languages/narration/cluster-texts.ts';
import { CASES, viewOf } from '../../../support/cases/cases.ts';
import { Story } from '../../../support/cases/story.ts';
import { Story as Swarm } from '../../../core/view/story.ts';
import { startMachines } from '../../../core/world/started-machines.ts';
import { ingressProblems } from './ingress-problems.ts';

const SPACES = [
	{ width: 974, height: 300, fills: true },
	{ width: 574, height: 240 },
	{ width: 390, height: 180 },
	{ width: 320, height: 150 }
];

/** Lays out a view model in English, after checking it in every space and language. */
function layoutOf(view: IngressViewModel, width = 974, height = 300): IngressLayout {
	for (const space of SPACES)
		for (const language of LANGUAGES) {
			const problems = ingressProblems(ingressLayout(view, { ...space, texts: CLUSTER_TEXTS[language] }));
			expect(problems, `${language}, ${space.width} px`).toEqual([]);
		}
	return ingressLayout(view, { width, height, texts: CLUSTER_TEXTS.en });
}

const wordsOf = ({ labels }: { labels: { text: string }[] }): string => labels.map(({ text }) => text).join(' ');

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
	for (const workers of [1, 2, 5, 20]) {
		for (const replicas of [1, 5, 12, 200]) {
			const view = mesh(workers, replicas, [replicas - 1]);
			for (const { width, height } of SPACES) {
				const layout = ingressLayout(view, { width, height, texts: CLUSTER_TEXTS.en });
				expect(ingressProblems(layout)).toEqual([]);
				expect(layout.height).toBeLessThanOrEqual(height);
				const [, port, task] = layout.stops.filter(({ stop }) => stop.isChosen).toSorted((a, b) => a.stage - b.stage);
				expect([port!.stop.name, task!.stop.name]).toEqual(['8080', `web.${replicas}`]);
				if (width >= 390) expect(task!.labels[0]!.text).toBe(`web.${replicas}`);
				pictures++;
			}
		}
	}
	for (const one of CASES) layoutOf(ingressView(viewOf(one.build()), () => 'worker'));
	console.log(`${pictures} pictures of a service, and ${CASES.length} cases`);
});

test('tasks fill the available space, and have their counts', () => {
	const tasks = layoutOf(mesh(1, 5, [0, 0, 0, 0, 0, 0, 0, 1])).stops.filter(({ stop }) => stop.task);
	expect(tasks.map(wordsOf).sort()).toEqual(['web.1 ×7', 'web.2 ×1', 'web.3', 'web.4', 'web.5']);
});

test('earlier requests keep their paths, also between tasks that are side by side', () => {
	const { traffic } = layoutOf(mesh(5, 12, [0, 1, 7]), 700, 280);
	expect(traffic.map(({ hasFailed }) => hasFailed)).toEqual([false, false]);
});

test('earlier requests to the same port keep their paths, whichever node they were sent to', () => {
	const story = Swarm.swarm(1, 2).do('docker service create -d --name web -p 8080:80 --replicas 3 nginx');
	story.do('curl wrk1:8080', 1).do('curl wrk1:8080', 1).do('curl wrk2:8080', 1);
	// One link leads to wrk1's port, and two from there to its tasks.
	expect(layoutOf(ingressView(story.world.view, () => 'worker')).traffic).toHaveLength(3);
});

test("a request that a firewall between the nodes drops ends at the machine's edge", () => {
	const story = Swarm.swarm(1, 1).do(
		'docker service create -d --name web -p 8080:80 --constraint node.role==worker nginx'
	);
	story.do('fault block wrk1 4789', 1).do('curl -m 1 localhost:8080', 3);
	const { hops, frame } = layoutOf(ingressView(story.world.view, () => 'worker'));
	expect(hops.at(-1)).toMatchObject({ endsAt: 'edge', hasFailed: true, end: { y: rowOf(frame, 'wrk1')!.y } });
});

test("an overlay's heading says that it's a network", () => {
	const create = 'docker service create -d --network back --name';
	const story = Swarm.swarm(1, 1).do('docker network create -d overlay back', 1);
	story.do(`${create} db redis`).do(`${create} app --constraint node.role==manager redis`);
	story.do('docker exec {{container app}} redis-cli -h db ping', 1);
	const view = ingressView(story.world.view, () => 'worker');
	for (const width of [574, 700, 974]) expect(wordsOf(layoutOf(view, width))).toContain('network "back"');
});

test('no path crosses a split', () => {
	const story = Swarm.swarm(1, 1).do(
		'docker service create -d --name web -p 8080:80 --constraint node.role==worker nginx'
	);
	const drawn = (): IngressLayout => layoutOf(ingressView(story.world.view, () => 'worker'));
	story.do('curl mgr1:8080', 1).do('fault partition mgr1 | wrk1', 1);
	expect(drawn()).toMatchObject({ frame: { splits: [{}] }, hops: [], traffic: [] });
	story.do('curl -m 1 mgr1:8080', 2);
	expect(drawn().hops.map(({ endsAt }) => endsAt)).toEqual(['stop', 'split']);
});

test('a failed request keeps its cross until its cause is repaired', () => {
	const story = Swarm.swarm(1, 1).do(
		'docker service create -d --name web -p 8080:80 --constraint node.role==worker nginx'
	);
	story.do('fault block wrk1 4789', 1).do('curl -m 1 localhost:8080', 3).do('curl wrk1:8080', 3);
	const crosses = (): unknown[] => {
		const view = ingressView(story.world.view, () => 'worker');
		expect(view.flight!.failure).toBeUndefined();
		return layoutOf(view).traffic.filter(({ hasFailed }) => hasFailed);
	};
	expect(crosses()).toHaveLength(1);
	story.do('fault heal', 1).do('curl wrk1:8080', 3);
	expect(crosses()).toEqual([]);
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
	const { stops, traffic, reason } = layoutOf(view);
	expect(stops.map((one) => `${one.stop.machine}: ${one.labels[0]!.text}`)).toEqual([
		'mgr1: curl',
		'wrk1: curl got 200',
		'mgr1: 172.17.0.2',
		'wrk1: own'
	]);
	expect([traffic.length, reason[0]!.text]).toEqual([1, 'no route']);
	expect(ingressText(view, 'en').sentence).toContain('172.17.0.2 failed');
});

test("a service's tasks stay in view when a request to the address of one fails on another machine", () => {
	const story = Swarm.swarm(1, 2).do(
		'docker service create -d --name web --replicas 2 --constraint node.role==worker nginx'
	);
	story.do('wrk1$ curl 172.17.0.2', 1).do('curl -m 1 172.17.0.2', 2);
	const { stops } = layoutOf(ingressView(story.world.view, () => 'worker'));
	expect(stops.flatMap(({ stop }) => stop.task?.name ?? []).sort()).toEqual(['web.1', 'web.2']);
});

test("the request's task comes first in its row, so that its path passes no other task", () => {
	const view = mesh(5, 12, [10]);
	const { stops, hops } = layoutOf(view, 974, 240);
	const chosen = stops.findLast(({ stop }) => stop.isChosen)!;
	expect(stops.filter(({ stop, y }) => stop.task && y === chosen.y).map(({ stop }) => stop.name)).toEqual([
		'web.11',
		'web.1',
		'web.6'
	]);
	expect(hops.at(-1)!.end.x).toBe(chosen.x - 2);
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
		return { ...layoutOf(model, width, 230), text };
	};
	run('docker service create --name web -p 8080:80 nginx');
	const bare = tryPort(960);
	expect(bare.gates).toEqual([]);
	expect(bare.frame.rows.map(({ node }) => node.mark.shape)).toEqual(['worker', 'manager']);
	run('ufw allow 22; ufw enable');
	const open = tryPort(960);
	expect(open.text).toContain('Docker lets 8080 through from outside, bypassing ufw');
	expect(open.text).not.toContain('DOCKER-USER');
	expect(open.gates.map(wordsOf)).toEqual(['Docker lets 8080 through']);
	for (const said of [open.text, wordsOf(open.panel)])
		expect(said).toContain('published ports get past the firewall (ufw)');
	expect(open.text).toContain('"eth0 203.0.113.1","open: 22 8080; blocked: 2377 4789 7946"');
	expect(open.hops[0]!.end.x).toBeGreaterThan(open.gates[0]!.x + open.gates[0]!.width);
	run('iptables -I DOCKER-USER -i eth0 -j DROP');
	for (const width of [700, 960]) {
		const { gates, hops } = tryPort(width);
		expect(gates.map(wordsOf)).toEqual(['DOCKER-USER drops 8080']);
		expect(hops.at(-1)!.end.x).toBeLessThan(gates[0]!.x);
	}
});

test('a port that is closed while its task starts says so, unless that would give an answer away', () => {
	const story = Swarm.swarm(1, 1).do('docker service create -d --name db -p 6379:6379 redis', 0.5);
	const modelOf = (focus = {}): IngressViewModel => ingressView(story.world.view, () => 'worker', undefined, focus);
	for (const said of [wordsOf(layoutOf(modelOf()).panel), ingressText(modelOf(), 'en').sentence])
		expect(said).toContain('The port is closed while db.1 is starting.');
	for (const focus of [{ isAsked: true }, { hidesDiagnosis: true }]) expect(modelOf(focus).starting).toEqual([]);
	story.do('docker service ls', 30);
	expect(modelOf().starting).toEqual([]);
});

test.each([
	[2, 2, 'for node in mgr1 wrk1 wrk2; do curl $node:8080; curl $node:8080; done', 6],
	[2, 3, 'visitors 8080', 9],
	// This many lines would tangle, so only the shown request's port has all of its own.
	[4, 5, 'visitors 8080', 9]
])('with %i workers and %i replicas, every port passes on the requests of `%s`', (workers, replicas, line, onward) => {
	const story = Swarm.swarm(1, workers).do(
		`docker service create -d --name web -p 8080:80 --replicas ${replicas} nginx`
	);
	const { stops, hops, traffic } = layoutOf(ingressView(story.do(line, 30).world.view, () => 'worker'));
	const leaving = stops
		.filter(({ kind }) => kind === 'port')
		.map(({ x, y, width, height }) =>
			[...hops, ...traffic].filter(({ d }) => {
				const [fromX, fromY] = d.match(/[\d.]+/g)!.map(Number);
				return Math.hypot(fromX! - x - width, fromY! - y - height / 2) < 1;
			})
		);
	expect(leaving.filter(({ length }) => length === 0)).toEqual([]);
	expect(leaving.flat()).toHaveLength(onward);
});

test("a port in host mode has the constraint that keeps it closed on a node, unless that's being asked", () => {
	const flags = '-p mode=host,published=8081,target=80 --constraint node.role==worker';
	const story = Swarm.swarm(1, 1).do(`docker service create -d --name web ${flags} nginx`);
	for (const line of ['true', 'curl mgr1:8081']) {
		const view = ingressView(story.do(line, 1).world.view, () => 'worker');
		for (const said of [wordsOf(layoutOf(view).panel), ingressText(view, 'en').sentence])
			expect(said).toContain('Rules for web: only on workers.');
	}
	expect(ingressView(story.world.view, () => 'worker', undefined, { isAsked: true }).ruled).toEqual([]);
});

test("tasks show their containers' IDs once an answer has printed one, and no port moves for that", () => {
	const drawn = (image: string) => {
		const story = Swarm.swarm(1, 1).do(`docker service create -d --name web -p 8080:80 --replicas 5 ${image}`);
		const view = ingressView(story.do('curl mgr1:8080', 1).world.view, () => 'worker');
		layoutOf(view);
		const layout = ingressLayout(view, { ...SPACES[0]!, texts: CLUSTER_TEXTS.en });
		return { ...layout, id: view.flight!.text.replace('Hostname: ', '') };
	};
	const [whoami, nginx] = [drawn('traefik/whoami'), drawn('nginx')];
	expect(wordsOf(whoami.stops.findLast(({ stop }) => stop.isChosen)!)).toContain(whoami.id);
	expect(JSON.stringify(ingressText(whoami.view, 'en').tables.at(-1))).toContain(whoami.id);
	expect(nginx.stops.map(wordsOf).join()).not.toMatch(/[\da-f]{12}/);
	expect(whoami.stops.map(({ x }) => x)).toEqual(nginx.stops.map(({ x }) => x));
});

test('large boxes cross the rows, and no port or task moves for a request, a firewall or a failure', () => {
	const story = Swarm.swarm(1, 2).do(
		'docker service create -d --name web -p 8080:80 --replicas 2 --constraint node.role==worker nginx'
	);
	const places = new Set<string>();
	for (const line of [
		'true',
		'curl mgr1:8080',
		'fault block wrk2 4789',
		...Array<string>(2).fill('curl -m 1 mgr1:8080')
	]) {
		const view = ingressView(story.do(line, 2).world.view, () => 'worker');
		const layout = ingressLayout(view, { ...SPACES[0]!, texts: CLUSTER_TEXTS.en, canSend: true });
		expect(ingressProblems(layout)).toEqual([]);
		const boxes = layout.stops.filter(({ kind }) => kind !== 'client');
		places.add(JSON.stringify(boxes.map(({ x, y, width, height }) => [x, y, width, height])));
		for (const { labels } of boxes) expect(labels[0]!.font.px).toBe(14);
		const client = layout.stops.find(({ kind }) => kind === 'client');
		if (client) expect(boxes.at(-1)!.x - client.x).toBeGreaterThan(0.55 * layout.frame.headings.width);
	}
	expect([...places]).toHaveLength(1);
});
