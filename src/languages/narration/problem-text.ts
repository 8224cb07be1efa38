import { rootOf, type Fact, type Problem, type UserInput } from '../../core/view/diagnosis/problem.ts';
import { clock } from '../../core/view/text/common.ts';
import type { DiagnosisTexts } from '../en/diagnosis.ts';

const MAX_QUOTE_LENGTH = 100;

/** Puts text on one line and in backticks. Long text loses its middle, because commands end with their object. */
export function quote(text: string): string {
	const line = text.replaceAll('\\\n', ' ').replaceAll('`', "'").replace(/\s+/g, ' ').trim();
	return `\`${line.length > MAX_QUOTE_LENGTH ? `${line.slice(0, MAX_QUOTE_LENGTH - 35)} … ${line.slice(-30)}` : line}\``;
}

type Entered = Pick<UserInput, 'text' | 't'>;

/** Caches each input's quote, because the whole timeline is searched again after every command. */
const quotes = new WeakMap<Entered, string>();

function quoteOnce(input: Entered): string {
	if (!quotes.has(input)) quotes.set(input, quote(input.text));
	return quotes.get(input)!;
}

/** Quotes an input. If another one in `all` reads the same, it adds the time that the timeline shows. */
export function quoteApart(input: Entered, all: readonly Entered[], t: DiagnosisTexts): string {
	const quoted = quote(input.text);
	const twins = all.filter((one) => quoteOnce(one) === quoted);
	if (twins.length < 2) return quoted;
	const isInSameSecond =
		twins.filter((one) => Math.abs(one.t - input.t) <= 1000 && clock(one.t, false) === clock(input.t, false)).length >
		1;
	return t.at(quoted, clock(input.t, isInSameSecond));
}

/** Describes a problem, its causes and the input behind them. Names and commands are in backticks. The chain may be empty. */
export function problemText(
	problem: Problem,
	t: DiagnosisTexts,
	name = ({ text }: Entered): string => quote(text),
	ownSince = 0
): string {
	const { chain, input, trigger } = problem;
	if (chain.length === 0) return input ? t.began(name(input), input.t >= ownSince) : '';
	const root = rootOf(problem);
	const clauseOf = (fact: Fact): string => t.facts[fact.kind](quote(fact.name), quote(fact.detail ?? ''), fact);
	// An error message is evidence rather than a cause, so it gets a sentence of its own.
	const groups = root.kind === 'error' ? [chain.slice(0, -1), [root]] : [chain];
	const sentences = groups.flatMap((facts) => t.chain(facts.map(clauseOf)));
	if (!input) return sentences.join(t.space);
	const isIndirect = trigger !== undefined || root.kind === 'otherPort';
	const blamed = trigger ?? input;
	const isOwn = blamed.t >= ownSince;
	const blame = isIndirect ? t.began(name(blamed), isOwn) : t.input(root.kind, name(input), isOwn);
	return [...sentences, blame].join(t.space);
}
