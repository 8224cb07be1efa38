import { checksOf, type Lesson } from '../../../core/lesson/lesson-types.ts';
import type { CheckResult } from '../../../core/lesson/expressions/evaluate.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';

/** A goal that's only waiting has nothing wrong with it. */
const sayOf = (result: CheckResult | undefined): string => (result && !result.waitsUntil ? result.say : '');

/** Why a goal isn't reached, in the language of `lesson`. The world speaks the language that it was started in. */
export function reasonFor(
	{ facts, begun }: Pick<Session, 'facts' | 'begun'>,
	lesson: Lesson,
	step: number,
	check: number,
	said = sayOf(facts.lessonState?.steps[step]?.checks[check])
): string {
	const spoken = begun?.lesson;
	if (said === '' || !spoken || spoken.language === lesson.language) return said;
	const reasonsIn = ({ steps }: Lesson) => (steps[step] && checksOf(steps[step])[check]?.else) ?? [];
	return reasonsIn(lesson)[reasonsIn(spoken).findIndex(({ say }) => say === said)]?.say ?? said;
}
