import type { ServiceSummary, TaskSummary } from '../../trace-events.ts';
import { addLinkSettings } from './link-settings.ts';
import { addTraffic, type AppFailure, type RequestPath } from './traffic.ts';
import { byName } from '../by-name.ts';
import type { ClusterView } from '../cluster.ts';
import { blockedFromOutside } from '../ingress/firewall.ts';
import { isRunning, runningTasks } from '../running.ts';
import { blockingSettings, type Setting } from '../diagnosis/settings.ts';
import { withoutStack } from '../stacks.ts';
import { isEnded } from '../task-states.ts';
import { shortImage } from '../versions.ts';
import { volumesOn, type VolumeMark } from '../replicas/volumes.ts';
import { wiringOf } from './wiring.ts';

/** View model of the App diagram: the services, their resources, and the links between them. */
export interface AppViewModel {
	inSwarm: boolean;
	/** True if the outside traffic includes simulated visitors. */
	hasVisitors: boolean;
	boxes: AppBox[];
	links: AppLink[];
	/** Stack names. Stacks with failed requests come first, then the most recently changed. */
	stacks: string[];
	/** Secrets and configs that no service uses. */
	unused: AppResource[];
	/** The learner's overlay networks, if there's no service to show them with. */
	idleNetworks?: string[];
	/** The latest request on each distinct path, oldest first. */
	trips: RequestPath[];
}

export interface AppBox {
	/** Unique key, made from the box's kind and name. */
	key: string;
	/**
	 * 'outside' stands for all external clients: simulated visitors, the browser and terminals. 'stack' is a collapsed
	 * stack.
	 */
	kind: 'outside' | 'service' | 'container' | 'stack';
	/** The service's ID, or '' for other kinds of box. */
	id: string;
	name: string;
	/** The name without the stack prefix. */
	short: string;
	stack: string;
	/** The machine of a standalone container, or '' for other kinds of box. */
	machine: string;
	image: string;
	order: number;
	tasks: { id: string; name: string; state: 'running' | 'done' | 'waiting' }[];
	running: number;
	wanted: number;
	/** The latest task error if the service is missing tasks, and otherwise ''. */
	error: string;
	/** The settings that prevent the service's tasks from running, or cause its requests to fail. */
	settings: Setting[];
	updateState: string;
	/** Labels of the published ports, such as '80', '53/udp' or '443 host'. */
	ports: string[];
	/** The published ports that a firewall blocks for outside clients on every machine. */
	blockedPorts: string[];
	/** The published ports that are blocked on only some machines, with the names of those machines. */
	partlyBlocked: { port: string; machines: string[] }[];
	/** Names of the attached networks. Excludes ingress, which has no service discovery. */
	networks: string[];
	belongings: AppResource[];
	/** Number of services in a collapsed stack. `hidesFailure` is true if requests between them are failing. */
	members: number;
	hidesFailure: boolean;
	/** The fire drill's findings for this service, already translated. */
	findings?: readonly { text: string; isError: boolean }[];
	seq: number | undefined;
}

export interface AppResource {
	kind: 'secret' | 'config' | 'volume';
	name: string;
	/** The machines that have this volume. Empty for secrets and configs, or if unknown. */
	machines: string[];
	volume?: VolumeMark;
	/** Set on a secret if its service is involved in a failed login. */
	isSuspect?: true;
}

export interface AppLink {
	key: string;
	/** Keys of the source and destination boxes. `to` is '' if the destination doesn't exist. */
	from: string;
	to: string;
	/**
	 * What the link was inferred from: a published port, a Traefik label, an environment variable, or observed requests.
	 */
	basis: 'port' | 'label' | 'variable' | 'requests';
	/** The addresses that the sender uses, such as 'shop.test' or 'db:3306'. */
	names: string[];
	/** Number of requests that crossed this link successfully during the current lesson step. */
	passed: number;
	failed: number;
	/** The most recent failure on this link. `isFailing` is true while it still applies. */
	failure?: AppFailure;
	isFailing: boolean;
}

export const OUTSIDE = 'outside';

