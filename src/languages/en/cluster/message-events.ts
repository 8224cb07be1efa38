import { numberIn, type Sent } from '../../../core/view/text/sent-messages.ts';

/** Describes a message between two nodes, such as "mgr2 asked mgr3 for its vote in term 4". */
export function messageText({ from, to, kind, what, reply }: Sent): string {
	const n = numberIn(what);
	const about = what && ` (${what})`;
	switch (kind) {
		case 'V':
			if (!reply) return `${from} asked ${to} for its vote in term ${n}`;
			return reply === '+' ? `${from} gave ${to} its vote in term ${n}` : `${from} didn't vote for ${to} in term ${n}`;
		case 'H':
			return reply ? `${from} answered ${to}'s heartbeat` : `${from} sent ${to} a heartbeat`;
		case 'A':
			if (reply === '+') return `${from} told ${to} that it has everything up to entry ${n}`;
			if (reply === '-')
				return n === ''
					? `${from} told ${to} that it's no longer one of the managers`
					: `${from} told ${to} that their logs don't match at entry ${n}`;
			return what.startsWith('commit ')
				? `${from} told ${to} that everything up to entry ${n} is committed`
				: `${from} sent ${to} ${what.startsWith('Msg') ? 'a Raft message' : 'log entries'}${about}`;
		case 'S':
			return `${from} sent ${to} a snapshot of everything up to entry ${n}`;
		case 'T':
			return `${from} asked ${to} to ${what === 'take over' ? 'take over as leader' : 'hand over leadership'}`;
		case 'C':
		case 'D':
			if (!reply) return `${from} sent ${to} a request${about}`;
			return `${from} ${reply === '+' ? 'answered' : 'refused'} ${to}'s request${about}`;
	}
}
