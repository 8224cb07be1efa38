import type { Language } from '../../core/locale/languages.ts';
import type { SeenEvent } from '../../core/view/cluster.ts';
import type { Statement } from '../../core/view/moments/story.ts';
import { CLUSTER_TEXTS } from './cluster-texts.ts';

/** One sentence without its full stop, in two parts: the main clause, which is shown in bold, and the rest. */
export type TwoParts = readonly [main: string, rest: string];

/** For each kind of statement, a function that words it. `event` is the description of the statement's event, if it has one. */
export type Statements = {
	[Is in Statement['is']]: (statement: Extract<Statement, { is: Is }>, event: string) => TwoParts;
};

/** @param describe words a trace event */
export function statementText(
	statement: Statement,
	language: Language,
	describe: (event: SeenEvent) => string
): TwoParts {
	const word = CLUSTER_TEXTS[language].moments.statements[statement.is] as (one: Statement, event: string) => TwoParts;
	return word(statement, 'event' in statement ? describe(statement.event) : '');
}
