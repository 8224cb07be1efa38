import type { TracedEvent } from '../../../../src/core/sim/trace.ts';
import { NONE } from '../../../../src/core/raft/message.ts';
import type { CreateRule } from './rule.ts';

interface Entry {
	term: number;
	label: string;
}

/** A manager's Raft log, rebuilt from trace events. */
class Log {
	readonly entries = new Map<number, Entry>();
	/** The last index that the snapshot covers. */
	snapshot = 0;
	last = 0;

	put(index: number, entry: Entry): void {
		this.entries.set(index, entry);
		this.last = index;
	}

	cutFrom(index: number): void {
		for (let at = index; at <= this.last; at++) this.entries.delete(at);
		this.last = Math.min(this.last, index - 1);
	}
}

/** How many of the latest committed entries to check when a manager becomes leader. */
const NEWEST = 200;

/**
 * Checks Raft's log guarantees. If two logs have an entry with the same index and term, they're identical up to that entry. A
 * committed entry is on a majority of disks, is never lost, and is in the log of every later leader.
 * Source: Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", figure 3.
 */
export const logsAgree: CreateRule = ({ world, findings }) => {
	const logs = new Map<string, Log>();
	const committed = new Map<number, Entry>();
	let highest = 0;
	/** Each manager's view of the Raft membership. */
	const members = new Map<string, readonly string[]>();
	const logOf = (where: string): Log => {
		const log = logs.get(where) ?? new Log();
		logs.set(where, log);
		return log;
	};
	const compare = (where: string, index: number, entry: Entry): void => {
		for (const [other, { entries }] of logs) {
			const theirs = entries.get(index);
			if (other === where || theirs?.term !== entry.term) continue;
			const [before, theirsBefore] = [logOf(where).entries.get(index - 1), entries.get(index - 1)];
			const isSameBefore = !before || !theirsBefore || before.term === theirsBefore.term;
			findings.check(
				'the same entry has the same entries before it',
				theirs.label === entry.label && isSameBefore,
				() => `${where} and ${other} have different logs up to entry ${index} of term ${entry.term}`
			);
		}
	};
	const isOnDisk = (where: string, index: number, term: number): boolean => {
		const storage = world.machine(where).swarmDisk.raft?.storage;
		if (!storage) return false;
		const { compacted, entries } = storage;
		return index <= compacted.index || entries[index - compacted.index - 1]?.term === term;
	};
	const isOnMajority = (voters: readonly string[], index: number, term: number): boolean =>
		voters.length === 0 || voters.filter((voter) => isOnDisk(voter, index, term)).length > voters.length / 2;
	/** Commits that seem to lack a majority. We check them again later, because a member's removal may be traced at the same instant. */
	let doubts: { t: number; where: string; index: number; term: number }[] = [];
	const resolveDoubts = (): void => {
		for (const { where, index, term } of doubts) {
			const voters = members.get(where) ?? [];
			findings.check(
				'no committed entry is ever lost',
				isOnMajority(voters, index, term),
				() => `${where} committed entry ${index}, which no majority of ${voters.join(', ')} has on its disks`
			);
		}
		doubts = [];
	};
	const commit = (where: string, index: number, t: number): void => {
		const log = logOf(where);
		const voters = members.get(where) ?? [];
		const lost = 'no committed entry is ever lost';
		for (let at = highest + 1; at <= index; at++) {
			const entry = log.entries.get(at);
			if (!entry) continue;
			if (isOnMajority(voters, at, entry.term)) findings.check(lost, true, () => '');
			else doubts.push({ t, where, index: at, term: entry.term });
			committed.set(at, entry);
		}
		highest = Math.max(highest, index);
		const [own, known] = [log.entries.get(index), committed.get(index)];
		if (own && known) findings.check(lost, own.term === known.term, () => `${where} committed another entry ${index}`);
	};
	const lead = (where: string): void => {
		const log = logOf(where);
		let missing = 0;
		for (let index = Math.max(1, log.snapshot + 1, highest - NEWEST); index <= highest && missing === 0; index++) {
			const entry = committed.get(index);
			if (entry && log.entries.get(index)?.term !== entry.term) missing = index;
		}
		findings.check(
			'a leader has every committed entry',
			missing === 0,
			() => `${where} became leader without the committed entry ${missing}`
		);
	};
	return {
		see(event: TracedEvent) {
			if (doubts.length > 0 && event.t > doubts[0]!.t) resolveDoubts();
			switch (event.type) {
				case 'raft.load': {
					const log = new Log();
					logs.set(event.where, log);
					log.snapshot = log.last = event.snapshot;
					for (const { index, ...entry } of event.entries) log.put(index, entry);
					return;
				}
				case 'raft.append':
					for (const { index, ...entry } of event.entries) {
						logOf(event.where).put(index, entry);
						compare(event.where, index, entry);
					}
					return;
				case 'raft.truncate': {
					const log = logOf(event.where);
					for (let index = event.fromIndex; index <= log.last; index++) {
						const entry = committed.get(index);
						findings.check(
							'no committed entry is ever lost',
							!entry || log.entries.get(index)?.term !== entry.term,
							() => `${event.where} threw away the committed entry ${index}`
						);
					}
					return log.cutFrom(event.fromIndex);
				}
				case 'raft.snapshot':
					logOf(event.where).snapshot = event.index;
					return;
				case 'raft.members':
					members.set(event.where, event.voters);
					return;
				case 'raft.commit':
					return commit(event.where, event.index, event.t);
				case 'raft.role':
					if (event.role === 'leader') lead(event.where);
					return;
				default:
			}
		}
	};
};

