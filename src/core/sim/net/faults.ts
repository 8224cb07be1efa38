import type { Net } from './net.ts';
import { NetworkHistory, NO_OUTAGE, type NetworkOutage } from './outages.ts';
import type { Host } from './host.ts';
import type { MessageInfo } from './rpc.ts';

interface LinkFault {
	delayMs: number;
	/** The probability that a message is lost, from 0 to 1. */
	loss: number;
	/** True if the link drops all packets. */
	isCut?: true;
}

/** A link with this much delay counts as completely broken when the trace explains an outage. */
const OUTAGE_DELAY_MS = 10_000;

/** Injects and removes network faults, and records which trace event caused each outage. */
export class NetworkFaults {
	/** Listeners that are called when reachability between hosts may have changed. */
	readonly onChange = new Set<() => void>();
	private readonly linkFaults = new Map<string, LinkFault>();
	/** The loss probability for each kind of traffic ('raft' or 'call'), from 0 to 1. */
	private readonly kindLoss = new Map<string, number>();
	private sides: readonly ReadonlySet<string>[] = [];
	/** The trace events that last degraded and last repaired the network. */
	private lastDegradedBy = 0;
	private lastRepairedBy = 0;
	private readonly history = new NetworkHistory();

	constructor(private readonly net: Net) {}

	/**
	 * Partitions the network, so that machines on different sides can't communicate. Unlisted machines join the last
	 * side, or form a second side if only one is given.
	 */
	partition(sides: readonly (readonly string[])[]): void {
		const named = new Set(sides.flat());
		const rest = this.net.all().flatMap((host) => (named.has(host.name) || host.isOutside ? [] : [host.name]));
		const complete = sides.length === 1 ? [sides[0]!, rest] : [...sides.slice(0, -1), [...sides.at(-1)!, ...rest]];
		this.sides = complete.map((side) => new Set(side));
		this.degradedBy = this.net.sim.trace.emit({ type: 'net.partition', sides: complete.map((side) => [...side]) });
	}

	/** Removes all faults: partitions, delays, packet loss, blocked ports and internet outages. */
	heal(): void {
		const wasHealthy = !this.isDegraded;
		this.sides = [];
		this.linkFaults.clear();
		this.kindLoss.clear();
		for (const host of this.net.hosts.values()) host.firewall.unblock();
		const healed = this.net.sim.trace.emit({ type: 'net.heal' });
		if (!wasHealthy) this.repairedBy = healed;
		this.setUplink(true);
	}

	/** Removes the partition, but leaves other faults in place. */
	healPartition(): void {
		if (this.sides.length === 0) return;
		this.sides = [];
		this.repairedBy = this.net.sim.trace.emit({ type: 'net.heal', only: 'partition' });
	}

	/** Removes all faults from the link between two machines. */
	healLink(a: string, b: string): void {
		const wasHealthy = ![`${a}>${b}`, `${b}>${a}`].map((key) => this.linkFaults.delete(key)).includes(true);
		if (!wasHealthy) this.repairedBy = this.net.sim.trace.emit({ type: 'net.link', a, b, delayMs: 0, loss: 0 });
	}

	/** Blocks a port in the firewall of `host`. Replies to that host's own calls still get through. */
	block(host: string, port: number): void {
		this.net.hosts.get(host)!.firewall.block(port, this.net.sim.trace.cause);
		this.degradedBy = this.net.sim.trace.cause;
	}

	unblock(host: string, port: number): void {
		const { firewall } = this.net.hosts.get(host)!;
		if (!firewall.blocked.includes(port)) return;
		firewall.unblock(port);
		this.repairedBy = this.net.sim.trace.cause;
	}

	/**
	 * Records that the trace event `seq` changed a firewall's rules, so that later outages or recoveries can name it as
	 * their cause.
	 */
	recordRuleChange(seq: number, isWorse: boolean): void {
		if (isWorse) this.degradedBy = seq;
		else this.repairedBy = seq;
	}

	/** Connects the cluster to the internet, or disconnects it. */
	setUplink(isUp: boolean): void {
		if (!this.net.uplink || this.net.uplink.isUp === isUp) return;
		this.net.uplink.isUp = isUp;
		this.net.sim.trace.emit({ type: 'net.uplink', isUp });
	}

