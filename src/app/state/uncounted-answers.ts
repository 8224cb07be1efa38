import { answerKey, UNCOUNTED } from '../../classroom/progress/progress.ts';
import { predictionsOf, type Step } from '../../core/lesson/lesson-types.ts';
import { judge } from '../../core/lesson/questions/judge.ts';
import type { Session } from '../simulation/session/session.svelte.ts';
import { verdictOf } from './step-activity.ts';

/**
 * Returns the entries of `Progress.first` for wrong predictions that don't count as missed, because the learner ran
 * something else or moved on without running it.
 */
export function uncountedAnswers(
	steps: readonly Step[],
	session: Pick<Session, 'facts' | 'notes'>
): Record<string, number> {
	const { facts, notes } = session;
	const keys = steps.flatMap((step, index) =>
		predictionsOf(step).flatMap((prediction) => {
			const key = answerKey(step, prediction);
			const choice = notes.answers[key]?.choice ?? -1;
			const state = facts.presentLesson;
			if (choice < 0 || prediction.choices[choice]?.right || notes.played[step.id] || !state) return [];
			const result = verdictOf(session, step, prediction);
			const hasMovedOn = state.steps[index]?.done && state.current > index;
			return (result ? judge(prediction, choice, result).kind === 'other' : hasMovedOn) ? [key] : [];
		})
	);
	return Object.fromEntries(keys.map((key) => [key, UNCOUNTED]));
}
