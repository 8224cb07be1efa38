import { fromBase64 } from '../formats/base64.ts';
import { shellQuote } from '../formats/shell-quote.ts';
import type { Process } from '../sim/process.ts';
import type { ServiceSummary } from '../trace-events.ts';
import type { ClusterView } from '../view/cluster.ts';
import type { StoreView } from '../view/reducers/stores.ts';
import { withoutStack } from '../view/stacks.ts';
import { volumesOn } from '../view/replicas/volumes.ts';
import type { Recording } from '../world/recording.ts';
import type { World } from '../world/world.ts';
import { SwarmCopy, type Steps } from './checks/swarm-copy.ts';
import { emptySwarm, type DrillInput } from './input.ts';
import { MADE_UP } from './stack/stack-file.ts';

/**
 * Instructions for building a swarm like the learner's. Replaying the learner's session instead would get slower as the
 * session grows.
 */
export interface Blueprint extends Pick<DrillInput, 'swarm' | 'isOwnSwarm' | 'stack' | 'homes'> {
	/** Setup commands to run on a manager. */
	commands: string[];
}

/**
 * Returns a blueprint of the learner's swarm, or of the default swarm if theirs has no leader.
 * @param text the contents of the stack file
 */
export function* blueprintOf(world: World, text: string): Process<Blueprint> {
	const { view } = world;
	const { era, cluster } = world.recording();
	const [store, leader] = [view.bestStore(), view.leader()];
	const members = cluster.machines.flatMap(({ added: _, ...shape }) => {
		const node = store?.nodes.get(view.machine(shape.name).nodeId);
		return node ? { shape: { ...shape, role: node.role }, node } : [];
	});
	const machines = members.map(({ shape }) => shape).sort((a, b) => a.role.localeCompare(b.role));
	if (!store || !leader || machines[0]?.role !== 'manager')
		return { swarm: emptySwarm(era), isOwnSwarm: false, commands: [] };

	const updates = members.flatMap(({ shape, node: { labels, availability } }) => {
		const flags = Object.entries(labels?.value ?? {}).map((label) => `--label-add ${shellQuote(label.join('='))}`);
		if (availability !== 'active') flags.push(`--availability ${availability}`);
		return flags.length > 0 ? `docker node update ${flags.join(' ')} ${shape.name}` : [];
	});
	const services = deployedFrom(text, store);
	const stack = services[0]?.stack;
	const isExternal = (name: string): boolean => stack === undefined || !name.startsWith(`${stack}_`);
	const networks = [...store.networks.values()].filter(
		({ name, ingress, driver }) => !ingress && !driver && isExternal(name)
	);
	const configs = [...store.configs.values()].some(isExternal) ? yield* configsOf(world, leader.machine) : [];
	const { network, images } = cluster;
	return {
		swarm: emptySwarm(era, { machines, formed: true, network, ...(images && { images }) }),
		isOwnSwarm: true,
		...(stack !== undefined && { stack }),
		homes: services.map((service) => ({ service: withoutStack(service), nodes: dataNodesOf(service, view) })),
		commands: [
			...updates,
			...networks.map(({ name }) => `docker network create -d overlay --attachable ${shellQuote(name)}`),
			...[...store.secrets.values()].filter(isExternal).map((name) => createCommand('secret', name, MADE_UP)),
			...configs.filter(([name]) => isExternal(name)).map(([name, content]) => createCommand('config', name, content))
		]
	};
}

export function* build({ swarm, commands }: Blueprint): Steps<Recording> {
	if (commands.length === 0) return swarm;
	const copy = yield* SwarmCopy.fromRecording(swarm, '');
	for (const command of commands) yield* copy.run(command);
	return copy.world.recording();
}

const createCommand = (kind: string, name: string, content: string): string =>
	`printf %s ${shellQuote(content)} | docker ${kind} create ${shellQuote(name)} -`;

/**
 * Returns the services of the deployed stack that best matches the file. The file must mention at least half of that
 * stack's services.
 */
function deployedFrom(text: string, { services }: StoreView): ServiceSummary[] {
	const keys = new Set(text.match(/(?<![\w.-])[\w.-]+(?=["']?:)/g));
	const named = (all: readonly ServiceSummary[]): number => all.filter((one) => keys.has(withoutStack(one))).length;
	const stacks = Map.groupBy([...services.values()], ({ stack = '' }) => stack);
	stacks.delete('');
	return (
		[...stacks.values()].filter((all) => 2 * named(all) >= all.length).sort((a, b) => named(b) - named(a))[0] ?? []
	);
}

/** Returns the machines that have volumes of the service. Ignores empty volumes, unless all are empty. */
function dataNodesOf({ name }: ServiceSummary, view: ClusterView): string[] {
	const volumes = [...view.machines.keys()]
		.flatMap((machine) => volumesOn(view, machine, []))
		.filter(({ kind, lastUser }) => kind !== 'anonymous' && lastUser.startsWith(`${name}.`))
		.sort((a, b) => b.users.length - a.users.length);
	const filled = volumes.filter(({ hasData }) => hasData);
	return [...new Set((filled.length > 0 ? filled : volumes).map(({ machine }) => machine))];
}

/**
 * Fetches the configs' contents from a manager, because `ClusterView` only has their names. Returns [] if the manager
 * doesn't respond.
 */
function* configsOf(world: World, manager: string): Process<[name: string, content: string][]> {
	const { engine, isOn } = world.machine(manager);
	if (!isOn || !engine.isUp) return [];
	const { status, body } = yield* engine.handler({ method: 'GET', path: '/configs' });
	const configs = status === 200 ? (body as { Spec: { Name: string; Data?: string } }[]) : [];
	return configs.map(({ Spec }) => [Spec.Name, fromBase64(Spec.Data ?? '')]);
}
