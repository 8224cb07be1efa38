// Compares classic Swarm's diagrams with their text alternatives, element by element, while a cluster is being built.
import { render } from 'svelte/server';
import { describe, expect, it } from 'vitest';
import ClassicDiagram from '../../../../src/app/cluster/diagrams/classic/ClassicDiagram.svelte';
import DiscoveryDiagram from '../../../../src/app/cluster/diagrams/classic/DiscoveryDiagram.svelte';
import ScheduleDiagram from '../../../../src/app/cluster/diagrams/classic/ScheduleDiagram.svelte';
import { classicViewModel } from '../../../../src/core/view/classic/architecture.ts';
import { discoveryViewModel } from '../../../../src/core/view/classic/discovery.ts';
import { scheduleViewModel } from '../../../../src/core/view/classic/schedule.ts';
import { classicText, discoveryText, scheduleText } from '../../../../src/languages/narration/classic-text.ts';
import { ClassicWorld } from '../../../real/vectors/classic/world.ts';

const all = (html: string, attribute: string): string[] =>
	[...html.matchAll(new RegExp(` ${attribute}="([^"]*)"`, 'g'))].map((m) => m[1]!);
const unescape = (text: string): string =>
	text.replaceAll('&quot;', '"').replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&');
const LANGUAGES = ['en', 'zh-CN'] as const;
const SIZES = ['focus', 'phone', 'peek'] as const;

/** The stages of building the cluster, each with its name and the actions that lead to it. */
const STAGES: readonly (readonly [string, (world: ClassicWorld) => void])[] = [
	['nothing', () => {}],
	[
		'an agent and two managers',
		(world) => {
			const url = 'consul://192.168.0.50:8500/c';
			world.run('laptop', `swarm join --advertise 192.168.0.42:2375 ${url} > /dev/null 2>&1 &`);
			world.run(
				'kv',
				`swarm manage --replication --advertise 192.168.0.50:4000 -H tcp://192.168.0.50:4000 ${url} > /dev/null 2>&1 &`
			);
			world.manage();
		}
	],
	['a container', (world) => void world.run('laptop', 'docker run -d --name fast -e constraint:storage==ssd redis')],
	['a refusal', (world) => void world.run('laptop', 'docker run -d -e constraint:storage==nvme redis')],
	[
		'a lost node',
		(world) => {
			world.world.fault('stop node-0');
			world.wait(300_000);
			world.run('laptop', 'docker ps');
		}
	]
];

it('keeps the lines to the client and the nodes after a request, and shows lists that learners write', () => {
	const world = new ClassicWorld('1.2.5');
	world.manage();
	world.run('laptop', 'docker run -d --name fast -e constraint:storage==ssd redis');
	const { view, sim } = world.world;
	const { links, flights, nodes } = classicViewModel(view, sim.now + 60_000);
	expect(flights).toEqual([]);
	expect(links).toHaveLength(1 + nodes.length);
	expect(links.filter(({ state }) => state === 'used').map(({ side }) => side)).toEqual(['client', 'node']);

	world.run('laptop', 'echo 192.168.0.42:2375 > /tmp/hosts; swarm list file:///tmp/hosts');
	world.run('laptop', 'swarm join --advertise 192.168.0.43:2375 file:///tmp/hosts > /dev/null 2>&1 &');
	world.wait(1000);
	expect(discoveryViewModel(view, sim.now).places.find(({ kind }) => kind === 'file')).toMatchObject({
		entries: [{ value: '192.168.0.42:2375' }],
		writers: [],
		refused: { machine: 'laptop', address: '192.168.0.43:2375' }
	});
});

it('a refusal ends once its address is on the list', () => {
	const world = new ClassicWorld('1.2.5');
	world.run('laptop', 'echo 192.168.0.42:2375 > /tmp/hosts');
	world.run('laptop', 'swarm manage -H tcp://0.0.0.0:4000 --heartbeat 1s file:///tmp/hosts > /dev/null 2>&1 &');
	world.run('laptop', 'swarm join --advertise 192.168.0.43:2375 file:///tmp/hosts > /dev/null 2>&1 &');
	world.wait(500);
	const now = () => discoveryViewModel(world.world.view, world.world.sim.now);
	expect(now().places[0]!.refused).toBeDefined();
	world.run('laptop', 'echo 192.168.0.43:2375 >> /tmp/hosts');
	world.wait(5000);
	expect(now().places[0]!.refused).toBeUndefined();
	expect(now().hosts.map(({ state }) => state)).toEqual(['listed', 'listed', 'missing']);
});

describe.each(LANGUAGES)('in %s', (language) => {
	it('every node, manager, row, key and decision of the text is drawn, at each size, and no coordinate is missing', () => {
		const world = new ClassicWorld('1.2.5');
		let marks = 0;
		for (const [name, act] of STAGES) {
			act(world);
			const cluster = world.world.view;
			const { now } = world.world.sim;
			for (const size of SIZES) {
				const given = { size, language, now, speed: 1, playing: false, onfocus: () => {}, onmenu: () => {} };
				const swarm = classicViewModel(cluster, now);
				const schedule = scheduleViewModel(cluster.classic);
				const discovery = discoveryViewModel(cluster, now);
				const bodies = [
					render(ClassicDiagram, { props: { ...given, view: swarm } }).body,
					render(ScheduleDiagram, { props: { ...given, view: schedule } }).body,
					render(DiscoveryDiagram, { props: { ...given, view: discovery } }).body
				] as const;
				for (const body of bodies) {
					expect(body, `${name}, ${size}`).not.toMatch(/NaN|undefined|Infinity/);
					expect(body, `${name}, ${size}`).not.toMatch(/(?:width|height|r)="-/);
				}
				expect(all(bodies[0], 'data-state'), name).toEqual(swarm.nodes.map(({ state }) => state));
				expect(all(bodies[0], 'data-role'), name).toEqual(
					classicText(swarm, language).tables.length > 1 && swarm.managers.length > 0
						? classicText(swarm, language).tables[0]!.rows.map(({ cells }) => cells[2])
						: []
				);
				expect(all(bodies[0], 'data-flight'), name).toEqual(swarm.flights.map(({ number }) => String(number)));
				const alternatives = [classicText(swarm, language), scheduleText(schedule, language)];
				expect(unescape(bodies[0]), name).toContain(alternatives[0]!.sentence);
				if (schedule.decision) {
					expect(unescape(bodies[1]), name).toContain(alternatives[1]!.sentence);
					expect(all(bodies[1], 'data-passed').map(Number), name).toEqual(
						schedule.decision.rows.map(({ passed }) => passed)
					);
					expect(all(bodies[1], 'data-chosen'), name).toEqual(
						schedule.decision.chosen === '' ? [] : [schedule.decision.chosen]
					);
				}
				if (size !== 'peek') {
					const keys = discovery.places.flatMap(({ entries }) => entries.map(({ key, value }) => key || value));
					expect(all(bodies[2], 'data-key'), name).toEqual(keys);
					expect(all(bodies[2], 'data-host'), name).toEqual(discovery.hosts.map(({ state }) => state));
					if (keys.length > 0) expect(bodies[2], name).toContain(discoveryText(discovery, language).sentence);
				}
				marks += bodies.reduce((sum, body) => sum + all(body, 'data-mark').length, 0);
			}
		}
		console.log(`${marks} marks in ${STAGES.length} stages`);
		expect(marks).toBeGreaterThan(60);
		expect(classicViewModel(world.world.view, world.world.sim.now).nodes[0]?.state).toBe('Unhealthy');
	});
});
