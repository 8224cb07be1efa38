// A practice session repeats a challenge or an incident on a new cluster. It's saved as a shared session, so it never
// replaces the learner's own session and is never submitted for grading.
import { seedOfOtherCause } from '../../core/lesson/incident/variant.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { loadSavedRecording } from '../../classroom/progress/unpack.ts';
import { randomSeed } from '../catalog/incidents.ts';
import { afterRound, dayOf, readPractice, writePractice } from '../storage/progress/practice-log.ts';
import { readUiState } from '../work/saving/ui-state.ts';
import { RECORDINGS } from '../work/saving/lazy.ts';
import type { Session } from '../simulation/session/session.svelte.ts';
import { PRACTICE_STEP } from '../routing/route.ts';
import type { AppContext } from './app-context.ts';

/** The part of `Lessons` that opens sessions. */
interface Opener {
	open(lesson: Lesson, isShared: boolean): Session;
	continue(lesson: Lesson, world: string, isWanted: () => boolean): Promise<boolean>;
}

/** Opens a practice session. Resumes the existing one if it began today or if the page was reloaded. */
export async function openPractice(
	app: AppContext,
	opener: Opener,
	id: string,
	isWanted: () => boolean
): Promise<void> {
	const { course, notices, router, saving, settings, views, lessonNav } = app;
	const { worlds } = saving;
	const route = { page: 'lesson', lesson: id, step: PRACTICE_STEP } as const;
	const isReload = router.route.page === 'lesson' && !lessonNav.lesson;
	const isCurrent = (since = 0): boolean => isReload || dayOf(since) === dayOf(Date.now());
	const sinceOf = (world: string): number | undefined => readUiState(worlds.uiState(world)).notes?.practice?.since;
	if (lessonNav.lesson?.id === id && isCurrent(lessonNav.session?.notes.practice.since)) {
		if (!isWanted()) return;
		router.route = route;
		app.leaveSandbox();
		return lessonNav.session?.playback.comeBack();
	}

	const stored = worlds.of(id).find((world) => sinceOf(world.id) && isCurrent(sinceOf(world.id)));
	const written = await course.loadAsWritten(id, settings.language);
	if (!written) return;
	const index = written.steps.findLastIndex(({ challenge }) => challenge);
	const { done = [], assisted = [] } = saving.allProgress.of(id) ?? {};
	// Practice mode reveals solutions for free, so only open challenges that the learner has finished or has seen the
	// solution of.
	if (written.project || ![...done, ...assisted].includes(written.steps[index]?.id ?? '')) {
		if (!isWanted()) return;
		router.write({ ...route, step: '' }, 'replace');
		return router.follow({ ...route, step: '' });
	}
	const seen = worlds.of(id).flatMap((world) => loadSavedRecording(worlds, world.id)?.seed ?? []);
	const seed = stored
		? loadSavedRecording(worlds, stored.id)?.seed
		: written.incident && seedOfOtherCause(written, randomSeed(), seen.reverse());
	const lesson = await course.load(id, settings.language, seed ?? null);
	if (!lesson) return;
	await Promise.allSettled([RECORDINGS, ...views.ofLesson(lesson, index)].map((module) => module.request()));
	if (!isWanted()) return;

	if (notices.note?.tone === 'plain') notices.note = undefined;
	router.route = route;
	app.leaveSandbox();
	const session = opener.open(lesson, true);
	session.notes.practice = { since: Date.now() };
	saving.onPractice = () => logRound(app);
	if (stored && (await opener.continue(lesson, stored.id, isWanted))) return;
	for (const world of worlds.of(id)) if (sinceOf(world.id)) worlds.remove(world.id);
	await lessonNav.startAt(lesson, session, index);
}

/** Logs the practice round once the learner has passed it, or has given up on an incident. */
function logRound({ course, saving, lessonNav: { lesson, session, guide } }: AppContext): void {
	if (!lesson || session?.phase !== 'live' || !guide.step.challenge) return;
	const { notes } = session;
	const { id } = guide.step;
	if (lesson.incident ? session.isUnsolved : !guide.isDone || notes.played[id]) return;
	const log = readPractice(lesson.id);
	const wasHelped = notes.isAssisted(id) || (notes.hints[id] ?? 0) > 0;
	if ((log.at ?? 0) < notes.practice.since!) writePractice(lesson.id, afterRound(log, wasHelped, Date.now()));
	// Solving an incident in practice marks it as done, except in an assignment, where only the assigned variant counts.
	if (lesson.incident && guide.isDone && course.canVary(lesson.id))
		saving.allProgress.save(lesson.id, { step: id, done: [id], assisted: [], answers: {} });
}
