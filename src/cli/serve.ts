import { mkdirSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { DEFAULT_ERA, type EraId } from '../core/era/era.ts';
import { ERAS } from '../core/era/eras.ts';
import { RECORDING_VERSION } from '../core/world/recording.ts';
import { World } from '../common/eager-world.ts';
import { InputError } from '../site/input-error.ts';
import { parseOptions, type OptionRow } from './arguments.ts';
import { parseEra } from './usage-error.ts';
import { readInput } from './read-input.ts';
import { formedShape, parseScript } from './script.ts';
import { runSetupScript, publishedPorts, shapeIn } from './serve/setup.ts';
import { ServedWorld, type ServedNode } from './serve/served-world.ts';
import { WallClock } from './serve/wall-clock.ts';

export const SERVE_OPTIONS: readonly OptionRow[] = [
	{
		name: 'cluster',
		value: 'SIZE',
		text: 'size of the swarm: 3m2w means three managers and two workers (default 3m2w)'
	},
	{ name: 'dir', value: 'DIR', text: 'folder for the sockets (default: a new temporary folder)' },
	{ name: 'era', value: 'ERA', text: `Docker version: ${ERAS.map((e) => e.id).join(', ')} (default ${DEFAULT_ERA})` },
	{ name: 'seed', value: 'N', text: 'seed for the random numbers (default 1)' },
	{ name: 'speed', value: 'N', text: 'simulated seconds per real second (default 1)' },
	{
		name: 'script',
		value: 'FILE',
		text: 'run this script first, as "swarmlab exec" would; it can also choose the cluster'
	},
	{
		name: 'publish',
		value: 'NODE:PORT=LOCAL,…',
		text: "make a port of a machine available on 127.0.0.1, such as swarm:4000=3375; it must speak Docker's API"
	},
	{ name: 'tcp', text: 'also listen on 127.0.0.1, with one port per node' },
	{ name: 'json', text: 'print the addresses as one JSON object: {name: [address…]}' }
];

/** A running simulation whose engines accept connections from real clients. */
export interface Serving {
	readonly seed: number;
	readonly era: EraId;
	readonly nodes: readonly ServedNode[];
	/** Closes all connections and stops the clock. */
	close(): void;
}

/**
 * Serves a simulated swarm until it's interrupted: each node's Engine API on a unix socket, in real time.
 * @returns 0 after SIGINT or SIGTERM
 */
export async function serve(argv: readonly string[]): Promise<number> {
	const { seed, era, nodes, close } = await startServing(argv);
	// Register signal handlers before printing, because a parent process may signal us as soon as it sees output.
	const ended = new Promise((end) => {
		process.once('SIGINT', end);
		process.once('SIGTERM', end);
	});
	if (parseOptions(argv, SERVE_OPTIONS).has('json')) {
		const found: Record<string, string[]> = {};
		for (const { name, address } of nodes) (found[name] ??= []).push(address);
		process.stdout.write(`${JSON.stringify(found)}\n`);
	} else {
		for (const { address } of nodes)
			process.stdout.write(`docker -H ${address.startsWith('/') ? 'unix://' : 'tcp://'}${address}\n`);
		const machines = new Set(nodes.map(({ name }) => name)).size;
		process.stdout.write(`# ${machines} nodes with Docker ${era}, seed ${seed}. Press Ctrl-C to stop.\n`);
	}
	await ended;
	close();
	return 0;
}

/** Starts the simulation and its servers. Resolves once every node is listening. */
export async function startServing(argv: readonly string[]): Promise<Serving> {
	const options = parseOptions(argv, SERVE_OPTIONS);
	const era = parseEra(options.text('era', DEFAULT_ERA));
	const script = options.text('script', '');
	const steps = options.has('script') ? parseScript(readInput(script)) : [];
	const cluster = shapeIn(steps) ?? formedShape(options.text('cluster', '3m2w'));
	const publish = publishedPorts(options.all('publish'));
	const seed = options.count('seed', 1);
	const dir = folderForSockets(options.has('dir') ? resolve(options.text('dir', '')) : undefined);
	const world = new World({
		version: RECORDING_VERSION,
		seed,
		era,
		cluster,
		missingImages: [],
		lesson: '',
		inputs: [],
		end: 0
	});
	runSetupScript(world, steps, script);
	const clock = new WallClock(world, options.count('speed', 1, 1));
	const served = new ServedWorld(world, clock, dir, { tcp: options.has('tcp'), publish });
	const nodes = await served.open();
	clock.catchUp();
	const close = (): void => {
		clock.stop();
		served.close();
	};
	return { seed, era, nodes, close };
}

/**
 * Creates the folder for the sockets, by default a temporary one.
 * @throws InputError
 */
function folderForSockets(chosen: string | undefined): string {
	try {
		if (chosen === undefined) return mkdtempSync(join(tmpdir(), 'swarmlab-'));
		mkdirSync(chosen, { recursive: true });
		return chosen;
	} catch (error) {
		const { code, message } = error as NodeJS.ErrnoException;
		const isFile = code === 'EEXIST' || code === 'ENOTDIR';
		const why = isFile ? "there's a file with this name" : code === 'EACCES' ? 'permission denied' : message;
		throw new InputError(`can't create the folder ${chosen ?? tmpdir()}: ${why}. Choose another one with --dir.`);
	}
}