/** Checks that votes and acknowledged entries are on disk before the reply is sent, so that they survive a crash. */
export const promisesAreOnDisk: CreateRule = ({ world, findings }) => ({
	see(event) {
		if (event.type !== 'net.send' || event.reply !== '+' || (event.kind !== 'V' && event.kind !== 'A')) return;
		const storage = world.machine(event.from).swarmDisk.raft?.storage;
		const number = Number(/\d+$/.exec(event.what)?.[0]);
		if (!storage) return;
		const { hardState, compacted, entries } = storage;
		findings.check(
			'what a manager says it has is on its disk',
			event.kind === 'V'
				? hardState.term > number || (hardState.term === number && hardState.vote !== NONE)
				: compacted.index + entries.length >= number,
			() => `${event.from} told ${event.to} "${event.what}" and hasn't written it to its disk`
		);
	}
});

/** Checks that each term has at most one leader, and that no manager votes for two candidates in a term, even after a restart. */
export const electionsAreFair: CreateRule = ({ findings }) => {
	const votes = new Map<string, string>();
	const leaders = new Map<number, string>();
	return {
		see(event) {
			if (event.type === 'raft.role' && event.role === 'leader') {
				const other = leaders.get(event.term) ?? event.where;
				leaders.set(event.term, event.where);
				findings.check(
					'one leader per term',
					other === event.where,
					() => `${other} and ${event.where} are leaders in term ${event.term}`
				);
			}
			// A candidate votes for itself.
			const isCandidate = event.type === 'raft.role' && event.role === 'candidate';
			if (!isCandidate && !(event.type === 'raft.vote' && event.granted)) return;
			const candidate = event.type === 'raft.vote' ? event.candidate : event.where;
			const vote = `${event.where} ${event.term}`;
			const other = votes.get(vote) ?? candidate;
			votes.set(vote, candidate);
			findings.check(
				'one vote per manager and term',
				other === candidate,
				() => `${event.where} voted for ${other} and ${candidate} in term ${event.term}`
			);
		}
	};
};

/** Checks that all managers apply the same store changes for each Raft index. */
export const storesAgree: CreateRule = ({ findings }) => {
	const changesAt = new Map<number, Extract<TracedEvent, { type: 'store.apply' }>>();
	/** Managers whose store was reset and is about to be restored from a snapshot or from disk. */
	const whole = new Set<string>();
	return {
		see(event) {
			if (event.type === 'store.reset') whole.add(event.where);
			// Skip the first event after a reset, which contains the whole store instead of one entry's changes.
			if (event.type !== 'store.apply' || whole.delete(event.where)) return;
			const first = changesAt.get(event.index);
			if (!first) {
				changesAt.set(event.index, event);
				return;
			}
			const isSame =
				first.term === event.term &&
				first.changes.length === event.changes.length &&
				first.changes.every(
					(change, i) => change === event.changes[i] || JSON.stringify(change) === JSON.stringify(event.changes[i])
				);
			findings.check(
				'equal stores at the same index',
				isSame,
				() => `${event.where} and ${first.where} changed different things at ${event.index}`
			);
		}
	};
};
