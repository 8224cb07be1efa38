import type { Language } from '../../languages/table.ts';
import type { TraceEvent } from '../trace-events.ts';
import type { SeenEvent } from './cluster.ts';
import { taskName } from './explain/names.ts';
import { WORDS } from './words/words.ts';

/** A sentence for each type of event. */
export type Sentences = { [T in TraceEvent['type']]: (event: Extract<TraceEvent, { type: T }>) => string };

type ClassicType = Extract<TraceEvent['type'], `classic.${string}` | 'discovery.key'>;
export type ClassicSentences = Pick<Sentences, ClassicType>;

/**
 * What happened, as a sentence without its full stop. Made from the event alone: a sentence about the past must not depend
 * on what came later.
 */
export function explain(event: SeenEvent, language: Language): string {
	return clause(event, language).replace(OPENER, (letter) => letter.toUpperCase());
}

/** Words of ours that a clause may begin with; names keep their small letter. */
const OPENER = /^(?=(?:your?|somebody|the|an?|container|request|visitors) )./;

function clause(event: SeenEvent, language: Language): string {
	const text = (WORDS[language].events[event.type] as (event: TraceEvent) => string)(event);
	return event.isHistory ? WORDS[language].bySomebody(text) : text;
}

/** Names that a sentence begins with, and what stands for them in the next. */
const SUBJECT = /^[\w.-]+(?='s | )/;

/**
 * The same after "because", behind `effect`: who has been named there is "it", and a term is not said twice.
 * "mgr2 became leader in term 4" because "it started an election after hearing nothing from a leader".
 */
export function explainCause(cause: SeenEvent, effect: SeenEvent, language: Language): string {
	const text = clause(cause, language);
	if (cause.type === 'command') return text;
	const words = WORDS[language].refers;
	if (cause.type === 'container' && effect.type === 'task.state') return words.program;
	const before = clause(effect, language);
	const term = words.term.exec(before)?.[1];
	const short = term === undefined ? text : text.replace(words.inTerm(term), '');
	if (
		cause.type === 'task.state' &&
		effect.type === 'task.state' &&
		cause.task.id !== effect.task.id &&
		cause.task.name === effect.task.name
	)
		return refer(short, taskName(cause.task, cause.service), words.previous);
	const subject = before.search(OPENER) === 0 ? undefined : SUBJECT.exec(before)?.[0];
	if (subject === undefined || cause.type === 'net.partition') return short;
	return refer(short, subject, words.it).replace(words.ofIt, words.its);
}

/** Puts a word in the place of a name. In a script without spaces, the ones around the name go with it. */
function refer(text: string, name: string, word: string): string {
	const escaped = name.replaceAll('.', '\\.');
	const space = /^[a-z]/.test(word) ? '' : ' ?';
	return text.replace(new RegExp(`${space}(?<![\\w.-])${escaped}(?![\\w.-])${space}`, 'g'), word);
}

/**
 * Types that tell something to a learner who asks why. The others (messages, requests of the API, votes counted, stores
 * catching up) are the means by which one led to the other.
 */
const STORY: ReadonlySet<TraceEvent['type']> = new Set([
	'machine',
	'fault',
	'net.partition',
	'net.heal',
	'net.firewall',
	'net.uplink',
	'net.link',
	'net.registry',
	'machine.disk',
	'machine.clock',
	'command',
	'raft.role',
	'node.state',
	'node.spec',
	'service.change',
	'service.pause',
	'object.change',
	'task.state',
	'task.gone',
	'scheduler.assign',
	'scheduler.wait',
	'restart',
	'engine.swarm',
	'container',
	'health',
	'volume.empty',
	'image',
	'image.transfer',
	'ingress.request',
	'ingress.accept',
	'ingress.balance',
	'ingress.forward',
	'ingress.reply',
	'ingress.fail',
	'visitors',
	'visit',
	'classic.agent',
	'classic.manager',
	'classic.engine',
	'classic.schedule'
]);

export function isStory(event: TraceEvent): boolean {
	if (event.type === 'task.state') return event.was !== event.task.state || event.wasDesired !== event.task.desired;
	return STORY.has(event.type);
}

/** A chain is for reading: so many links at most. */
const LINKS = 40;

/**
 * The line from the first cause of event `seq` over it to its last consequence, as event numbers; only what tells
 * something, and the event itself.
 * @param events the kept trace, ascending by `seq`
 */
export function chain(events: readonly SeenEvent[], seq: number): number[] {
	const event = find(events, seq);
	if (!event) return [];
	const line = ancestors(events, event);
	// The last consequence: the latest event that has this one among its causes.
	const reached = new Set([seq]);
	let last: SeenEvent | undefined;
	for (let i = place(events, seq) + 1; i < events.length; i++) {
		const later = events[i]!;
		if (!reached.has(later.cause)) continue;
		reached.add(later.seq);
		if (isStory(later)) last = later;
	}
	const after = last ? ancestors(events, last).filter((number) => number > seq) : [];
	const [first = seq, ...rest] = [...line, ...after];
	// What began it all is never left out.
	return [first, ...rest.slice(1 - LINKS)];
}

function ancestors(events: readonly SeenEvent[], event: SeenEvent): number[] {
	const line = [event.seq];
	for (let next = find(events, event.cause); next; next = find(events, next.cause)) {
		if (isStory(next)) line.push(next.seq);
	}
	return line.reverse();
}

function find(events: readonly SeenEvent[], seq: number): SeenEvent | undefined {
	const event = events[place(events, seq)];
	return event?.seq === seq ? event : undefined;
}

/** Index of the first event with a number of at least `seq`. */
function place(events: readonly SeenEvent[], seq: number): number {
	let low = 0;
	let high = events.length;
	while (low < high) {
		const middle = (low + high) >> 1;
		if (events[middle]!.seq < seq) low = middle + 1;
		else high = middle;
	}
	return low;
}
