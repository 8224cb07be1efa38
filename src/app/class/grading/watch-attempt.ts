import { originalLesson } from '../../../core/lesson/incident/variant.ts';
import { withLessonCluster, type Attempt } from '../../../core/grading/attempt.ts';
import { chooseEdition } from '../../../core/grading/choose-edition.ts';
import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import type { MarkTexts } from '../../../languages/en/class/marks.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { loadEditions } from './editions.ts';

/** Removes predictions that have no question text. Archived lesson editions don't store that text. */
const withoutEmptyQuestions = (lesson: Lesson): Lesson => ({
	...lesson,
	steps: lesson.steps.map((step) => ({
		...step,
		blocks: step.blocks.filter((block) => block.type !== 'predict' || block.ask)
	}))
});

/**
 * Opens a learner's graded attempt, paused at its end. The teacher's own progress and saved sessions aren't affected.
 */
export async function watchAttempt(
	app: AppState,
	id: string,
	attempt: Attempt,
	name: string,
	t: MarkTexts['watch']
): Promise<void> {
	const { course, notices, settings, workspace } = app;
	const { recording } = attempt;
	const [today, editions] = await Promise.all([course.load(id, settings.lessonLanguage, null), loadEditions(id)]);
	if (!today) return;
	const chosen = chooseEdition(originalLesson(today), editions, attempt);
	const lesson = withoutEmptyQuestions(chosen.fitting[0] ?? chosen.lesson);
	const shown = withLessonCluster(recording, lesson);
	await app.openSession(shown, {
		lesson,
		isShared: true,
		played: lesson.steps.map((step) => step.id),
		desk: { playing: false }
	});
	const { session } = app;
	if (!session?.hasStartedFrom(shown) || session.stopped) return;
	workspace.setOpen('timeline', true);
	const start = shown.inputs.find(({ type }) => type === 'key')?.t ?? 0;
	const run = (): void => void session.time.seek(start - 1).then(() => session.time.play());
	notices.note = {
		tone: 'plain',
		title: t.title(name),
		text: t.text,
		isAboutStep: true,
		action: { text: t.play, run }
	};
}
