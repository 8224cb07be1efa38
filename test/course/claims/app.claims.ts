// Checks the App diagram's services, attached resources, links, failures and counts.
import { vi, type MockInstance } from 'vitest';
import { arrange } from '../../../src/app/cluster/diagrams/app/arrange.ts';
import { overlap } from '../../../src/app/cluster/diagrams/layout/boxes.ts';
import { Manager } from '../../../src/core/swarm/manager/manager.ts';
import type { Service } from '../../../src/core/swarm/objects.ts';
import type { VisitFailure } from '../../../src/core/trace-events.ts';
import { appView, OUTSIDE, type AppResource } from '../../../src/core/view/app/app.ts';
import { CLUSTER_TEXTS } from '../../../src/languages/narration/cluster-texts.ts';
import type { Claims } from './claims.ts';
import { watchEarlySites } from './early-sites.ts';

const sorted = <T>(all: readonly T[]): T[] => [...new Set(all)].sort();
const namesOf = (all: readonly AppResource[], kind: string): string[] =>
	sorted(all.flatMap((one) => (one.kind === kind ? one.name : [])));
const networksOf = ({ spec }: Service): string[] =>
	[...(spec.task.networks ?? []), ...(spec.networks ?? [])].map(({ target }) => target);

let starts: MockInstance<Manager['start']>;
const managers = new WeakMap<Manager['api'], Manager>();

/**
 * Spies on `Manager.start` to get direct access to the managers. Going through an engine's API would take virtual time.
 * @returns a function that removes the spy
 */
export function watchManagers(): () => void {
	starts = vi.spyOn(Manager.prototype, 'start');
	return () => starts.mockRestore();
}

function managerOf(api: Manager['api']): Manager {
	for (const manager of starts.mock.contexts as Manager[]) managers.set(manager.api, manager);
	starts.mockClear();
	return managers.get(api)!;
}

export const claims: Claims = (world, compare) => {
	let step = world.view.step.number;
	let visits = 0;
	/**
	 * True while the diagram's request count can be compared with `visits`. Other external requests and service changes rule
	 * that out.
	 */
	let isCountable = true;
	let last: { failure?: VisitFailure; t: number } | undefined;
	let changedAt = 0;
	let drawn = '';
	let publishers: string[] = [];
	const early = watchEarlySites(world);
	world.sim.trace.listen((event) => {
		if (event.type === 'lesson.step' && event.number !== step)
			[step, visits, isCountable, last] = [event.number, 0, true, undefined];
		if (event.type === 'visit' && !early.has(event.site)) [visits, last] = [visits + 1, event];
		if (event.type === 'journey' && event.by !== 'visitor' && event.from.kind !== 'container') isCountable = false;
		if (event.type !== 'service.change') return;
		changedAt = event.t;
		if (visits > 0) isCountable = false;
	});
	return () => {
		const leader = world.machines.find(({ hostname }) => hostname === world.view.leader()?.machine);
		const swarm = leader?.engine.swarm;
		if (!swarm?.local().controlAvailable || swarm.local().error) return;
		const { store } = managerOf(swarm.control());
		const view = appView(world.view);
		const services = store.all('service');
		const boxes = view.boxes.filter(({ kind }) => kind === 'service');
		const containers = world.machines.flatMap(({ isOn, engine }) =>
			isOn ? [...engine['options'].disk.containers.values()] : []
		);
		compare('services', 'the services', sorted(boxes.map(({ id }) => id)), sorted(services.map(({ id }) => id)));
		for (const { id, name, ports, networks, belongings, tasks } of boxes) {
			const service = store.get('service', id);
			if (!service) continue;
			const published = (service.endpoint?.ports ?? service.spec.endpoint?.ports ?? []).flatMap(
				({ publishedPort }) => publishedPort || []
			);
			compare('ports', `the ports of ${name}`, sorted(ports.map((port) => parseInt(port))), sorted(published));
			// After an update, a service stays on its old network until the allocator has released its virtual IP.
			const withAddress = (service.endpoint?.virtualIps ?? []).map(({ networkId }) => networkId);
			const on = [...new Set([...networksOf(service), ...withAddress])]
				.flatMap((one) => store.get('network', one) ?? [])
				.filter(({ spec }) => !spec.ingress);
			compare(
				'networks',
				`the networks of ${name}`,
				sorted(networks),
				sorted(on.map(({ spec }) => spec.annotations.name))
			);
			for (const kind of ['secret', 'config'] as const) {
				const own = service.spec.task.container?.[`${kind}s`] ?? [];
				compare(`${kind}s`, `the ${kind}s of ${name}`, namesOf(belongings, kind), sorted(own.map((one) => one.name)));
			}
			for (const task of tasks.filter(({ state }) => state === 'running')) {
				const container = containers.find(({ config }) => config.Labels?.['com.docker.swarm.task.id'] === task.id);
				compare('running tasks', task.name, 'running', container?.status);
			}
			for (const volume of belongings.filter((one) => one.volume?.kind === 'named'))
				for (const { hostname, engine } of world.machines.filter((one) => volume.machines.includes(one.hostname)))
					compare('volumes', `${volume.name} on ${hostname}`, true, engine['options'].disk.volumes.has(volume.name));
		}
		for (const kind of ['secret', 'config'] as const) {
			const used = services.flatMap(({ spec }) => spec.task.container?.[`${kind}s`] ?? []).map(({ name }) => name);
			const all = store.all(kind).map(({ spec }) => spec.annotations.name);
			if (all.length > 0)
				compare(
					'unused objects',
					`unused ${kind}s`,
					namesOf(view.unused, kind),
					sorted(all.filter((name) => !used.includes(name)))
				);
		}
		for (const { key, from, to, failure, isFailing } of view.links) {
			const [a, b] = [from, to].map((end) => services.find(({ spec }) => `service ${spec.annotations.name}` === end));
			if (a && b && isFailing && failure?.why === 'no common network')
				compare(
					'missing networks',
					key,
					[],
					networksOf(a).filter((id) => networksOf(b).includes(id))
				);
		}
		// Stop comparing counts once a service unpublishes its ports: the diagram drops its link, although old tasks may still answer.
		const before = publishers;
		publishers = services.flatMap(({ id, endpoint }) => (endpoint?.ports?.length ? id : []));
		if (before.some((id) => !publishers.includes(id))) isCountable = false;
		const entering = view.links.filter(({ from }) => from === OUTSIDE);
		if (isCountable && visits > 0)
			compare(
				'counts',
				'the visits',
				entering.reduce((sum, { passed, failed }) => sum + passed + failed, 0),
				visits
			);
		const reasons = view.links.flatMap(({ isFailing, failure }) => (isFailing ? failure!.why : []));
		if (last?.failure && world.sim.now - last.t < 500 && last.t - changedAt > 30_000) {
			const { why } = last.failure;
			const isNamed = why === 'refused login' || why === 'not listening' || why === 'content';
			compare('failures', `a cross for "${why}"`, isNamed ? reasons.includes(why) : reasons.length > 0, true);
		}
		const structure = [...view.boxes, ...view.links].map(({ key }) => key).join();
		if (structure === drawn) return;
		drawn = structure;
		const placed = [
			...arrange(view, { width: 960, height: 260, isPhone: false }, new Map(), CLUSTER_TEXTS.en).boxes.values()
		];
		compare(
			'layouts',
			'boxes that overlap',
			placed.filter((a) => placed.some((b) => a !== b && overlap(a, b))).length,
			0
		);
	};
};
