import { isInSubnet, isIpAddress, isLoopback } from '../../sim/net/ip-address.ts';
import { journeyOf } from '../../sim/net/journey.ts';
import { Net, type Link } from '../../sim/net/net.ts';
import { NetError, type Connection, type RouteOptions } from '../../sim/net/connection.ts';
import { Host } from '../../sim/net/host.ts';
import type { MessageInfo } from '../../sim/net/rpc.ts';
import { isVxlan, portOf, DEFAULT_MTU, type Flow, type Packet } from '../../sim/net/packet.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { Sim } from '../../sim/sim.ts';
import { isPublicAddress, type LookupResult } from '../../sim/net/uplink.ts';
import type { NodeRecord } from '../../swarm/disk.ts';
import { hostOf } from '../../swarm/manager/address.ts';
import type { ClusterView } from '../../view/cluster.ts';
import type { ClusterShape, MachineShape } from '../cluster-shape.ts';
import type { Machine } from '../machine.ts';
import { fitsMtu, type Mtus } from './packet-size.ts';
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
	private readonly publicHosts = new Map<string, Host>();
	private readonly zone: Zone;
	private readonly mtus: Mtus = {
		ofLink: (machine) => this.shapes.get(machine)?.mtu ?? DEFAULT_MTU,
		ofContainer: (machine, address) =>
			[...(this.machines.get(machine)?.engine.runtime.instances.values() ?? [])]
				.flatMap((run) => (run.isOver ? [] : run.interfaces()))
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
		this.fitsMtu = (packet) => fitsMtu(packet, this.mtus) || this.dropOversized(packet);
	}

	override attach(name: string, address: string, options?: { isOutside?: boolean }): Host {
		const { outside, public: value } = this.shapes.get(name) ?? {};
		const host = super.attach(name, address, outside ? { isOutside: true } : options);
		host.publicAddress = value;
		if (value) this.publicHosts.set(value, Object.create(host, { name: { value }, address: { value } }) as Host);
		return host;
	}

	override find(name: string, from?: string): Host | undefined {
		const card = this.publicHosts.get(this.zone.addressesOf(name)?.[0] ?? name);
		if (card) return card;
		const host = super.find(name, from);
		if (from === undefined || !this.isOnInternet(from) || host?.isOutside) return host;
		// Private addresses are unreachable from the internet, so return a detached host that never responds.
		if (isIpAddress(name)) return isPublicAddress(name) ? undefined : new Host(name, name);
		// The simulated browser's links use machine names, so resolve those to public addresses.
		return this.shapes.has(from) ? undefined : this.publicHosts.get(host?.publicAddress ?? '');
	}

	override resolve(name: string, from?: string): string[] {
		return this.zone.addressesOf(name) ?? super.resolve(name, from);
	}

	override *lookup(name: string, from: string): Process<LookupResult> {
		return this.zone.addressesOf(name) ?? (yield* super.lookup(name, from));
	}

	override advertisedBy(machine: string): string | undefined {
		const node = this.nodeOf(machine);
		return node && hostOf(node.advertiseAddr);
	}

	override canReach(from: string, to: string): boolean {
		const isCut = this.uplink?.isUp === false && this.isOnInternet(from) !== this.isOnInternet(to);
		return !isCut && super.canReach(this.resolveTarget(from)[0], this.resolveTarget(to)[0]);
	}

	override isLinkUp({ from, to }: Link): boolean {
		return this.canReach(from, to);
	}

	override canConnect(from: string, to: string, key: string): boolean {
		const [machine, route] = this.resolveTarget(to);
		const listener = super.find(machine)?.listeners.get(key);
		if (!listener || listener.scope.isFrozen || !this.canReach(from, machine)) return false;
		return !this.addressFailure(from, machine, key, route) && !this.blockingRule(from, to, key);
	}

	override blockingRule(from: string, to: string, key: string, given?: RouteOptions): ReturnType<Net['blockingRule']> {
		const [machine, route] = this.resolveTarget(to, given);
		return super.blockingRule(from, machine, key, route);
	}

	override *connect(
		from: string,
		to: string,
		key: string,
		timeoutMs = 130_000,
		given?: RouteOptions
	): Process<Connection> {
		const [machine, route] = this.resolveTarget(to, given);
		yield* this.throwOnFailure(this.addressFailure(from, machine, key, route), timeoutMs);
		return yield* super.connect(from, machine, key, timeoutMs, route);
	}

	override *call(
		from: string,
		to: string,
		key: string,
		payload: unknown,
		note: MessageInfo,
		timeoutMs: number
	): Process<unknown> {
		const [machine, route] = this.resolveTarget(to);
		// Skip the address check for calls to an agent, because they reuse the connection that the agent opened.
		if (from !== to && !key.startsWith('agent'))
			yield* this.throwOnFailure(this.addressFailure(from, machine, key, route), timeoutMs);
		return yield* super.call(from, machine, key, payload, note, timeoutMs);
	}

	override send(...message: Parameters<Net['send']>): void {
		const [from, to, key] = message;
		if (from === to || key.startsWith('agent') || !this.addressFailure(from, to, key, {})) super.send(...message);
	}

	override datagram(...[from, to, key, text, onAnswer, given]: Parameters<Net['datagram']>): void {
		const [machine, route] = this.resolveTarget(to, given);
		const end = this.addressFailure(from, machine, key, route);
		if (end === 'refused') this.sim.after(1, () => onAnswer());
		else if (!end) super.datagram(from, machine, key, text, onAnswer, route);
	}

	override *ping(
		from: string,
		to: string,
		timeoutMs: number,
		key = 'icmp',
		given?: RouteOptions
	): ReturnType<Net['ping']> {
		const [machine, route] = this.resolveTarget(to, given);
		const flow = this.flow(from, machine, key, route);
		const isSmall = [false, true].every((isReply) => fitsMtu({ flow, isReply, bytes: route.bytes ?? 0 }, this.mtus));
		if (isSmall && !this.addressFailure(from, machine, key, route))
			return yield* super.ping(from, machine, timeoutMs, key, route);
		yield* sleep(timeoutMs);
		return undefined;
	}

	override flow(from: string, to: string, key: string, route: RouteOptions = {}, serial?: number): Flow {
		return super.flow(from, to, key, { ...route, address: route.address ?? this.swarmAddress(from, to, key) }, serial);
	}

	/** If `to` is an IP address, resolves it to a machine name and records the address in the route. */
	private resolveTarget(to: string, route: RouteOptions = {}): [string, RouteOptions] {
		const machine = isIpAddress(to) ? this.find(to)?.machine : undefined;
		return machine ? [machine, { ...route, address: to }] : [to, route];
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
	private addressFailure(
		from: string,
		to: string,
		key: string,
		route: RouteOptions
	): 'timeout' | 'refused' | undefined {
		if (from === to) return undefined;
		const { client, server } = this.flow(from, to, key, route);
		if (this.isOnInternet(from) && !isPublicAddress(server.address)) return 'timeout';
		const node = this.nodeOf(to);
		if (!node) return undefined;
		// VXLAN traffic is lost if a node's data path address doesn't belong to that node.
		const hasWrongDataPath = (machine: string): boolean =>
			this.find(this.nodeOf(machine)?.dataPathAddr ?? machine)?.machine !== machine;
		if (isVxlan(key)) return hasWrongDataPath(from) || hasWrongDataPath(to) ? 'timeout' : undefined;
		const [, port] = portOf(key);
		if (port !== 2377 && port !== 7946) return this.overlapsIngress(client.address, port) ? 'timeout' : undefined;
		const isBound = ['0.0.0.0', server.address].includes(hostOf(node.listenAddr));
		return isBound || !this.canReach(from, to) || this.blockingRule(from, to, key, route) ? undefined : 'refused';
	}

	/**
	 * True if a client connects to a routing mesh port from an address inside the ingress subnet. Replies are then routed
	 * into the ingress network and lost.
	 */
	private overlapsIngress(client: string, port: number): boolean {
		const store = isPublicAddress(client) || isLoopback(client) ? undefined : this.view.bestStore();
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

	private *throwOnFailure(failure: 'timeout' | 'refused' | undefined, timeoutMs: number): Process<void> {
		if (!failure) return;
		yield* sleep(failure === 'timeout' ? Math.min(timeoutMs, 130_000) : 1);
		throw new NetError(failure);
	}

	/** Records in the request's path that a packet was dropped for exceeding the MTU. */
	private dropOversized({ flow }: Packet): false {
		const leg = journeyOf(this.sim.trace)?.legs.findLast(({ key }) => key === flow.key);
		if (leg?.kind === 'container') leg.isTooLarge = true;
		return false;
	}
}
