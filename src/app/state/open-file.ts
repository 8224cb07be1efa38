import { puzzleIn } from '../../core/world/puzzle.ts';
import type { BranchedRecording } from '../simulation/session/branched-recording.ts';
import { actionTimes } from '../simulation/session/shared-actions.ts';
import { RECORDINGS } from '../work/saving/lazy.ts';
import type { AppState } from './app-state.svelte.ts';
import { SHARE_TEXTS } from '../work/links/texts.ts';

/** Opens a recording or a progress file. Any other file only causes an error notice. */
export async function openFile(app: AppState, file: File): Promise<void> {
	const { course, notices, saving, settings } = app;
	const t = settings.t.recording;
	const { loadProgressFile, playedSteps, readRecordingFile, textOfFile, whyUnreadable } = await RECORDINGS.request();
	const classwork = course.learner && (await app.views.classwork.request());
	let opened: BranchedRecording;
	try {
		const text = await textOfFile(file);
		if (await classwork?.goOnAsOwner(app, text)) return;
		const loaded = loadProgressFile(text, saving, course.learner);
		if (loaded) {
			const { lessons, others } = loaded;
			const title = settings.t.contents.progressRead(lessons);
			notices.note = { tone: 'plain', title, text: others.length > 0 ? settings.t.learner.fromOthers(others) : '' };
			saving.readProgress();
			return app.go({ page: 'contents' });
		}
		opened = readRecordingFile(text);
	} catch (error) {
		notices.note = {
			tone: 'bad',
			title: t.unreadable(file.name),
			text: `${whyUnreadable(error, t.why)} ${t.unchanged}`
		};
		return;
	}
	notices.note = undefined;
	const { recording, branches } = opened;
	const entry = course.lessons.find(({ id }) => id === recording.lesson);
	const lesson = entry && (await course.load(entry.id, settings.lessonLanguage, recording.seed));
	// An imported recording can't count towards an assignment, because it doesn't identify its author.
	const isAssigned = lesson !== undefined && course.seedOf(lesson.id) !== undefined;
	if (isAssigned) {
		const action = { text: SHARE_TEXTS[settings.language].back, run: () => app.lessons.leaveShared() };
		notices.note = { tone: 'plain', title: settings.t.learner.notCounted, text: '', action };
	}
	await app.openSession(recording, {
		...(lesson && { lesson }),
		desk: {
			...(branches && { branches }),
			// Other files are usually the user's own.
			...(puzzleIn(recording.inputs) && { sharedTimes: actionTimes(recording.inputs) })
		},
		...(isAssigned ? { isShared: true, played: lesson.steps.map(({ id }) => id) } : { played: playedSteps(recording) })
	});
}
