import { seedOfOtherCause } from '../../../../core/lesson/incident/variant.ts';
import { solutionOf } from '../../../../core/lesson/lesson-types.ts';
import { randomSeed, openedSeeds } from '../../../catalog/incidents.ts';
import type { Session } from '../../../simulation/session/session.svelte.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import { RECORDINGS } from '../../../work/saving/lazy.ts';
import { askCause } from './ask-cause.ts';
import { incidentTexts } from './texts.ts';

/** Opens the debrief without a fix. This counts as viewing the solution, because the debrief contains it. */
export async function giveUp({ lessonNav, saving, lessons }: AppState, session: Session): Promise<void> {
	const { step } = lessonNav.guide;
	if (!(await lessons.maySee(lessonNav.lesson!.id, step.id))) return;
	session.notes.lines[step.id] = solutionOf(step).length;
	askCause(session);
	await session.time.toNow();
	await session.call('markDebrief');
	saving.saveProgress();
}

export async function tryAnother({ lessonNav, saving, lessons, notices, router, settings }: AppState): Promise<void> {
	const left = saving.lessonAutosaver;
	left?.saveNow();
	const lesson = lessonNav.lesson!;
	// `RECORDINGS` is always loaded if the incident has saved sessions, so it can be read synchronously.
	const stored = saving.worlds
		.of(lesson.id)
		.flatMap(({ id }) => RECORDINGS.loaded?.loadSavedRecording(saving.worlds, id)?.seed ?? []);
	const seed = seedOfOtherCause(lesson, randomSeed(), [...stored.reverse(), ...openedSeeds(lesson.id), lesson.seed]);
	await router.follow({ page: 'lesson', lesson: lesson.id, step: String(seed) });
	if (!left || !saving.worlds.get(left.id)) return;
	const { back, ...texts } = incidentTexts(settings).left;
	notices.note = { tone: 'plain', ...texts, action: { text: back, run: () => lessons.switchTo(left.id) } };
}
