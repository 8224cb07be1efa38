import type { TestFacts } from '../run/test-goal.ts';
import { unknownWord } from '../lesson-error.ts';
import type { FileFacts, ServiceFacts, Snapshot } from '../snapshot/snapshot.ts';

type Fields<T> = Readonly<Record<keyof T, true>>;
type Each<K extends 'machines' | 'nodes' | 'networks'> = Snapshot[K][string];
type Item<K extends 'tasks' | 'requests' | 'programs' | 'commands'> = Snapshot[K][number];

const SWARM: Fields<Snapshot['swarm']> = {
	id: true,
	active: true,
	nodes: true,
	managers: true,
	reachable: true,
	leader: true,
	quorum: true,
	split: true,
	term: true,
	autolock: true,
	workerToken: true,
	managerToken: true,
	unlockKey: true,
	secretTexts: true
};
const MACHINES: Fields<Each<'machines'>> = {
	up: true,
	powered: true,
	installed: true,
	since: true,
	swarm: true,
	node: true,
	manager: true,
	containers: true,
	running: true,
	ports: true,
	firewall: true,
	exposed: true,
	blocked: true,
	closed: true,
	hostPorts: true,
	programs: true,
	images: true,
	logDriver: true,
	era: true,
	volumes: true
};
const NODES: Fields<Each<'nodes'>> = {
	id: true,
	role: true,
	availability: true,
	state: true,
	since: true,
	leader: true,
	address: true,
	labels: true
};
const SERVICES: Fields<ServiceFacts> = {
	image: true,
	mode: true,
	desired: true,
	running: true,
	outdated: true,
	fewest: true,
	mostDown: true,
	pending: true,
	failed: true,
	ports: true,
	targets: true,
	on: true,
	update: true,
	parallelism: true,
	delay: true,
	rollbackParallelism: true,
	logDriver: true,
	publish: true,
	networks: true,
	id: true,
	digest: true,
	stack: true,
	args: true,
	env: true,
	labels: true,
	hostname: true,
	secrets: true,
	configs: true,
	mounts: true,
	constraints: true,
	spread: true,
	maxPerNode: true,
	reserved: true,
	limit: true,
	healthcheck: true,
	order: true,
	onFailure: true,
	monitor: true,
	grace: true,
	stopSignal: true,
	restart: true,
	maxAttempts: true,
	logOptions: true
};
const TASKS: Fields<Item<'tasks'>> = {
	name: true,
	service: true,
	slot: true,
	node: true,
	state: true,
	desired: true,
	error: true,
	image: true,
	id: true,
	created: true,
	since: true,
	running: true,
	health: true,
	data: true
};
const REQUESTS: Fields<Item<'requests'>> = {
	via: true,
	from: true,
	port: true,
	ok: true,
	status: true,
	service: true,
	task: true,
	node: true,
	replica: true,
	text: true,
	time: true
};
const PROGRAMS: Fields<Item<'programs'>> = {
	machine: true,
	container: true,
	name: true,
	args: true,
	files: true,
	code: true,
	started: true,
	ended: true,
	docker: true
};
const COMMANDS: Fields<Item<'commands'>> = { machine: true, line: true, code: true, docker: true };
const FILES: Fields<FileFacts> = { text: true, data: true, valid: true, since: true, deployed: true };
const TEST: Fields<TestFacts> = { since: true, served: true, failed: true, output: true, code: true };

const MAPS: Readonly<Record<string, object>> = { machines: MACHINES, nodes: NODES, services: SERVICES };
const LISTS: Readonly<Record<string, object>> = {
	tasks: TASKS,
	requests: REQUESTS,
	programs: PROGRAMS,
	commands: COMMANDS
};

/**
 * Finds a field that the snapshot doesn't have. An expression with such a field would always be false, without any error.
 * @returns the message for the author, or undefined
 */
export function unknownField(expression: string): string | undefined {
	const source = expression.replace(/'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"/g, "''");
	const used: [where: string, fields: object, name: string][] = [];
	for (const [, name] of source.matchAll(/(?<![\w.])(?:before\.)?swarm\.(\w+)/g)) used.push(['swarm', SWARM, name!]);
	for (const [, name] of source.matchAll(/(?<![\w.])(?:before\.)?files\[[^\]]*\]\.(\w+)/g))
		used.push(['files', FILES, name!]);
	for (const [, map, name] of source.matchAll(
		/(?<![\w.])(?:before\.)?(machines|nodes|services)(?:\.\w+|\[[^\]]*\])\.(\w+)/g
	))
		used.push([map!, MAPS[map!]!, name!]);
	const items = new Set<string>();
	for (const [, list, item] of source.matchAll(
		/(?<![\w.])(?:before\.)?(tasks|requests|programs|commands)\.\w+\((\w+),/g
	)) {
		if (items.has(item!)) continue;
		items.add(item!);
		if (clashes(source, item!)) continue;
		for (const [, name] of source.matchAll(new RegExp(`(?<![\\w.])${item!}\\.(\\w+)`, 'g')))
			used.push([list!, LISTS[list!]!, name!]);
	}
	if (!/\(test,/.test(source))
		for (const [, name] of source.matchAll(/(?<![\w.])test\.(\w+)/g)) used.push(['test', TEST, name!]);
	const wrong = used.find(([, fields, name]) => !Object.hasOwn(fields, name));
	return wrong && unknownWord(`\`${wrong[0]}\` has no field \`${wrong[2]}\``, wrong[2], Object.keys(wrong[1]));
}

/**
 * Returns true if the loop variable `item` is used with more than one list. Its fields can't be checked then without a
 * full parser.
 */
function clashes(source: string, item: string): boolean {
	const lists = [...source.matchAll(new RegExp(`\\b(\\w+)\\.\\w+\\(${item},`, 'g'))].map(([, list]) => list);
	return new Set(lists).size > 1;
}
