import type { Net } from '../../../sim/net/net.ts';
import { NO_OUTAGE, type NetworkOutage } from '../../../sim/net/outages.ts';
import type { Sim } from '../../../sim/sim.ts';
import type { RaftRole } from '../../../trace-events.ts';

export interface RoleChange {
	role: RaftRole;
	term: number;
	/** The leader's machine name, or '' if there is no leader. */
	leader: string;
	why: string;
}

/**
 * Determines which trace event caused a Raft role change. Raft only sees a timeout, so this class asks the simulated
 * network which fault made the other managers unreachable.
 */
export class RaftCauses {
	private lastLeader = '';
	/** The trace event in which this Raft node started. */
	private started = 0;
	/** The trace event of this manager's last role change. */
	lastChange = 0;
	/** The trace event in which this manager became leader. */
	leadershipCause = 0;
	/** The trace event of this manager's first campaign since it lost its leader, or 0 if it hasn't campaigned. */
	private firstCampaign = 0;
	/** The trace event that caused this manager's latest campaign. */
	private campaignCause = 0;
	/** Machine name of the sender of the Raft message being processed. */
	sender = '';

	constructor(
		private readonly options: { sim: Sim; net: Net; where: string },
		/** Returns the machine names of all managers. */
		private readonly managers: () => string[]
	) {}

	of(change: RoleChange): number {
		const { sim, net, where } = this.options;
		const { cause, latest } = sim.trace;
		if (change.role === 'leader') return this.repairCause() || this.lastChange;
		if (change.role === 'candidate') {
			this.campaignCause = (change.why === 'election timeout' ? this.timeoutCause() : cause) || this.lastChange;
			return this.campaignCause;
		}
		if (change.leader !== '') {
			// Following requires an elected leader and a working connection, so the cause is whichever event came last.
			const elected = latest.get(leaderKey(change.leader, change.term)) ?? cause;
			return Math.max(elected, net.faults.recoveryCause(change.leader), net.faults.recoveryCause(where), this.started);
		}
		if (change.why === 'quorum not active') return this.timeoutCause() || cause;
		// The message only carried the new term. Use the event in which its sender entered that term.
		if (change.why === 'higher term') return latest.get(termKey(this.sender, change.term)) ?? cause;
		return cause || this.lastChange;
	}

	/**
	 * Returns the trace event that explains the loss of the leader. Prefers an ongoing fault of the leader, then the
	 * fault that broke the quorum, then the last repaired fault. If the fault predates this manager's startup, returns
	 * the startup event.
	 */
	private timeoutCause(): number {
		const { net, where } = this.options;
		const outages = this.outages();
		const ongoing = outages.filter(({ endedBy }) => endedBy === 0);
		const ofLeader = ongoing.find(({ machine }) => machine === this.lastLeader);
		const reason =
			ofLeader?.by ??
			(this.lossOfMajority(ongoing) || lastEnded(outages) || net.faults.outageCause(where, this.lastLeader));
		return reason === 0 ? 0 : Math.max(reason, this.started);
	}

	/** Returns the managers that are, or have been, unreachable from this machine. */
	private outages(): (NetworkOutage & { machine: string })[] {
		const { net, where } = this.options;
		return this.managers()
			.map((machine) => ({ ...net.faults.lastOutage(where, machine), machine }))
			.filter(({ by }) => by > 0);
	}

	/** Returns the repair event that allowed this manager to win an election, or 0 if it would have won anyway. */
	private repairCause(): number {
		const outages = this.outages();
		// If earlier campaigns failed, find the repair that restored the quorum.
		const ongoing = outages.filter(({ endedBy }) => endedBy === 0).length;
		const since = this.firstCampaign || Infinity;
		const repairs = outages.flatMap(({ endedBy }) => (endedBy > since ? endedBy : [])).sort((a, b) => b - a);
		const majority = repairs[Math.ceil(this.managers().length / 2) - ongoing - 1];
		if (majority !== undefined) return majority;
		// If the old leader stayed reachable, the election was caused by isolated managers returning with a higher term.
		const back = outages.filter(({ by, endedBy }) => by === this.campaignCause && endedBy > 0);
		if (back.some(({ machine }) => machine === this.lastLeader)) return 0;
		return Math.max(0, ...back.map(({ endedBy }) => endedBy));
	}

	/** Returns the trace event that broke the quorum, or 0 if a quorum is still reachable. */
	private lossOfMajority(outages: readonly NetworkOutage[]): number {
		const enough = Math.ceil(this.managers().length / 2);
		return outages.map(({ by }) => by).sort((a, b) => a - b)[enough - 1] ?? 0;
	}

	/** Records a role change that was emitted as trace event `seq`. */
	record({ role, term, leader }: RoleChange, seq: number): void {
		const { sim, where } = this.options;
		this.lastChange = seq;
		const entry = termKey(where, term);
		if (!sim.trace.latest.has(entry)) sim.trace.latest.set(entry, seq);
		if (this.started === 0) this.started = seq;
		if (leader !== '') this.lastLeader = leader;
		if (leader !== '' || role === 'leader') this.firstCampaign = 0;
		else if (role === 'candidate') this.firstCampaign ||= seq;
		if (role !== 'leader') return;
		this.leadershipCause = seq;
		sim.trace.latest.set(leaderKey(where, term), seq);
	}
}

function lastEnded(silences: readonly NetworkOutage[]): number {
	return silences.reduce((last, silence) => (silence.endedBy > last.endedBy ? silence : last), NO_OUTAGE).by;
}

const termKey = (machine: string, term: number): string => `${machine} in term ${term}`;
const leaderKey = (machine: string, term: number): string => `${machine} leads term ${term}`;
