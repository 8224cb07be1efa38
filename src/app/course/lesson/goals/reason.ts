import { checksOf, type Lesson } from '../../../../core/lesson/lesson-types.ts';
import type { CheckResult } from '../../../../core/lesson/expressions/evaluate.ts';
import type { Session } from '../../../simulation/session/session.svelte.ts';

/** Returns a goal's failure message, or '' if the goal is only waiting for time to pass. */
const sayOf = (result: CheckResult | undefined): string => (result && !result.waitsUntil ? result.say : '');

/**
 * Returns the reason why a goal isn't reached, translated into the language of `lesson`. The simulation reports reasons
 * in the language that it was started with.
 */
export function reasonFor(
	{ facts, initial }: Pick<Session, 'facts' | 'initial'>,
	lesson: Lesson,
	step: number,
	check: number,
	said = sayOf(facts.lessonState?.steps[step]?.checks[check])
): string {
	const spoken = initial?.lesson;
	if (said === '' || !spoken || spoken.language === lesson.language) return said;
	const reasonsIn = ({ steps }: Lesson) => (steps[step] && checksOf(steps[step])[check]?.else) ?? [];
	return reasonsIn(lesson)[reasonsIn(spoken).findIndex(({ say }) => say === said)]?.say ?? said;
}
