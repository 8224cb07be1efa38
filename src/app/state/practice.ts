// A practice session repeats a lesson's missed steps, its challenge or an incident on a new cluster. It's saved as a
// shared session, so it never replaces the learner's own session and is never submitted for grading.
import { seedOfOtherCause } from '../../core/lesson/incident/variant.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { loadSavedRecording } from '../../classroom/progress/unpack.ts';
import { expectedAnswers } from '../catalog/expected-answers.ts';
import { stepsToPractise, troubleIn } from '../catalog/missed-steps.ts';
import { randomSeed } from '../catalog/incidents.ts';
import { afterRound, dayOf, readPractice, writePractice } from '../storage/progress/practice-log.ts';
import { hintedSteps } from '../work/saving/hinted-steps.ts';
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
	const written = await course.loadAsWritten(id, settings.lessonLanguage);
	if (!written) return;
	const progress = saving.allProgress.of(id);
	const expected = Object.fromEntries(expectedAnswers(written.steps));
	const steps =
		progress && stepsToPractise(written.steps, progress, troubleIn(progress, expected, hintedSteps(id, worlds)));
	const practised = (steps ?? []).map((step) => written.steps.indexOf(step));
	const [index] = practised;
	if (written.project || index === undefined) {
		if (!isWanted()) return;
		router.write({ ...route, step: '' }, 'replace');
		return router.follow({ ...route, step: '' });
	}
	const seen = worlds.of(id).flatMap((world) => loadSavedRecording(worlds, world.id)?.seed ?? []);
	const seed = stored
		? loadSavedRecording(worlds, stored.id)?.seed
		: written.incident && seedOfOtherCause(written, randomSeed(), seen.reverse());
	const lesson = await course.load(id, settings.lessonLanguage, seed ?? null);
	if (!lesson) return;
	await Promise.allSettled([RECORDINGS, ...views.ofLesson(lesson, index)].map((module) => module.request()));
	if (!isWanted()) return;

	if (notices.note?.tone === 'plain') notices.note = undefined;
	router.route = route;
	app.leaveSandbox();
	const session = opener.open(lesson, true);
	session.notes.practice = { since: Date.now() };
	lessonNav.practised = practised;
	saving.onPractice = () => logRound(app);
	if (stored && (await opener.continue(lesson, stored.id, isWanted))) return;
	for (const world of worlds.of(id)) if (sinceOf(world.id)) worlds.remove(world.id);
	await lessonNav.startAt(lesson, session, index);
}

/** Logs the practice round once the learner has passed its last step, or has given up on an incident. */
function logRound({ course, saving, lessonNav }: AppContext): void {
	const { lesson, session, guide } = lessonNav;
	if (!lesson || session?.phase !== 'live' || lessonNav.nextIndex !== undefined) return;
	const { notes } = session;
	const { id, challenge } = guide.step;
	const isPassed = guide.isDone && !notes.played[id] && (challenge || !guide.question);
	if (lesson.incident ? session.isUnsolved : !isPassed) return;
	const log = readPractice(lesson.id);
	const steps = lesson.steps.filter((_, index) => lessonNav.practised.includes(index));
	const wasHelped =
		steps.some((step) => notes.isAssisted(step.id) || notes.skipped[step.id] || notes.isHinted(step.id)) ||
		expectedAnswers(steps).some(([key, right]) => (notes.answers[key]?.choice ?? right) !== right);
	if ((log.at ?? 0) < notes.practice.since!) writePractice(lesson.id, afterRound(log, wasHelped, Date.now()));
	// Solving an incident in practice marks it as done, except in an assignment, where only the assigned variant counts.
	if (lesson.incident && guide.isDone && course.canVary(lesson.id))
		saving.allProgress.save(lesson.id, { step: id, done: [id], assisted: [], answers: {} });
}
