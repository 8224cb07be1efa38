import type { ClusterView } from '../cluster.ts';
import type { LifelineSegment } from '../reducers/lifelines.ts';
import type { MessageView } from '../reducers/messages.ts';
import { markMachine, type MachineMark, type ShapeOf } from '../machine-mark.ts';
import { nodeNamed } from './raft.ts';

/** View model of the Messages diagram and its text alternative. Times are in virtual ms. */
export interface MessagesViewModel {
	now: number;
	/** The managers to show, in the cluster's machine order. */
	machines: MessageMachine[];
	/** The messages that match the filter, oldest first. */
	messages: MessageMark[];
	/** Number of messages that the filter hides. */
	filtered: number;
	/** Counts of the messages sent in the last ten seconds, and of those that weren't delivered. Ignores the filter. */
	lately: { sent: number; missed: number };
	/** The manager whose point of view this is, or '' for the actual state. */
	seenBy: string;
}

export interface MessageMachine {
	name: string;
	mark: MachineMark;
	/** The manager's states over time, oldest first. */
	lives: readonly LifelineSegment[];
}

export interface MessageMark extends Pick<
	MessageView,
	'id' | 'from' | 'to' | 'kind' | 'reply' | 'what' | 'sentAt' | 'latencyMs' | 'seq'
> {
	/** Time at which the message arrived, was lost, or is due to arrive. */
	endsAt: number;
	/** Delivery status. 'refused' means that the message reached the machine, but Docker wasn't running. */
	fate: 'flying' | 'arrived' | 'lost' | 'refused';
	/** Why the message was lost, or '' if it wasn't. */
	why: 'partition' | 'loss' | 'down' | '';
}

/** The categories by which messages can be filtered. Snapshots count as 'entries'. */
export const MESSAGE_TOPICS = ['votes', 'entries', 'heartbeats', 'requests'] as const;
export type MessageTopic = (typeof MESSAGE_TOPICS)[number];

const TOPIC_OF: Readonly<Record<MessageView['kind'], MessageTopic>> = {
	V: 'votes',
	T: 'votes',
	A: 'entries',
	S: 'entries',
	H: 'heartbeats',
	C: 'requests'
};

export interface MessageFilter {
	topics: ReadonlySet<MessageTopic>;
	/** True to include responses as well as requests. */
	answers: boolean;
	/** If not '', only messages from or to this machine are shown. */
	machine: string;
}

export const ALL_MESSAGES: MessageFilter = { topics: new Set(MESSAGE_TOPICS), answers: true, machine: '' };

export function messagesView(view: ClusterView, shapeOf: ShapeOf, filter = ALL_MESSAGES): MessagesViewModel {
	const { now, lifelines, seenBy } = view;
	// Keep messages between current or former managers. This excludes join requests from workers.
	const known = view.messages.filter(({ from, to }) => lifelines.has(from) && lifelines.has(to));
	const names = new Set([...view.managers(), ...known.flatMap(({ from, to }) => [from, to])]);
	const marks = known.map((message) => markOf(message, now, lifelines.get(message.to) ?? []));
	const passing = marks.filter(
		({ kind, reply, from, to }) =>
			filter.topics.has(TOPIC_OF[kind]) &&
			(filter.answers || reply === '') &&
			(filter.machine === '' || from === filter.machine || to === filter.machine)
	);
	const recent = marks.filter(({ sentAt }) => now - sentAt <= RECENT_MS);
	const store = view.bestStore();
	return {
		now,
		machines: [...view.machines.keys()]
			.filter((name) => names.has(name))
			.map((name) => ({
				name,
				mark: markMachine(view, name, nodeNamed(store, name), shapeOf),
				lives: seenBy === '' || seenBy === name ? (lifelines.get(name) ?? []) : []
			})),
		messages: passing,
		filtered: known.length - passing.length,
		lately: { sent: recent.length, missed: recent.filter(isUndelivered).length },
		seenBy
	};
}

const RECENT_MS = 10_000;

/** Returns true if the message was lost or refused. */
export function isUndelivered({ fate }: Pick<MessageMark, 'fate'>): boolean {
	return fate === 'lost' || fate === 'refused';
}

/** Cache for delivered and lost messages, which are numerous and no longer change. */
const ended = new WeakMap<MessageView, MessageMark>();

function markOf(message: MessageView, now: number, receiver: readonly LifelineSegment[]): MessageMark {
	const known = ended.get(message);
	if (known) return known;
	const mark = markMessage(message, now, receiver);
	if (mark.fate !== 'flying') ended.set(message, mark);
	return mark;
}

function markMessage(message: MessageView, now: number, receiver: readonly LifelineSegment[]): MessageMark {
	const { id, from, to, kind, reply, what, sentAt, latencyMs, seq, state } = message;
	const endsAt = state === 'flying' ? sentAt + latencyMs : message.endedAt;
	// Assume delivery once the latency has passed, because arrival events are omitted at high speed and in replays.
	const hasArrived = state === 'arrived' || (state === 'flying' && endsAt < now);
	const segment = receiver.findLast(({ from }) => from <= endsAt);
	// A message to a paused machine stays in flight until the machine resumes.
	const isWaiting = segment?.isPaused === true && segment === receiver.at(-1);
	const isRefused = segment?.state === 'off' && !segment.isPaused;
	return {
		id,
		from,
		to,
		kind,
		reply,
		what,
		sentAt,
		latencyMs,
		seq,
		endsAt,
		fate: state === 'lost' ? 'lost' : !hasArrived || isWaiting ? 'flying' : isRefused ? 'refused' : 'arrived',
		why: state === 'lost' ? (message.why as MessageMark['why']) : ''
	};
}
