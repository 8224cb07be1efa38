import type { MessageMark, MessageTopic } from '../raft/messages.ts';

/** Texts for the Messages diagram and its text alternative. */
export interface MessagesTexts {
	name: string;
	/** Shown if there's no swarm. `text` follows the command that creates one. */
	noSwarm: { title: string; text: string };
	none: { title: string; text: string };
	/** Shown if the filter hides all messages. */
	filtered: { title: string; text(n: number): string };
	show: string;
	topics: Readonly<Record<MessageTopic, string>>;
	answers: string;
	/** Label of the machine selector. `allMachines` is its first option. */
	machine: string;
	allMachines: string;
	zoomIn: string;
	zoomOut: string;
	/** Labels the scale bar with the duration that its height represents. */
	scale(time: string): string;
	duration(ms: number): string;
	/** Labels a gap where the time axis skips ahead. */
	later(time: string): string;
	latest: string;
	term(n: number): string;
	/** Describes the diagram's keyboard shortcuts. */
	keys: string;
	/** Explains the arrow styles. */
	legend: string;
	/** Labels an arrow that stands for `n` similar messages. */
	alike(n: number): string;
	/** Describes a message's delivery status in a full sentence. */
	fate(message: Pick<MessageMark, 'fate' | 'why' | 'to' | 'latencyMs'>): string;
	/** Describes a message's delivery status in a few words. */
	became(message: Pick<MessageMark, 'fate' | 'why' | 'latencyMs'>): string;
	/** Summarises the messages of the last ten seconds. `leader` is '' if there's no leader. */
	sentence(sent: number, missed: number, leader: string, seenBy: string): string;
	table: { caption: string; head: string[] };
}

export const seconds = (ms: number): number => Number((ms / 1000).toFixed(1));
