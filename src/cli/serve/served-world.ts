import { join } from 'node:path';
import { dialTcp } from '../../core/api/tcp/client.ts';
import type { ApiHandler } from '../../core/api/wire/http.ts';
import type { World } from '../../core/world/world.ts';
import { NodeServer, type ClockDriver } from './node-server.ts';

/** A machine's name and the address of its engine. */
export interface ServedNode {
	name: string;
	address: string;
}

/** A machine's port to publish on 127.0.0.1. `outside` is the local port, or 0 for any free port. */
export interface Published {
	machine: string;
	port: number;
	outside: number;
}

export interface ServingOptions {
	tcp?: boolean;
	publish?: readonly Published[];
	/** Middleware that wraps each engine's API handler. */
	before?: (handler: ApiHandler) => ApiHandler;
}

/**
 * Serves each machine's engine on a Unix socket (DIR/<name>.sock), and optionally on TCP. Can also publish other ports
 * that speak Docker's API, such as a standalone Swarm manager.
 */
export class ServedWorld {
	private readonly servers = new Map<string, NodeServer[]>();
	private readonly published: { name: string; server: NodeServer }[] = [];
	private readonly stopListening: () => void;

	constructor(world: World, pace: ClockDriver, dir: string, options: ServingOptions = {}) {
		for (const { machine, port, outside } of options.publish ?? []) {
			const handler = dialTcp({ net: world.net, from: machine, address: { host: machine, port } });
			this.published.push({ name: `${machine}:${port}`, server: new NodeServer(world, handler, pace, outside) });
		}
		for (const machine of world.machines) {
			// Skip machines without an engine.
			if (world.view.machines.get(machine.hostname)?.daemon === 'none') continue;
			const places = [join(dir, `${machine.hostname}.sock`), ...(options.tcp ? [0] : [])];
			const own: ApiHandler = machine.engine.handler;
			const handler = options.before ? options.before(own) : own;
			const servers = places.map((where) => new NodeServer(world, handler, pace, where));
			this.servers.set(machine.hostname, servers);
		}
		this.stopListening = world.sim.trace.listen((event) => {
			if (event.type !== 'machine') return;
			for (const server of this.servers.get(event.where) ?? []) server.listen(event.daemon === 'up');
		});
	}

	/**
	 * Starts all servers, and returns their addresses.
	 * @throws InputError if any server can't listen, after closing the others
	 */
	async open(): Promise<ServedNode[]> {
		try {
			return await this.openAll();
		} catch (error) {
			this.close();
			throw error;
		}
	}

	private async openAll(): Promise<ServedNode[]> {
		const nodes: ServedNode[] = [];
		for (const [name, servers] of this.servers) {
			for (const server of servers) {
				await server.open();
				nodes.push({ name, address: server.address });
			}
		}
		for (const { name, server } of this.published) {
			await server.open();
			nodes.push({ name, address: server.address });
		}
		return nodes;
	}

	/** True if any connection still has buffered output. */
	get isSending(): boolean {
		return this.all().some((server) => server.isSending);
	}

	close(): void {
		this.stopListening();
		for (const server of this.all()) server.close();
	}

	private all(): NodeServer[] {
		return [...[...this.servers.values()].flat(), ...this.published.map(({ server }) => server)];
	}
}
