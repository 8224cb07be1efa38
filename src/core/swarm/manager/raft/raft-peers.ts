import { NONE } from '../../../raft/message.ts';
import type { Net } from '../../../sim/net/net.ts';
import type { Sim } from '../../../sim/sim.ts';
import { machineAt } from '../address.ts';
import { PeerLink } from './peer-link.ts';
import type { RaftMember } from './raft-entry.ts';

export interface RaftPeersOptions {
	sim: Sim;
	net: Net;
	/** The name of this manager's machine. */
	where: string;
	/** Raft ID of this manager. */
	id: string;
}

/**
 * Tracks a manager's view of the Raft membership: current members, removed members, and connections to its peers.
 *
 * Source: swarmkit manager/state/raft/membership/cluster.go and transport.
 */
export class RaftPeers {
	private readonly members = new Map<string, RaftMember>();
	private readonly removed = new Set<string>();
	private readonly links = new Map<string, PeerLink>();

	constructor(private readonly options: RaftPeersOptions) {}

	get size(): number {
		return this.members.size;
	}

	list(): RaftMember[] {
		return [...this.members.values()];
	}

	has(raftId: string): boolean {
		return this.members.has(raftId);
	}

	ofNode(nodeId: string): RaftMember | undefined {
		for (const member of this.members.values()) if (member.nodeId === nodeId) return member;
		return undefined;
	}

	isRemoved(raftId: string): boolean {
		return this.removed.has(raftId);
	}

	removedIds(): string[] {
		return [...this.removed];
	}

	isReachable(raftId: string): boolean {
		return raftId === this.options.id || (this.links.get(raftId)?.isActive ?? false);
	}

	/** Returns true if a quorum would still be reachable after removing the member. */
	canRemove(raftId: string): boolean {
		let reachable = 0;
		for (const id of this.members.keys()) if (id !== raftId && this.isReachable(id)) reachable++;
		return canRemoveMember(this.members.size, reachable);
	}

	link(raftId: string): PeerLink | undefined {
		return this.links.get(raftId);
	}

	/** Returns the peer that has been reachable the longest, as the target for a leadership transfer. */
	longestActive(): PeerLink | undefined {
		let best: PeerLink | undefined;
		for (const link of this.links.values()) {
			if (!link.isActive || !this.members.has(link.member.raftId)) continue;
			if (!best || link.activeSince < best.activeSince) best = link;
		}
		return best;
	}

	/** Returns the Raft IDs of peers whose pending sends have just timed out. Called on every tick. */
	checkSendTimeouts(): string[] {
		const { sim, where } = this.options;
		const silent = [...this.links.values()].filter((link) => link.checkSendTimeout());
		for (const { machine } of silent)
			sim.trace.logDaemonEvent({ what: 'unsent', where, peer: machine, isRefused: false });
		return silent.map(({ member }) => member.raftId);
	}

	add(member: RaftMember): void {
		this.members.set(member.raftId, member);
		if (member.raftId === this.options.id) return;
		const machine = this.machineOfMember(member);
		const known = this.links.get(member.raftId);
		if (machine === '' || (known && known.machine === machine)) return;
		this.addLink(member, machine);
	}

	/** Removes a member. Its link is kept so that pending responses can still be sent. */
	remove(raftId: string): void {
		this.members.delete(raftId);
		this.removed.add(raftId);
	}

	/** Records removed members, so that their messages are rejected. */
	addRemoved(raftIds: readonly string[]): void {
		for (const id of raftIds) this.removed.add(id);
	}

	/** Replaces the membership with that of a snapshot. */
	restore(members: readonly RaftMember[], removed: readonly string[]): void {
		this.members.clear();
		this.removed.clear();
		for (const member of members) this.add(member);
		this.addRemoved(removed);
	}

	/**
	 * Creates a link to a message's sender if there is none. A manager that was offline may need to reply to a leader
	 * that joined in the meantime. SwarmKit asks another peer for the address (manager/state/raft/transport,
	 * resolvePeer).
	 */
	resolvePeer(raftId: string, machine: string): void {
		if (this.links.has(raftId) || raftId === this.options.id) return;
		this.addLink({ raftId, nodeId: '', addr: '' }, machine);
	}

	/** Returns the machine name for a Raft ID, or '' if it's unknown. */
	machineOf(raftId: string): string {
		if (raftId === NONE) return '';
		if (raftId === this.options.id) return this.options.where;
		return this.links.get(raftId)?.machine ?? '';
	}

	machineOfMember(member: RaftMember): string {
		return machineAt(this.options.net, member.addr);
	}

	emitMembers(): void {
		const { sim, where } = this.options;
		const voters = this.list()
			.map((member) => this.machineOfMember(member))
			.sort();
		sim.trace.emit({ type: 'raft.members', where, voters });
	}

	private addLink(member: RaftMember, machine: string): void {
		const { sim, net, where } = this.options;
		const isCut = (): boolean => net.isCut(where, machine);
		const link = new PeerLink(member, machine, sim, isCut, ({ isActive }) => {
			sim.trace.emit({ type: 'raft.peer', where, peer: machine, active: isActive });
		});
		this.links.set(member.raftId, link);
	}
}

/**
 * Returns true if the cluster keeps its quorum after one member is removed.
 * @param reachableAfter the number of remaining members that are reachable
 */
export function canRemoveMember(members: number, reachableAfter: number): boolean {
	return reachableAfter >= Math.floor((members - 1) / 2) + 1;
}
