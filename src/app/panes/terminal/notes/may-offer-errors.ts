import { predictionsOf } from '../../../../core/lesson/lesson-types.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import { verdictOf } from '../../../state/step-activity.ts';
import type { Session } from '../../../simulation/session/session.svelte.ts';

/**
 * Returns true if error explanations may be offered. They're withheld in incidents, assignments and unanswered
 * questions.
 */
export function mayOfferErrors(
	{ lessonNav, course }: Pick<AppState, 'lessonNav' | 'course'>,
	session: Session
): boolean {
	// The explanations only cover swarm mode, and aren't included in the page for a real swarm.
	if (!lessonNav.isSimulated || session.shape?.classic || session.facts.pastView || session.facts.isCopy) return false;
	if (session.isCauseHidden) return false;
	if (session !== lessonNav.session || !lessonNav.lesson) return true;
	if (course.seedOf(lessonNav.lesson.id) !== undefined) return false;
	const { step, question } = lessonNav.guide;
	return !question && predictionsOf(step).every((prediction) => verdictOf(session, step, prediction));
}
