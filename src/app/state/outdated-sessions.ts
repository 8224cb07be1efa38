// Offers the saved sessions that a lesson can't resume, because its author has changed or removed it since.
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import type { Recording } from '../../core/world/recording.ts';
import { findStep } from '../catalog/find-step.ts';
import { isEmbedded } from '../routing/address.ts';
import { hasVariants } from '../work/saving/lesson-worlds.ts';
import { loadSavedRecording, matchesLesson } from '../work/saving/recordings.ts';
import { readUiState } from '../work/saving/ui-state.ts';
import type { AppState } from './app-state.svelte.ts';
import { saveRecordingOf } from './recording-files.ts';

/** Returns true if a lesson no longer has the machines, the seed or the step of a saved session. */
function isOutdated(recording: Recording, step: string, lesson: Lesson): boolean {
	// Another variant has other machines, and can still be opened by its number.
	if (hasVariants(lesson) && recording.seed !== lesson.seed) return false;
	return !matchesLesson(recording, lesson) || (step !== '' && !findStep(lesson, step).isNamed);
}

/**
 * Shows a notice that offers a lesson's latest outdated session, on every visit until the learner has answered it.
 * @param lesson undefined if the course no longer has the lesson
 */
export function offerOutdated(app: AppState, id: string, lesson: Lesson | undefined): void {
	const { notices, saving, settings } = app;
	const { worlds } = saving;
	const found = worlds.of(id).flatMap((world) => {
		if (world.isShared || world.outdated === 'answered' || world.id === saving.lessonAutosaver?.id) return [];
		const recording = loadSavedRecording(worlds, world.id);
		const { step = '' } = readUiState(worlds.uiState(world.id));
		return recording && (!lesson || isOutdated(recording, step, lesson)) ? { world: world.id, recording } : [];
	});
	for (const { world } of found) worlds.markOutdated(world, 'offered');
	if (!found[0]) return;
	const { world, recording } = found[0];
	const t = settings.t.outdated;
	const answered = (): void => worlds.markOutdated(world, 'answered');
	const save = { text: settings.t.stopped.save, run: () => void saveRecordingOf(app, world) };
	const open = {
		text: t.open,
		run: () => void openAsSandbox(app, world, recording, lesson?.title ?? id).then(answered)
	};
	notices.note = {
		tone: 'plain',
		title: lesson ? t.title : (notices.note?.title ?? t.title),
		text: t.text,
		// An embed only shows its lesson.
		...(isEmbedded ? { action: save } : { action: open, secondAction: save }),
		onDismiss: answered
	};
}

/** Opens a copy of a saved session as a new sandbox, which has no steps that its machines would have to fit. */
async function openAsSandbox(app: AppState, world: string, recording: Recording, name: string): Promise<void> {
	const { lessonNav, notices, sandboxes, saving } = app;
	const { branches, files } = readUiState(saving.worlds.uiState(world));
	notices.note = undefined;
	lessonNav.session?.leave();
	const desk = { ...(branches && { branches }), ...(files && { files }) };
	const started = sandboxes.start({ ...recording, lesson: '' }, undefined, { desk });
	const autosaver = saving.sandboxAutosaver!;
	autosaver.saveNow();
	saving.worlds.rename(autosaver.id, name);
	await started;
}
