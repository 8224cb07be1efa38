import type { Language } from '../../core/locale/languages.ts';
import type { TraceEvent } from '../../core/trace-events.ts';
import type { SeenEvent } from '../../core/view/cluster.ts';
import { taskName } from '../../core/view/explain/names.ts';
import { WORDS } from './cluster-texts.ts';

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
