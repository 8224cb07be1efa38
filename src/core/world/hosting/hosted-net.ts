import { isInSubnet, isIpAddress, isOwnAddress } from '../../sim/ip-address.ts';
import { journeyOf } from '../../sim/journey.ts';
import { Host, Net, NetError, type Connection, type Link, type MessageNote, type Passage } from '../../sim/net.ts';
import { isVxlan, portOf, USUAL_MTU, type Flow, type Packet } from '../../sim/packet.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { Sim } from '../../sim/sim.ts';
import { isPublicAddress, type Lookup } from '../../sim/uplink.ts';
import type { NodeRecord } from '../../swarm/disk.ts';
import { hostOf } from '../../swarm/manager/address.ts';
import type { ClusterView } from '../../view/cluster.ts';
import type { ClusterShape, MachineShape } from '../cluster-shape.ts';
import type { Machine } from '../machine.ts';
import { fits, type Sizes } from './packet-size.ts';
import { Zone } from './zone.ts';

/**
 * A network of rented servers, which have public addresses and DNS names in addition to a private network.
 *
 * For a public address, `find` returns an alias of the host whose name is that address. Callers pass this name to the
 * other methods, which use it to select the public interface.
 */
export class HostedNet extends Net {
	override readonly isHosted = true;
	private readonly shapes: ReadonlyMap<string, MachineShape>;
	private readonly publicCards = new Map<string, Host>();
	private readonly zone: Zone;
	private readonly sizes: Sizes = {
		ofLink: (machine) => this.shapes.get(machine)?.mtu ?? USUAL_MTU,
		ofContainer: (machine, address) =>
			[...(this.machines.get(machine)?.engine.runtime.lives.values() ?? [])]
				.flatMap((life) => (life.isOver ? [] : life.interfaces()))
				.find((card) => card.address === address)?.mtu
	};

	constructor(
		sim: Sim,
		cluster: ClusterShape,
		private readonly machines: ReadonlyMap<string, Machine>,
		private readonly view: ClusterView
	) {
		super(sim);
		this.shapes = new Map(cluster.machines.map((shape) => [shape.name, shape]));
		this.zone = new Zone(cluster.machines);
		this.fits = (packet) => fits(packet, this.sizes) || this.lose(packet);
	}

	override attach(name: string, address: string, options?: { isOutside?: boolean }): Host {
		const { outside, public: value } = this.shapes.get(name) ?? {};
		const host = super.attach(name, address, outside ? { isOutside: true } : options);
		host.publicAddress = value;
		if (value) this.publicCards.set(value, Object.create(host, { name: { value }, address: { value } }) as Host);
		return host;
	}

	override find(name: string, from?: string): Host | undefined {
		const card = this.publicCards.get(this.zone.addressesOf(name)?.[0] ?? name);
		if (card) return card;
		const host = super.find(name, from);
		if (from === undefined || !this.isOnInternet(from) || host?.isOutside) return host;
		// Private addresses are unreachable from the internet, so return a detached host that never responds.
		if (isIpAddress(name)) return isPublicAddress(name) ? undefined : new Host(name, name);
		// The simulated browser's links use machine names, so resolve those to public addresses.
		return this.shapes.has(from) ? undefined : this.publicCards.get(host?.publicAddress ?? '');
	}

	override resolve(name: string, from?: string): string[] {
		return this.zone.addressesOf(name) ?? super.resolve(name, from);
	}

	override *lookup(name: string, from: string): Process<Lookup> {
		return this.zone.addressesOf(name) ?? (yield* super.lookup(name, from));
	}

	override advertisedBy(machine: string): string | undefined {
		const node = this.nodeOf(machine);
		return node && hostOf(node.advertiseAddr);
	}

	override canReach(from: string, to: string): boolean {
		const isCut = this.uplink?.isUp === false && this.isOnInternet(from) !== this.isOnInternet(to);
		return !isCut && super.canReach(this.dial(from)[0], this.dial(to)[0]);
	}

	protected override carries({ from, to }: Link): boolean {
		return this.canReach(from, to);
	}

	override canConnect(from: string, to: string, key: string): boolean {
		const [machine, passage] = this.dial(to);
		const listener = super.find(machine)?.listeners.get(key);
		if (!listener || listener.scope.isFrozen || !this.canReach(from, machine)) return false;
		return !this.deadEnd(from, machine, key, passage) && !this.obstacle(from, to, key);
	}

	override obstacle(from: string, to: string, key: string, given?: Passage): ReturnType<Net['obstacle']> {
		const [machine, passage] = this.dial(to, given);
		return super.obstacle(from, machine, key, passage);
	}

	override *connect(from: string, to: string, key: string, timeoutMs = 130_000, given?: Passage): Process<Connection> {
		const [machine, passage] = this.dial(to, given);
		yield* this.getThere(this.deadEnd(from, machine, key, passage), timeoutMs);
		return yield* super.connect(from, machine, key, timeoutMs, passage);
	}

	override *call(
		from: string,
		to: string,
		key: string,
		payload: unknown,
		note: MessageNote,
		timeoutMs: number
	): Process<unknown> {
		const [machine, passage] = this.dial(to);
		// Skip the address check for calls to an agent, because they reuse the connection that the agent opened.
		if (from !== to && !key.startsWith('agent'))
			yield* this.getThere(this.deadEnd(from, machine, key, passage), timeoutMs);
		return yield* super.call(from, machine, key, payload, note, timeoutMs);
	}

