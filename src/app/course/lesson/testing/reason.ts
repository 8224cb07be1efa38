import { checksOf, type Lesson } from '../../../../core/lesson/lesson-types.ts';
import type { Session } from '../../../simulation/session/session.svelte.ts';

/**
 * Returns the reason why a goal isn't reached, translated into the language of `lesson`. The simulation reports reasons
 * in the language that it was started with.
 */
export function reasonFor(
	{ initial }: Pick<Session, 'initial'>,
	lesson: Lesson,
	step: number,
	check: number,
	said: string
): string {
	const spoken = initial?.lesson;
	if (said === '' || !spoken || spoken.language === lesson.language) return said;
	const reasonsIn = ({ steps }: Lesson) => (steps[step] && checksOf(steps[step])[check]?.else) ?? [];
	return reasonsIn(lesson)[reasonsIn(spoken).findIndex(({ say }) => say === said)]?.say ?? said;
}
