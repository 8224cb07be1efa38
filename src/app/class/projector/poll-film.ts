import { withPremise } from '../../../classroom/votes.ts';
import { predictionsOf } from '../../../core/lesson/lesson-types.ts';
import { TERMINAL_ROWS, type Film } from '../../cluster/film/film.ts';
import { codedText } from '../../course/watch/questions.ts';
import type { SlideOf } from './slides.ts';

/**
 * Returns true if a poll has a case, which is the stretch of film that answers it. A quiz has none. If a step has
 * captions for its actions, its film only has the predictions that they ask.
 */
export const hasCase = ({ step, question }: SlideOf<'poll'>): boolean =>
	question.type === 'predict' && (!step.actionCaptions || withPremise(step, question) !== undefined);

/** Cuts the film of a poll's step down to its case: from the shot that asks the question to the one that answers it. */
export function caseIn(film: Film, { step, question }: SlideOf<'poll'>): Film | undefined {
	const holds = film.shots.filter(({ hold }) => hold);
	const asking = step.actionCaptions
		? holds.find(({ caption }) => caption === withPremise(step, question))
		: holds[predictionsOf(step).findIndex((one) => one === question)];
	const rest = asking ? film.shots.slice(film.shots.indexOf(asking)) : [];
	const end = rest.findIndex(({ answers }) => answers);
	return end > 0 ? { ...film, shots: rest.slice(0, end + 1) } : undefined;
}

/**
 * Returns the indexes of a poll's right choices. If learners point at a machine or a replica, the simulation decides, so
 * only the case knows.
 */
export function rightChoices({ question }: SlideOf<'poll'>, film: Film | null | undefined): number[] {
	const answers = question.type === 'predict' && question.point ? (film?.shots.at(-1)?.answers ?? []) : undefined;
	return question.choices.flatMap(({ html, right }, i) => ((answers?.includes(codedText(html)) ?? right) ? i : []));
}

/** Returns the rows that a case's terminal needs, so that the diagram gets the rest of the slide. */
export function terminalRows({ shots }: Film): number {
	const commands = shots.slice(1).flatMap(({ command }) => command ?? []);
	// A screen only shows a shot's earlier commands if it has all its rows.
	if (commands.some(({ earlier }) => earlier?.length)) return TERMINAL_ROWS;
	// One more row is for a command or an error that wraps.
	const lines = commands.flatMap(({ output }) => output.map(({ lines }) => lines.length));
	return Math.min(TERMINAL_ROWS - 1, Math.max(0, ...lines) + 2);
}
