import type { SeenEvent } from '../cluster.ts';

/** A message between managers that's in flight, or was recently delivered or lost. */
export interface MessageView {
	id: number;
	from: string;
	to: string;
	kind: MessageKind;
	/** '' for a request, '+' for a positive response, and '-' for a rejection. */
	reply: '' | '+' | '-';
	what: string;
	sentAt: number;
	latencyMs: number;
	state: 'flying' | 'arrived' | 'lost';
	/** Time at which the message arrived or was lost. */
	endedAt: number;
	/** Why the message was lost: 'partition', 'loss' or 'down'. Otherwise ''. */
	why: string;
	seq: number;
}

/**
 * Message types: V = vote, A = append, H = heartbeat, S = snapshot, T = leadership transfer, C = forwarded client
 * request.
 */
export type MessageKind = 'V' | 'A' | 'H' | 'S' | 'T' | 'C';

/**
 * Maximum number of messages to retain, about a minute or two of heartbeats. It's small because the history holds many
 * copies of this list.
 */
const MAX_MESSAGES = 500;

/**
 * Applies a network event to the list of messages between managers, and returns the new list. Dispatcher messages ('D')
 * are ignored.
 */
export function reduceMessages(
	messages: MessageView[],
	event: Extract<SeenEvent, { type: 'net.send' | 'net.recv' | 'net.drop' }>
): MessageView[] {
	if (event.type === 'net.send') {
		if (event.kind === 'D') return messages;
		messages.push({
			id: event.id,
			from: event.from,
			to: event.to,
			kind: event.kind,
			reply: event.reply ?? '',
			what: event.what,
			sentAt: event.t,
			latencyMs: event.latencyMs,
			state: 'flying',
			endedAt: 0,
			why: '',
			seq: event.seq
		});
		return messages.length > MAX_MESSAGES ? messages.slice(-MAX_MESSAGES * 0.8) : messages;
	}
	let i = messages.length - 1;
	// Search backwards. Messages are sorted by ID, so the search ends quickly even for a recent message that isn't in the
	// list.
	while (i >= 0 && messages[i]!.id > event.id) i--;
	const message = messages[i];
	if (message?.id !== event.id) return messages;
	message.state = event.type === 'net.recv' ? 'arrived' : 'lost';
	message.endedAt = event.t;
	if (event.type === 'net.drop') message.why = event.why;
	return messages;
}
