import { constraintMatches, constraintsOf, NODE_LABEL_PREFIX, type Constraint } from '../../swarm/constraint.ts';
import type { NodeSummary } from '../../trace-events.ts';
import { dataNodesOf } from './data-nodes.ts';
import type { DrillInput } from '../input.ts';
import { assumption, type Assumption } from '../report.ts';
import type { Service } from '../stack/services.ts';

export interface Placement {
	/** Replacement constraints by service name, for the services whose constraints had to change. */
	constraints: Map<string, string[]>;
	/** The labels to add to nodes, each with the first service that requires it. */
	labels: { label: string; nodes: string[]; service: string }[];
	assumptions: Assumption[];
	/** For each service, the nodes that its own constraints allow. */
	allowed: Map<string, NodeSummary[]>;
}

const MACHINE_KEYS = ['node.hostname', 'node.id', 'node.ip'];

/**
 * Plans the node labels and constraint changes needed to deploy a stack whose constraints refer to the user's own hosts
 * and labels.
 */
export function placementOf(
	services: readonly Service[],
	all: readonly NodeSummary[],
	{ isOwnSwarm, homes }: DrillInput
): Placement {
	// Prefer workers, because users usually keep their data on workers.
	const nodes = all
		.filter(({ state, availability }) => state === 'ready' && availability === 'active')
		.sort((a, b) => b.role.localeCompare(a.role) || a.hostname.localeCompare(b.hostname));
	const hosts = new Map<string, string>();
	const placement: Placement = { constraints: new Map(), labels: [], assumptions: [], allowed: new Map() };
	const required = new Map<Service, Constraint[]>();

	const givenTo = ({ config }: Service): Constraint[] => constraintsOf(config.deploy?.placement?.constraints);
	/** Returns the candidate nodes for a hostname or label that all of `users` require. */
	const suiting = (users: readonly Service[]): NodeSummary[] => {
		const fitting = nodes.filter((node) =>
			users.every((user) => fits(node, required.get(user) ?? givenTo(user).filter(({ key }) => key === 'node.role')))
		);
		const managers = fitting.filter(({ role }) => role === 'manager');
		return users.some(({ needsManager }) => needsManager) && managers.length > 0 ? managers : fitting;
	};

	const adapted = (constraint: Constraint): Constraint[] => {
		const { op, value } = constraint;
		const key = constraint.key.toLowerCase();
		if (key.startsWith('engine.labels.') && !isOwnSwarm)
			return [{ op, value, key: `${NODE_LABEL_PREFIX}${constraint.key}` }];
		if (key.startsWith('node.platform.') && op === '==' && !/^(linux|x86_64)$/i.test(value)) {
			placement.assumptions.push(assumption('constraint', { name: textOf(constraint) }));
			return [];
		}
		if (!MACHINE_KEYS.includes(key) || all.some(({ hostname }) => hostname === value)) return [constraint];
		// Also match by short hostname, because importing a swarm drops its machines' domains and IDs.
		const short = all.find(({ hostname }) => hostname === value.toLowerCase().split('.')[0]);
		if (short) return [{ key: 'node.hostname', op, value: short.hostname }];
		if (op === '!=' || (isOwnSwarm && key !== 'node.id')) return [constraint];
		if (!hosts.has(value)) {
			const fitting = suiting(
				services.filter((user) => givenTo(user).some((one) => textOf(one) === textOf(constraint)))
			);
			const node = (fitting.find(({ hostname }) => ![...hosts.values()].includes(hostname)) ?? fitting[0])?.hostname;
			if (node === undefined) return [constraint];
			hosts.set(value, node);
			placement.assumptions.push(assumption('host', { name: value, node }));
		}
		return [{ key: 'node.hostname', op, value: hosts.get(value)! }];
	};
	for (const service of services) required.set(service, givenTo(service).flatMap(adapted));

	const labels = new Map(nodes.map((node) => [node, new Map(Object.entries(node.labels?.value ?? {}))]));
	const has = (node: NodeSummary, label: Constraint): boolean =>
		constraintMatches(label, [labels.get(node)!.get(nameOf(label)) ?? '']);
	const meeting = (own: readonly Constraint[]): NodeSummary[] =>
		nodes.filter((node) => fits(node, own) && own.filter(isLabel).every((label) => has(node, label)));
	const lacking = [...required.values()]
		.flat()
		.filter((one) => isLabel(one) && one.op === '==' && meeting([one]).length === 0);
	const invented = [...new Map(lacking.map((label) => [textOf(label), label])).values()].map((label) => ({
		label,
		users: services.filter((user) => required.get(user)!.some((one) => textOf(one) === textOf(label)))
	}));
	// Assign labels in rounds, one node per label per round. Labels with the fewest candidate nodes go first.
	const byChoice = [...invented].sort((a, b) => suiting(a.users).length - suiting(b.users).length);
	for (let round = 0; round < nodes.length; round++)
		for (const { label, users } of byChoice.filter(({ users }) => round < nodesFor(users))) {
			const wanted = users.flatMap((user) => required.get(user)!.filter(isLabel));
			const isHome = ({ hostname }: NodeSummary): boolean =>
				users.some((user) => dataNodesOf(user, homes)[0] === hostname);
			const rank = (node: NodeSummary): number =>
				labels.get(node)!.size - 50 * Number(isHome(node)) - 100 * wanted.filter((other) => has(node, other)).length;
			const [node] = suiting(users)
				.filter((one) => !labels.get(one)!.has(nameOf(label)))
				.sort((a, b) => rank(a) - rank(b));
			if (node) labels.get(node)!.set(nameOf(label), label.value);
		}
	for (const { label, users } of invented) {
		const chosen = meeting([label]).map(({ hostname }) => hostname);
		if (chosen.length > 0)
			placement.labels.push({ label: `${nameOf(label)}=${label.value}`, nodes: chosen, service: users[0]!.name });
	}

	for (const [i, service] of services.entries()) {
		let own = required.get(service)!;
		const ours = own.filter((one) => lacking.includes(one));
		const spare = suiting([service]);
		const isPossible = ours.every(({ key, value }) =>
			own.every((one) => one.key !== key || constraintMatches(one, [value]))
		);
		// The labels need more nodes than this swarm has, so pin the service to one existing node instead.
		if (!isOwnSwarm && ours.length > 0 && isPossible && meeting(own).length === 0 && spare.length > 0) {
			const node = spare[i % spare.length]!.hostname;
			own = [{ key: 'node.hostname', op: '==', value: node }];
			placement.assumptions.push(
				assumption('host', { name: ours.map(textOf).join(', '), node, service: service.name })
			);
		}
		const allowed = meeting(own);
		placement.allowed.set(service.name, allowed);
		// Force a service that needs a manager onto one. If a proxy ran on a worker, the tests of all services behind it
		// would fail too.
		if (service.needsManager && allowed.some(({ role }) => role === 'worker')) {
			own = [
				...(allowed.some(({ role }) => role === 'manager') ? own : []),
				{ key: 'node.role', op: '==', value: 'manager' }
			];
			placement.assumptions.push(assumption('onManager', { service: service.name }));
		}
		if (own.map(textOf).join() !== givenTo(service).map(textOf).join())
			placement.constraints.set(service.name, own.map(textOf));
	}
	return placement;
}