export function appView(view: ClusterView): AppViewModel {
	const store = view.bestStore();
	const services = [...(store?.services.values() ?? [])];
	const tasks = Map.groupBy([...(store?.tasks.values() ?? [])], ({ serviceId }) => serviceId);
	const running = runningTasks(view);
	const volumes = [...view.machines.keys()].flatMap((machine) => volumesOn(view, machine, services));
	const wirings = services.map((service) => wiringOf(service, services));
	const boxes = new Map([[OUTSIDE, emptyBox(OUTSIDE, 'outside', '')]]);
	const links = new Map<string, AppLink>();
	const declare = (from: string, to: string, basis: AppLink['basis'], names: string[]): void => {
		const link = { ...emptyLink(from, to, ''), basis, names };
		links.set(link.key, link);
	};
	const keyOf = (id: string): string => `service ${store?.services.get(id)?.name}`;
	for (const [i, service] of services.entries()) {
		const { secrets = [], configs = [], mounts = [], uses = [], proxies = [] } = wirings[i] ?? {};
		const box = {
			...boxOf(service, view),
			...tasksOf(service, tasks.get(service.id) ?? [], view.seenBy === '' ? running : undefined),
			settings: blockingSettings(service, tasks.get(service.id) ?? [], view),
			belongings: [...named('secret', secrets), ...named('config', configs), ...volumesOf(service, mounts, volumes)]
		};
		boxes.set(box.key, box);
		if (box.ports.length > 0) declare(OUTSIDE, box.key, 'port', []);
		for (const { id, names } of uses) declare(box.key, keyOf(id), 'variable', names);
		for (const { id, names } of proxies) declare(keyOf(id), box.key, 'label', names);
	}
	const trips = addTraffic(view, boxes, links);
	const all = [...links.values()].filter((link) => !isGone(link, boxes)).sort((a, b) => byName(a.key, b.key));
	for (const box of boxes.values()) addBlockedPorts(box, view);
	for (const link of all) addLinkSettings(link, boxes, view);
	if (!all.some(({ from }) => from === OUTSIDE)) boxes.delete(OUTSIDE);
	const unused = (kind: 'secrets' | 'configs'): string[] =>
		[...(store?.[kind].values() ?? [])].filter((name) => wirings.every((one) => one && !one[kind].includes(name)));
	return {
		inSwarm: store !== undefined,
		hasVisitors: [...view.visitors.values()].some(({ everyMs, toldAt }) => everyMs > 0 || toldAt > view.step.at),
		boxes: [...boxes.values()].sort((a, b) => byName(a.name, b.name)),
		links: all,
		stacks: stacksOf(boxes, all, view),
		unused: [...named('secret', unused('secrets')), ...named('config', unused('configs'))],
		idleNetworks:
			boxes.size > 0
				? []
				: [...(store?.networks.values() ?? [])]
						.filter(({ ingress, driver }) => !ingress && driver === undefined)
						.map(({ name }) => name)
						.sort(byName),
		trips
	};
}

export function emptyBox(key: string, kind: AppBox['kind'], name: string): AppBox {
	return {
		key,
		kind,
		id: '',
		name,
		short: name,
		stack: '',
		machine: '',
		image: '',
		order: 0,
		tasks: [],
		running: 0,
		wanted: 0,
		error: '',
		settings: [],
		updateState: '',
		ports: [],
		blockedPorts: [],
		partlyBlocked: [],
		networks: [],
		belongings: [],
		members: 0,
		hidesFailure: false,
		seq: undefined
	};
}

/**
 * Creates a link without traffic.
 * @param name the requested name, which keeps the key unique if `to` is ''
 */
export function emptyLink(from: string, to: string, name: string): AppLink {
	const key = `${from} > ${to || `? ${name}`}`;
	return { key, from, to, basis: 'requests', names: [], passed: 0, failed: 0, isFailing: false };
}

export const shareNetwork = (a: AppBox, b: AppBox): boolean => a.networks.some((name) => b.networks.includes(name));

function addBlockedPorts(box: AppBox, view: ClusterView): void {
	for (const label of box.ports.filter((one) => !one.includes('/'))) {
		const port = parseInt(label);
		const machines = blockedFromOutside(view, port).map(({ machine }) => machine);
		if (machines.length === 0) continue;
		const publishers = [...view.machines.values()].filter(
			({ ports, hasLostPorts }) => !hasLostPorts && ports.some((one) => one.port === port)
		);
		if (publishers.every(({ name }) => machines.includes(name))) box.blockedPorts.push(label);
		else box.partlyBlocked.push({ port: label, machines });
	}
}

/** Returns true if the link comes from outside and firewalls block all of the destination's ports. */
export function isBlocked({ from, to }: AppLink, { boxes }: AppViewModel): boolean {
	const box = from === OUTSIDE ? boxes.find(({ key }) => key === to) : undefined;
	return !!box?.ports.length && box.blockedPorts.length === box.ports.length;
}

/**
 * Returns true if a link that was only inferred from requests no longer works, because its port or shared network has
 * been removed.
 */
function isGone({ from, to, basis, isFailing }: AppLink, boxes: ReadonlyMap<string, AppBox>): boolean {
	const [sender, receiver] = [boxes.get(from)!, boxes.get(to)];
	if (basis !== 'requests' || isFailing || receiver?.kind !== 'service') return false;
	if (receiver.ports.length > 0 || receiver.networks.includes('host')) return false;
	return from === OUTSIDE || (sender.kind === 'service' && !shareNetwork(sender, receiver));
}

