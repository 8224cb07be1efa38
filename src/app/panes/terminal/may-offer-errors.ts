import { predictionsOf } from '../../../core/lesson/lesson-types.ts';
import type { AppState } from '../../page/state/app-state.svelte.ts';
import { verdictOf } from '../../page/state/step-activity.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';

/** Whether the page may explain errors. It doesn't where learners are meant to work something out themselves. */
export function mayOfferErrors(
	{ lessonNav, course }: Pick<AppState, 'lessonNav' | 'course'>,
	session: Session
): boolean {
	// The entries are about swarm mode, and the page of a real swarm comes without them.
	if (!lessonNav.isSimulated || session.shape?.classic || session.facts.pastView || session.facts.isCopy) return false;
	if (session !== lessonNav.session || !lessonNav.lesson) return true;
	if (session.isCauseHidden || course.seedOf(lessonNav.lesson.id) !== undefined) return false;
	const { step, question } = lessonNav.guide;
	return !question && predictionsOf(step).every((prediction) => verdictOf(session, step, prediction));
}