	override send(...message: Parameters<Net['send']>): void {
		const [from, to, key] = message;
		if (from === to || key.startsWith('agent') || !this.deadEnd(from, to, key, {})) super.send(...message);
	}

	override datagram(...[from, to, key, text, onAnswer, given]: Parameters<Net['datagram']>): void {
		const [machine, passage] = this.dial(to, given);
		const end = this.deadEnd(from, machine, key, passage);
		if (end === 'refused') this.sim.after(1, () => onAnswer());
		else if (!end) super.datagram(from, machine, key, text, onAnswer, passage);
	}

	override *ping(from: string, to: string, timeoutMs: number, key = 'icmp', given?: Passage): ReturnType<Net['ping']> {
		const [machine, passage] = this.dial(to, given);
		const flow = this.flow(from, machine, key, passage);
		const isSmall = [false, true].every((isReply) => fits({ flow, isReply, bytes: passage.bytes ?? 0 }, this.sizes));
		if (isSmall && !this.deadEnd(from, machine, key, passage))
			return yield* super.ping(from, machine, timeoutMs, key, passage);
		yield* sleep(timeoutMs);
		return undefined;
	}

	protected override flow(from: string, to: string, key: string, passage: Passage = {}, serial?: number): Flow {
		return super.flow(
			from,
			to,
			key,
			{ ...passage, address: passage.address ?? this.swarmAddress(from, to, key) },
			serial
		);
	}

	/** If `to` is an IP address, resolves it to a machine name and records the address in the route. */
	private dial(to: string, passage: Passage = {}): [string, Passage] {
		const machine = isIpAddress(to) ? this.find(to)?.machine : undefined;
		return machine ? [machine, { ...passage, address: to }] : [to, passage];
	}

	private isOnInternet(name: string): boolean {
		const host = super.find(name);
		return host !== undefined && host.isOutside && isPublicAddress(host.address);
	}

	private nodeOf(machine: string): NodeRecord | undefined {
		return this.machines.get(machine)?.swarmDisk.node;
	}

	/**
	 * Returns the destination address for swarm traffic: the node's advertised address, or the address passed to `docker
	 * swarm join` while joining.
	 */
	private swarmAddress(from: string, to: string, key: string): string | undefined {
		const [own, node] = [this.nodeOf(from), this.nodeOf(to)];
		if (!node || from === to) return undefined;
		if (isVxlan(key)) return node.dataPathAddr ?? hostOf(node.advertiseAddr);
		if (/^(tcp\/|udp\/|icmp)/.test(key)) return undefined;
		const given = own?.remotes.length === 0 ? own.joinAddrs.map((addr) => this.find(hostOf(addr))) : [];
		return given.find((host) => host?.machine === to)?.address ?? hostOf(node.advertiseAddr);
	}

	/** Returns the error caused by an unreachable or unbound address, or undefined if the addresses are fine. */
	private deadEnd(from: string, to: string, key: string, passage: Passage): 'timeout' | 'refused' | undefined {
		if (from === to) return undefined;
		const { client, server } = this.flow(from, to, key, passage);
		if (this.isOnInternet(from) && !isPublicAddress(server.address)) return 'timeout';
		const node = this.nodeOf(to);
		if (!node) return undefined;
		// VXLAN traffic is lost if a node's data path address doesn't belong to that node.
		const isAstray = (machine: string): boolean =>
			this.find(this.nodeOf(machine)?.dataPathAddr ?? machine)?.machine !== machine;
		if (isVxlan(key)) return isAstray(from) || isAstray(to) ? 'timeout' : undefined;
		const [, port] = portOf(key);
		if (port !== 2377 && port !== 7946) return this.isMistakenForTask(client.address, port) ? 'timeout' : undefined;
		const isBound = ['0.0.0.0', server.address].includes(hostOf(node.listenAddr));
		return isBound || !this.canReach(from, to) || this.obstacle(from, to, key, passage) ? undefined : 'refused';
	}

	/**
	 * True if a client connects to a routing mesh port from an address inside the ingress subnet. Replies are then routed
	 * into the ingress network and lost.
	 */
	private isMistakenForTask(client: string, port: number): boolean {
		const store = isPublicAddress(client) || isOwnAddress(client) ? undefined : this.view.bestStore();
		return (
			store !== undefined &&
			[...store.networks.values()].some(
				({ ingress, subnet }) => ingress && subnet !== '' && isInSubnet(client, subnet)
			) &&
			[...store.services.values()].some(({ ports }) =>
				ports.some(({ published, mode }) => published === port && mode === 'ingress')
			)
		);
	}

	private *getThere(deadEnd: 'timeout' | 'refused' | undefined, timeoutMs: number): Process<void> {
		if (!deadEnd) return;
		yield* sleep(deadEnd === 'timeout' ? Math.min(timeoutMs, 130_000) : 1);
		throw new NetError(deadEnd);
	}

	/** Records in the request's path that a packet was dropped for exceeding the MTU. */
	private lose({ flow }: Packet): false {
		const leg = journeyOf(this.sim.trace)?.legs.findLast(({ key }) => key === flow.key);
		if (leg?.kind === 'container') leg.isTooLarge = true;
		return false;
	}
}
