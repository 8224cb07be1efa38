// The fields that expressions can read, and the values that some of them can have.
import type { ResourceAmount, TaskStateName } from '../../trace-events.ts';
import type { TestFacts } from '../run/test-goal.ts';
import type { ProgramFacts } from '../snapshot/programs.ts';
import type { FileFacts, ServiceFacts, Snapshot } from '../snapshot/snapshot.ts';
import type { VisitorFacts } from '../snapshot/visitor-facts.ts';
import { ANY, ITEM } from './reads.ts';

/** What's known about a value. A shape without any of these keys can be anything. */
export interface Shape {
	fields?: Readonly<Record<string, Shape>>;
	/** A map's values, whose keys are names. */
	named?: Shape;
	items?: Shape;
	values?: readonly string[];
}

const _: Shape = {};
const NAMES: Shape = { named: _ };
const record = <T>(fields: Readonly<Record<keyof T, Shape>>): Shape => ({ fields });
const oneOf = <Value extends string>(...values: Value[]): Shape => ({ values });

const TASK_STATE = oneOf<TaskStateName>(
	'new',
	'pending',
	'assigned',
	'accepted',
	'preparing',
	'ready',
	'starting',
	'running',
	'complete',
	'shutdown',
	'failed',
	'rejected',
	'remove',
	'orphaned'
);
const RESOURCES = record<ResourceAmount>({ cpus: _, memory: _ });
const VISITORS: Record<keyof VisitorFacts, Shape> = {
	on: _,
	served: _,
	failed: _,
	failing: _,
	since: _,
	streak: _,
	why: _
};

const SWARM = record<Snapshot['swarm']>({
	id: _,
	active: _,
	nodes: _,
	managers: _,
	reachable: _,
	leader: _,
	quorum: _,
	split: _,
	term: _,
	autolock: _,
	workerToken: _,
	managerToken: _,
	unlockKey: _,
	secretTexts: NAMES
});
const MACHINE = record<Snapshot['machines'][string]>({
	up: _,
	powered: _,
	installed: _,
	since: _,
	stops: _,
	swarm: oneOf('inactive', 'pending', 'active', 'error', 'locked'),
	node: _,
	manager: _,
	containers: _,
	running: _,
	ports: _,
	firewall: _,
	exposed: _,
	blocked: _,
	closed: _,
	hostPorts: _,
	programs: _,
	images: _,
	logDriver: _,
	era: _,
	volumes: { named: record<Snapshot['machines'][string]['volumes'][string]>({ kind: _, count: _, unit: _ }) }
});
const NODE = record<Snapshot['nodes'][string]>({
	id: _,
	role: oneOf('manager', 'worker'),
	availability: oneOf('active', 'pause', 'drain'),
	state: oneOf('unknown', 'down', 'ready', 'disconnected'),
	since: _,
	leader: _,
	address: _,
	labels: NAMES
});
const SERVICE = record<ServiceFacts>({
	image: _,
	mode: oneOf('replicated', 'global', 'replicated-job', 'global-job'),
	desired: _,
	running: _,
	outdated: _,
	fewest: _,
	mostDown: _,
	pending: _,
	failed: _,
	ports: _,
	targets: NAMES,
	on: NAMES,
	update: oneOf('', 'updating', 'paused', 'completed', 'rollback_started', 'rollback_paused', 'rollback_completed'),
	parallelism: _,
	delay: _,
	rollbackParallelism: _,
	logDriver: _,
	publish: { items: oneOf('ingress', 'host') },
	networks: _,
	id: _,
	digest: _,
	stack: _,
	args: _,
	env: NAMES,
	labels: NAMES,
	hostname: _,
	secrets: _,
	configs: _,
	mounts: { items: record<Required<ServiceFacts>['mounts'][number]>({ type: _, source: _, target: _, shared: _ }) },
	constraints: _,
	spread: _,
	maxPerNode: _,
	reserved: RESOURCES,
	limit: RESOURCES,
	healthcheck: _,
	order: oneOf('stop-first', 'start-first'),
	onFailure: oneOf('pause', 'continue', 'rollback'),
	monitor: _,
	grace: _,
	stopSignal: _,
	restart: oneOf('any', 'on-failure', 'none'),
	maxAttempts: _,
	logOptions: NAMES
});
const NETWORK = record<Snapshot['networks'][string]>({
	subnet: _,
	attachable: _,
	internal: _,
	encrypted: _,
	mtu: _,
	ingress: _
});
const TASK = record<Snapshot['tasks'][number]>({
	name: _,
	service: _,
	slot: _,
	node: _,
	state: TASK_STATE,
	desired: TASK_STATE,
	error: _,
	image: _,
	id: _,
	created: _,
	since: _,
	running: _,
	health: oneOf('', 'starting', 'healthy', 'unhealthy'),
	data: { items: record<Snapshot['tasks'][number]['data'][number]>({ count: _, unit: _ }) }
});
const REQUEST = record<Snapshot['requests'][number]>({
	via: _,
	from: _,
	port: _,
	ok: _,
	status: _,
	service: _,
	task: _,
	node: _,
	replica: _,
	text: _,
	time: _
});
const PROGRAM = record<ProgramFacts>({
	machine: _,
	container: _,
	name: _,
	args: _,
	files: _,
	code: _,
	started: _,
	ended: _,
	docker: _
});

type Classic = Snapshot['classic'];
const CLASSIC = record<Classic>({
	tokens: _,
	registered: _,
	services: _,
	agents: _,
	managers: {
		named: record<Classic['managers'][string]>({ machine: _, role: _, primary: _, strategy: _, nodes: NAMES })
	},
	placed: { items: record<Classic['placed'][number]>({ name: _, image: _, node: _, strategy: _, time: _ }) },
	refused: _,
	answers: { items: record<Classic['answers'][number]>({ from: _, method: _, path: _, status: _ }) }
});

const SNAPSHOT: Record<keyof Snapshot, Shape> = {
	time: _,
	clock: _,
	machines: { named: MACHINE },
	swarm: SWARM,
	nodes: { named: NODE },
	services: { named: SERVICE },
	networks: { named: NETWORK },
	secrets: _,
	configs: _,
	files: { named: record<FileFacts>({ text: _, data: _, valid: _, since: _, deployed: _ }) },
	tasks: { items: TASK },
	requests: { items: REQUEST },
	visitors: { fields: { ...VISITORS, at: { named: { fields: VISITORS } } } },
	programs: { items: PROGRAM },
	commands: { items: record<Snapshot['commands'][number]>({ machine: _, line: _, code: _, docker: _ }) },
	classic: CLASSIC
};

/** The variables of an expression. `test` holds a test's results, and `before` is the snapshot from the start of the step. */
export const VARIABLES: Readonly<Record<string, Shape>> = {
	...SNAPSHOT,
	test: record<TestFacts>({ since: _, served: _, failed: _, output: _, code: _ }),
	before: { fields: SNAPSHOT }
};

/** Returns what's known about the field at a path, or undefined if there's no such field. */
export function shapeAt(path: readonly string[]): Shape | undefined {
	let shape: Shape = { fields: VARIABLES };
	for (const key of path) {
		const { fields, named, items } = shape;
		// A loop over a map goes through its keys, which are plain strings.
		if (!fields) shape = items ?? (key === ITEM ? _ : (named ?? _));
		else if (key === ANY || key === ITEM) shape = _;
		else if (Object.hasOwn(fields, key)) shape = fields[key]!;
		else return undefined;
	}
	return shape;
}