const isLabel = ({ key }: Constraint): boolean => key.startsWith(NODE_LABEL_PREFIX);
const nameOf = ({ key }: Constraint): string => key.slice(NODE_LABEL_PREFIX.length);

/** Returns how many nodes should get a label: enough to run its services, plus one spare unless the label pins data. */
function nodesFor(users: readonly Service[]): number {
	const pinned = users.filter(({ data }) => data.length > 0);
	const apart = (pinned.length > 0 ? pinned : users).map(({ mayReplicate, config: { deploy, ports = [] } }) => {
		const perNode =
			mayReplicate || ports.some(({ mode }) => mode === 'host') ? 1 : deploy?.placement?.max_replicas_per_node;
		return Math.ceil((deploy?.replicas ?? 1) / (perNode || Infinity));
	});
	return Math.max(1, ...apart) + (pinned.length > 0 ? 0 : 1);
}

/** Returns true if the node meets the role and hostname constraints. Other constraints are ignored. */
function fits({ role, hostname }: NodeSummary, constraints: readonly Constraint[]): boolean {
	return constraints.every((constraint) => {
		if (constraint.key === 'node.role') return constraintMatches(constraint, [role]);
		return constraint.key !== 'node.hostname' || constraintMatches(constraint, [hostname]);
	});
}

const textOf = ({ key, op, value }: Constraint): string => `${key} ${op} ${value}`;