	setLink(a: string, b: string, fault: Partial<LinkFault>): void {
		for (const key of [`${a}>${b}`, `${b}>${a}`]) {
			this.linkFaults.set(key, { delayMs: 0, loss: 0, ...this.linkFaults.get(key), ...fault });
		}
		const { delayMs = 0, loss = 0, isCut } = fault;
		this.degradedBy = this.net.sim.trace.emit({ type: 'net.link', a, b, delayMs, loss, ...(isCut && { isCut }) });
	}

	setKindLoss(kind: string, loss: number): void {
		this.kindLoss.set(kind, loss);
		this.degradedBy = this.net.sim.trace.cause;
	}

	/** Returns the trace events that started and ended the latest period in which `speaker` couldn't reach `listener`. */
	lastOutage(listener: string, speaker: string): NetworkOutage {
		const host = this.net.hosts.get(speaker);
		if (!host || listener === speaker) return NO_OUTAGE;
		const { silencedBy, restoredBy: heardBy } = host;
		if (silencedBy > heardBy) return { by: silencedBy, endedBy: 0 };
		const cut = this.history.between(speaker, listener);
		return cut.by > 0 && (cut.endedBy === 0 || cut.endedBy > heardBy || silencedBy === 0)
			? cut
			: { by: silencedBy, endedBy: heardBy };
	}

	/**
	 * Returns the trace event that explains why `listener` stopped receiving messages from `speaker`, or 0 if there is
	 * none.
	 */
	outageCause(listener: string, speaker: string): number {
		return this.lastOutage(listener, speaker).by || (listener === speaker ? 0 : this.lastDegradedBy);
	}

	/** Returns the trace event that made `speaker` reachable again, or 0 if it has always been reachable. */
	recoveryCause(speaker: string): number {
		return Math.max(this.net.hosts.get(speaker)?.restoredBy ?? 0, this.lastRepairedBy);
	}

	/** Returns true if a cut link or a partition separates two hosts. */
	separates(a: Host, b: Host): boolean {
		if (this.linkFault(a.name, b.name)?.isCut) return true;
		if (a === b || this.sides.length === 0 || a.isOutside || b.isOutside) return false;
		return !this.sides.some((side) => side.has(a.name) && side.has(b.name));
	}

	linkFault(from: string, to: string): LinkFault | undefined {
		return this.linkFaults.size > 0 ? this.linkFaults.get(`${from}>${to}`) : undefined;
	}

	/** Returns the probability that a message is lost, from 0 to 1. */
	lossRate(from: string, to: string, info: MessageInfo): number {
		const link = this.linkFault(from, to)?.loss ?? 0;
		const kind = this.kindLoss.get(info.kind === 'D' || info.kind === 'C' ? 'call' : 'raft') ?? 0;
		return 1 - (1 - link) * (1 - kind);
	}

	private get isDegraded(): boolean {
		const isBlocked = this.net.all().some(({ firewall }) => firewall.blocked.length > 0);
		return isBlocked || this.sides.length + this.linkFaults.size + this.kindLoss.size > 0;
	}

	private set degradedBy(seq: number) {
		this.lastDegradedBy = seq;
		for (const listener of this.onChange) listener();
		this.history.record(seq, this.snapshotSeverity());
	}

	private set repairedBy(seq: number) {
		this.lastRepairedBy = seq;
		for (const listener of this.onChange) listener();
		this.history.record(seq, this.snapshotSeverity());
	}

	/** Takes a snapshot of the current faults. The returned function rates a link from 0 (healthy) to 1 (unusable). */
	private snapshotSeverity(): (from: string, to: string) => number {
		const { sides } = this;
		const links = new Map(this.linkFaults);
		const kindLoss = Math.max(0, ...this.kindLoss.values());
		const blocked = new Set<string>();
		for (const { name, firewall } of this.net.all().filter((host) => host.firewall.isUsed)) {
			if (firewall.blocked.length > 0) blocked.add(name);
			else if (this.net.hosts.get(name)!.messageHandlers.has('raft'))
				for (const from of this.net.hosts.keys())
					if (this.net.blockingRule(from, name, 'raft')) blocked.add(`${from}>${name}`);
		}
		return (from, to) => {
			if (sides.length > 0 && !sides.some((side) => side.has(from) && side.has(to))) return 1;
			if (blocked.has(to) || blocked.has(`${from}>${to}`)) return 1;
			const { loss = 0, delayMs = 0, isCut } = links.get(`${from}>${to}`) ?? {};
			if (isCut) return 1;
			return Math.max(kindLoss, loss, Math.min(1, delayMs / OUTAGE_DELAY_MS));
		};
	}
}
