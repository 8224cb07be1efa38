import { readHelpFile, replayedPart, type HelpFile } from '../../../classroom/help-file.ts';
import { TOO_MANY_EVENTS, WORK_LIMIT } from '../../../core/grading/work-limit.ts';
import { RecordingError } from '../../../core/world/recording.ts';
import type { LiveTexts } from '../../../languages/en/class/live.ts';
import { findStep } from '../../catalog/find-step.ts';
import { INCIDENT_TEXTS } from '../../catalog/incidents.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { replay } from '../../state/replay.ts';
import { learnerActionRows } from '../../course/lesson/incident/debrief-data.ts';
import { teaching } from '../live/live-teacher.svelte.ts';
import { sentCommands } from './sent-commands.ts';

export type OpenFailure = 'refused' | 'lost' | 'gone' | 'damaged' | 'long' | 'bug';

/**
 * Opens a copy of the cluster that a learner has sent. The copy isn't saved in this browser, and the address stays the
 * request's, so a reload fetches it again.
 * @returns the reason if the request can't be opened
 */
export async function openRequest(app: AppState, id: string, t: LiveTexts['copy']): Promise<OpenFailure | undefined> {
	const { course, lessons, lessonNav, notices, router, saving, settings, workspace } = app;
	const isCurrent = router.cancelPending();
	const file = await download(id);
	if (typeof file === 'string') return file;
	const { at, recording, answers, terminal, editor, isShortened } = file;
	const lesson = await course.load(at.lesson, settings.lessonLanguage, recording.seed);
	if (!lesson) return 'damaged';
	// The list of the learner's commands has the texts of an incident's debrief.
	await INCIDENT_TEXTS[settings.language].request();
	if (!isCurrent()) return undefined;

	const session = lessons.open(lesson, true);
	saving.stopAutosaving(session);
	session.notes.restoreAnswers(answers);
	lessonNav.step = lessonNav.targetStep = findStep(lesson, at.step).index;
	notices.note = undefined;
	router.route = { page: 'lesson', ...at };
	lessonNav.helpRequest = id;
	teaching.sentCommands = undefined;
	const desk = { columns: { machines: [terminal], active: terminal } };
	await replay(session, recording, { lesson, desk, maxEvents: WORK_LIMIT.events }, app);
	if (!isCurrent()) return undefined;
	if (session.stopped?.message === TOO_MANY_EVENTS) notices.show(t.busy);
	if (session.stopped) return undefined;
	const actions = learnerActionRows(session.facts.present.cluster, recording.inputs, session.arrival, recording.end);
	teaching.sentCommands = sentCommands(actions, session.facts.presentLesson?.steps[lessonNav.step]?.enteredAt ?? 0);
	if (isShortened) notices.show(t.shortened);
	lessonNav.showStep(lessonNav.step);
	if (editor) session.files.open(editor.machine, editor.path);
	else workspace.showTerminal();
	return undefined;
}

async function download(id: string): Promise<(HelpFile & { isShortened: boolean }) | OpenFailure> {
	if (!teaching.secret) return 'refused';
	const text = await teaching.loadHelp(id);
	if (!text) return text === undefined ? 'lost' : 'gone';
	try {
		const file = readHelpFile(text);
		const recording = replayedPart(file.recording);
		return { ...file, recording, isShortened: recording !== file.recording };
	} catch (error) {
		if (error instanceof RecordingError) return error.kind === 'too long' ? 'long' : 'damaged';
		// Broken JSON ends up here, but so would a bug in the reader.
		console.error(error);
		return 'damaged';
	}
}
