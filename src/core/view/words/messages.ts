import type { MessageMark, MessageTopic } from '../messages.ts';

/** What the Messages diagram and its text version say. */
export interface MessagesWords {
	name: string;
	/** The text follows the command that makes the first manager. */
	noSwarm: { title: string; text: string };
	none: { title: string; text: string };
	/** The filter lets nothing through. */
	filtered: { title: string; text(n: number): string };
	show: string;
	topics: Readonly<Record<MessageTopic, string>>;
	answers: string;
	/** Names the list of machines to choose from, and its first entry. */
	machine: string;
	allMachines: string;
	zoomIn: string;
	zoomOut: string;
	/** How much time is as high as the bar beside it. */
	scale(time: string): string;
	duration(ms: number): string;
	/** In a gap of the picture. */
	later(time: string): string;
	latest: string;
	term(n: number): string;
	/** Keys that work in the picture. */
	keys: string;
	/** What the arrows look like. */
	legend: string;
	/** Drawn as one arrow. */
	alike(n: number): string;
	/** A whole sentence: what became of a message. */
	fate(message: Pick<MessageMark, 'fate' | 'why' | 'to' | 'latencyMs'>): string;
	/** The same in a few words. */
	became(message: Pick<MessageMark, 'fate' | 'why' | 'latencyMs'>): string;
	/** @param sent in the last ten seconds; `leader` '' for none */
	sentence(sent: number, missed: number, leader: string, seenBy: string): string;
	table: { caption: string; head: string[] };
}

export const seconds = (ms: number): number => Number((ms / 1000).toFixed(1));
