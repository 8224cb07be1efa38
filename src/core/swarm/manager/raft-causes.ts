import type { Net } from '../../sim/net.ts';
import { NO_SILENCE, type Silence } from '../../sim/silence.ts';
import type { Sim } from '../../sim/sim.ts';
import type { RaftRole } from '../../trace-events.ts';

export interface RoleChange {
	role: RaftRole;
	term: number;
	/** Machine that it follows, '' for none. */
	leader: string;
	why: string;
}

/**
 * Why a manager changes its role in Raft. Mostly it's a timer that ran out because nothing was heard, and what silenced the
 * others is the reason. Only the simulation knows that; Raft itself doesn't.
 */
export class RaftCauses {
	private lastLeader = '';
	/** Number of the event in which this manager's Raft started. */
	private started = 0;
	/** Number of the event in which this manager last changed its role. */
	lastChange = 0;
	/** Number of the event in which this manager became leader. */
	ledBy = 0;
	/** Number of the event in which this manager first stood for election since it last knew a leader; 0 if it hasn't. */
	private firstStood = 0;
	/** Why it stood last. */
	private stoodBecause = 0;
	/** The machine whose message Raft is taking. */
	sender = '';

	constructor(
		private readonly options: { sim: Sim; net: Net; where: string },
		/** Machines of all managers. */
		private readonly managers: () => string[]
	) {}

	of(change: RoleChange): number {
		const { sim, net, where } = this.options;
		const { cause, latest } = sim.trace;
		if (change.role === 'leader') return this.repair() || this.lastChange;
		if (change.role === 'candidate') {
			this.stoodBecause = (change.why === 'election timeout' ? this.silence() : cause) || this.lastChange;
			return this.stoodBecause;
		}
		if (change.leader !== '') {
			// It follows as soon as there's a leader and the two can hear each other.
			const elected = latest.get(leadership(change.leader, change.term)) ?? cause;
			return Math.max(elected, net.whyHeard(change.leader), net.whyHeard(where), this.started);
		}
		if (change.why === 'quorum not active') return this.silence() || cause;
		// The message may be about something else. It only brings the term, and its sender had a reason to be in that.
		if (change.why === 'higher term') return latest.get(membership(this.sender, change.term)) ?? cause;
		return cause || this.lastChange;
	}

	/**
	 * Why nothing is heard from the leader. If it can be heard, it has lost its majority, so it's because of the others. What's
	 * wrong now comes before what was repaired. If they were silent before this manager was started, it's because that one was
	 * started.
	 */
	private silence(): number {
		const { net, where } = this.options;
		const silent = this.silent();
		const lasting = silent.filter(({ endedBy }) => endedBy === 0);
		const ofLeader = lasting.find(({ machine }) => machine === this.lastLeader);
		const reason =
			ofLeader?.by ?? (this.lossOfMajority(lasting) || lastEnded(silent) || net.whySilent(where, this.lastLeader));
		return reason === 0 ? 0 : Math.max(reason, this.started);
	}

	/** The managers that can't be heard now, or couldn't for a while. */
	private silent(): (Silence & { machine: string })[] {
		const { net, where } = this.options;
		return this.managers()
			.map((machine) => ({ ...net.silence(where, machine), machine }))
			.filter(({ by }) => by > 0);
	}

	/** The repair because of which this manager has won an election; 0 if it would have won anyway. */
	private repair(): number {
		const silent = this.silent();
		// It has stood in vain, until enough of the others could be heard again.
		const lasting = silent.filter(({ endedBy }) => endedBy === 0).length;
		const since = this.firstStood || Infinity;
		const repairs = silent.flatMap(({ endedBy }) => (endedBy > since ? endedBy : [])).sort((a, b) => b - a);
		const majority = repairs[Math.ceil(this.managers().length / 2) - lasting - 1];
		if (majority !== undefined) return majority;
		// The leader could be heard all the time. Those who were cut off have come back with a higher term.
		const back = silent.filter(({ by, endedBy }) => by === this.stoodBecause && endedBy > 0);
		if (back.some(({ machine }) => machine === this.lastLeader)) return 0;
		return Math.max(0, ...back.map(({ endedBy }) => endedBy));
	}

	/** The event after which too few managers were left; 0 if there are enough. */
	private lossOfMajority(silent: readonly Silence[]): number {
		const enough = Math.ceil(this.managers().length / 2);
		return silent.map(({ by }) => by).sort((a, b) => a - b)[enough - 1] ?? 0;
	}

	/** Event `seq` has told of this change. */
	note({ role, term, leader }: RoleChange, seq: number): void {
		const { sim, where } = this.options;
		this.lastChange = seq;
		const entry = membership(where, term);
		if (!sim.trace.latest.has(entry)) sim.trace.latest.set(entry, seq);
		if (this.started === 0) this.started = seq;
		if (leader !== '') this.lastLeader = leader;
		if (leader !== '' || role === 'leader') this.firstStood = 0;
		else if (role === 'candidate') this.firstStood ||= seq;
		if (role !== 'leader') return;
		this.ledBy = seq;
		sim.trace.latest.set(leadership(where, term), seq);
	}
}

function lastEnded(silences: readonly Silence[]): number {
	return silences.reduce((last, silence) => (silence.endedBy > last.endedBy ? silence : last), NO_SILENCE).by;
}

const membership = (machine: string, term: number): string => `${machine} in term ${term}`;
const leadership = (machine: string, term: number): string => `${machine} leads term ${term}`;
