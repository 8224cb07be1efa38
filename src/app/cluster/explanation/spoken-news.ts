// Decides what the explanation line's news is to a screen reader: a milestone, an ordinary sentence, or nothing.
import type { ClusterView, SeenEvent } from '../../../core/view/cluster.ts';
import type { EventLog } from '../../simulation/session/event-log.ts';
import type { News } from './current-news.ts';
import { gistOf, type Milestone } from './news-speaker.ts';

/** The events that are announced elsewhere: the learner's own faults, and a command's failure. */
const ANNOUNCED: ReadonlySet<SeenEvent['type']> = new Set([
	'fault',
	'net.partition',
	'net.heal',
	'net.uplink',
	'command.end'
]);

const isWin = (event: SeenEvent): boolean => event.type === 'raft.role' && event.role === 'leader';

/**
 * Identifies an election's result, a node's loss or an outage's end. These are always read out, although the line skips
 * them when other news comes at the same time.
 */
export function milestoneOf(event: SeenEvent, view: ClusterView): Omit<Milestone, 'text'> | undefined {
	if (event.type === 'visit')
		return event.isNews && !event.failure && event.tally.failed > 0
			? { topic: `visitors ${event.site}`, id: event.seq }
			: undefined;
	if (event.type === 'node.state' && event.node.state === 'down' && event.was !== 'down' && !event.gone)
		return { topic: `down ${event.node.id}`, id: event.seq };
	if (!isWin(event)) return undefined;
	// The only manager has nobody to win against.
	const managers = [...(view.bestStore()?.nodes.values() ?? [])].filter(({ role }) => role === 'manager');
	return managers.length > 1 ? { topic: 'leader', id: event.seq } : undefined;
}

/** @param text the line's wording of `news` */
export function spokenNews({ headline }: News, text: string, view: ClusterView, past: EventLog): string | Milestone {
	if (headline.is === 'moved') return { topic: 'moved', id: `${view.lastFaultSeq} ${text}`, text };
	if (headline.is === 'no quorum') return { topic: 'quorum', id: `${view.lastFaultSeq} ${text}`, text };
	const isElection = headline.is === 'elected' || headline.is === 'elected after';
	const event = isElection ? past.events.findLast(isWin) : headline.is === 'event' ? headline.event : undefined;
	if (!event) return text;
	if (ANNOUNCED.has(event.type)) return '';
	if (event.type === 'volume.empty') return { topic: `data ${event.task}`, id: event.seq, text };
	if (event.type === 'journey') return { topic: 'request', id: event.seq, text };
	// Each failed visit is an event of its own, so only a new reason is news.
	if (event.type === 'visit' && event.failure)
		return { topic: `visitors ${event.site}`, id: `${view.lastFaultSeq} ${gistOf(text)}`, text };
	const milestone = milestoneOf(event, view);
	return milestone ? { ...milestone, text } : text;
}