function boxOf(service: ServiceSummary, view: ClusterView): AppBox {
	const { id, name, stack = '', image, order, ports, networks = [], updateState } = service;
	const known = view.bestStore()!.networks;
	return {
		...emptyBox(`service ${name}`, 'service', name),
		id,
		short: withoutStack(service),
		stack,
		image: shortImage(image),
		order,
		updateState,
		ports: ports
			.filter(({ published }) => published > 0)
			.map(
				({ published, protocol, mode }) =>
					`${published}${protocol === 'tcp' ? '' : `/${protocol}`}${mode === 'host' ? ' host' : ''}`
			)
			.sort(byName),
		networks: networks
			.flatMap((network) => known.get(network.id) ?? [])
			.flatMap((network) => (network.ingress ? [] : network.name))
			.sort(byName),
		seq: view.seqOf(`service ${id}`)
	};
}

/**
 * Summarises a service's tasks for its box.
 * @param containers IDs of the tasks whose containers are running, or undefined to trust the states in the manager's
 * store
 */
function tasksOf(
	{ mode, replicas }: ServiceSummary,
	all: readonly TaskSummary[],
	containers: ReadonlySet<string> | undefined
): Pick<AppBox, 'tasks' | 'running' | 'wanted' | 'error'> {
	const isJob = mode.endsWith('-job');
	const isCurrent = ({ desired }: TaskSummary): boolean => !isEnded(desired) || desired === 'complete';
	const up = all.filter((task) =>
		containers ? isRunning(task, containers) : task.state === 'running' && isCurrent(task)
	);
	const done = isJob ? all.filter((task) => task.state === 'complete' && isCurrent(task)) : [];
	const wanted = mode.startsWith('global') ? new Set(all.filter(isCurrent).map(({ nodeId }) => nodeId)).size : replicas;
	const missing = Math.max(0, wanted - up.length - done.length);
	const there = new Set([...up, ...done]);
	const waiting = all.filter((task) => isCurrent(task) && !there.has(task)).slice(0, missing);
	const replaced = new Set(waiting.map(({ replaces }) => replaces));
	const suspects = waiting.length > 0 ? [...all.filter(({ id }) => replaced.has(id)), ...waiting] : all.slice(-1);
	const as = (state: AppBox['tasks'][number]['state'], some: TaskSummary[]) =>
		some.map(({ id, name }) => ({ id, name, state }));
	return {
		tasks: [...as('done', done), ...as('running', up), ...as('waiting', waiting)],
		running: up.length,
		wanted,
		error: missing > 0 ? (suspects.findLast(({ err }) => err !== '')?.err ?? '') : ''
	};
}

function named(kind: AppResource['kind'], names: readonly string[]): AppResource[] {
	return [...new Set(names)].sort(byName).map((name) => ({ kind, name, machines: [] }));
}

/** Returns the volumes that a service is using, has left data in, or only declares in its spec. */
function volumesOf({ name }: ServiceSummary, mounts: readonly string[], all: readonly VolumeMark[]): AppResource[] {
	const isOwn = (task: string): boolean => task.replace(/\.[^.]*$/, '') === name;
	const own = all
		.filter(({ users, lastUser, hasData }) => users.some(isOwn) || (hasData && isOwn(lastUser)))
		.sort((a, b) => Number(b.users.length > 0) - Number(a.users.length > 0));
	const alike = Map.groupBy(own, (one) =>
		JSON.stringify([one.kind === 'anonymous' ? '' : one.name, one.content, one.users.length > 0])
	);
	return [
		...[...alike.values()].map((same): AppResource => {
			const volume = same[0]!;
			return { kind: 'volume', name: volume.name, machines: [...new Set(same.map(({ machine }) => machine))], volume };
		}),
		...named(
			'volume',
			mounts.filter((source) => !own.some((one) => one.name === source))
		)
	];
}

function stacksOf(boxes: ReadonlyMap<string, AppBox>, links: readonly AppLink[], view: ClusterView): string[] {
	const troubled = new Set(links.flatMap(({ failed, from, to }) => (failed > 0 ? boxes.get(to || from)!.stack : [])));
	const changedAt = ({ id }: AppBox): number => view.changedAt.get(id) ?? 0;
	const stacked = [...boxes.values()].filter(({ stack }) => stack !== '');
	stacked.sort((a, b) => Number(troubled.has(b.stack)) - Number(troubled.has(a.stack)) || changedAt(b) - changedAt(a));
	return [...new Set(stacked.map(({ stack }) => stack))];
}
