// The lesson's cluster. It reuses the post's hostnames and addresses where possible.
import { DEFAULT_NETWORK, MANAGERS_MAX } from '../../../core/world/cluster-shape.ts';
import { INIT, JOIN, NEEDS_MANAGER } from '../../../post/swarm-commands.ts';
import { machinesIn, withOneName, withoutSharedPrompts, type Machines } from './machines.ts';
import { commandsIn, type Piece, type Warn } from './pieces.ts';
import { Placement, withLogins } from './placement.ts';

export interface PostCluster {
	/** Maps machine names to addresses. The first machine is a manager. */
	machines: Map<string, string>;
	/** Maps the post's hostnames and addresses to the lesson's. */
	renamed: Map<string, string>;
	/** Candidate YAML values for the lesson's `cluster` key, best first. */
	choices: string[];
	/** The post's contents, with a machine assigned to each command and file. */
	pieces: Piece[];
}

const IP = String.raw`\d+\.\d+\.\d+\.\d+`;

export function readCluster(written: readonly Piece[], warn: Warn): PostCluster {
	const pieces = withOneName(withLogins(withoutSharedPrompts(withInit(written, warn)), warn), warn);
	const init = commandsIn(pieces).find(({ text }) => INIT.test(text));
	const found = machinesIn(pieces);
	const { names, managers } = found;
	const placed = new Placement(pieces, found, warn).placed();
	const isAlone = names.length === 1;
	if (isAlone && !init) names.push(...['wrk1', 'wrk2'].filter((name) => name !== names[0]));

	const heads = managers.slice(0, init ? 1 : MANAGERS_MAX);
	const { machines, renamed, yamlOf } = shapeOf(found, heads, commandsIn(placed), !init);
	const all = [...machines.keys()];
	return {
		machines,
		renamed,
		// If the post mentions only one machine, also try a single-node swarm.
		choices: [yamlOf(all), ...(isAlone && !init ? [yamlOf(all.slice(0, 1))] : [])],
		pieces: placed.map((piece) => ('node' in piece ? { ...piece, node: renamed.get(piece.node)! } : piece))
	};
}

/** Inserts `docker swarm init` if the post joins a swarm without showing the command that created it. */
function withInit(pieces: readonly Piece[], warn: Warn): readonly Piece[] {
	const commands = commandsIn(pieces);
	const first = commands.find(({ text }) => text.includes('docker swarm ') || NEEDS_MANAGER.test(text));
	if (!first || !JOIN.test(first.text) || commands.some(({ text }) => INIT.test(text))) return pieces;
	const above = pieces.slice(0, pieces.indexOf(first));
	const at = above.findLastIndex(({ text }) => INIT.test(text)) + 1 || above.length;
	warn(first.line, 'the post has no command that forms the swarm, so the lesson adds `docker swarm init`.');
	return pieces.toSpliced(at, 0, {
		type: 'command',
		node: '',
		text: 'docker swarm init',
		output: '',
		line: first.line
	});
}

/**
 * Chooses the machines' names and addresses. Clusters with custom names can only start with one manager, so with more
 * managers the names are mgr1, wrk1 and so on.
 */
function shapeOf(
	{ names, addresses }: Machines,
	heads: readonly string[],
	commands: readonly Piece<'command'>[],
	isFormed: boolean
): Pick<PostCluster, 'machines' | 'renamed'> & { yamlOf: (machines: readonly string[]) => string } {
	const workers = names.filter((name) => !heads.includes(name));
	const numbered = [...heads.map((_, i) => `mgr${i + 1}`), ...workers.map((_, i) => `wrk${i + 1}`)];
	const renamed = new Map(
		[...heads, ...workers].map((name, i) => [name, heads.length > 1 ? numbered[i]! : hostname(name)])
	);
	const own = addressesIn(commands, [...renamed.keys()], addresses);
	const { network, hosts } = hostsOf(heads.length > 1 ? own.map(() => undefined) : own);
	const machines = new Map([...renamed.values()].map((name, i) => [name, network + hosts[i]!]));
	own.forEach((address, i) => address && renamed.set(address, network + hosts[i]!));
	const yamlOf = (some: readonly string[]): string => {
		const list = some.every((name, i) => name === numbered[i] && hosts[i] === i + 1)
			? `managers: ${heads.length}, workers: ${some.length - heads.length}`
			: `machines: { ${some.map((name, i) => `${name}: ${hosts[i]!}`).join(', ')} }`;
		return `{ ${list}${network === DEFAULT_NETWORK ? '' : `, network: "${network}"`}, formed: ${isFormed} }`;
	};
	return { machines, renamed, yamlOf };
}

const hostname = (name: string): string =>
	name
		.toLowerCase()
		.replaceAll('_', '-')
		.replace(/^(?![a-z])/, 'node-');

/** Returns each machine's address in the post, or undefined where the post gives none. */
function addressesIn(
	commands: readonly Piece<'command'>[],
	names: readonly string[],
	listed: Machines['addresses']
): (string | undefined)[] {
	const all = (pattern: string, some = commands): string[] =>
		some
			.flatMap(({ text }) => [...text.matchAll(new RegExp(pattern, 'g'))].map(([, address]) => address!))
			.filter((one) => !/^(?:127|0)\./.test(one));
	const own = names.map(
		(name) =>
			all(
				`--advertise-addr[ =](${IP})`,
				commands.filter(({ node }) => node === name)
			)[0] ?? listed.get(name)
	);
	own[0] ??= all(`(${IP}):2377`)[0];
	// Assign other addresses used by curl or wget to the machines that have none yet.
	const others = [...new Set(all(`^(?:curl|wget) .*?\\b(${IP})`))].filter((one) => !own.includes(one));
	return own.map((address) => address ?? others.shift());
}

/**
 * Puts all machines into one /24 network. Uses the network of the post's first machine, unless it overlaps Docker's own
 * ranges.
 */
function hostsOf(own: readonly (string | undefined)[]): { network: string; hosts: number[] } {
	const network = /^(?!172\.1[789]\.|10\.0\.\d\.)(?:\d+\.){3}/.exec(own[0] ?? '')?.[0] ?? DEFAULT_NETWORK;
	const kept = own.map((address, i) =>
		address?.startsWith(network) && own.indexOf(address) === i ? Number(address.slice(network.length)) : undefined
	);
	let next = kept[0] ?? 0;
	const free = (): number => {
		do next = (next % 253) + 1;
		while (kept.includes(next));
		return next;
	};
	return { network, hosts: kept.map((host) => host ?? free()) };
}
