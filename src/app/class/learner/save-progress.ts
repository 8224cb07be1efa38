import { assignmentOf, readPlan } from '../../../classroom/class-plan.ts';
import { assignedSeed, assignmentKey } from '../../../core/grading/assignment.ts';
import { download } from '../../ui/dom/download.ts';
import type { Attempts, Signature } from '../../../classroom/progress/progress-file.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { signedFile } from '../../../classroom/progress/checksum.ts';
import { hasRecordedWork } from '../../../classroom/progress/recorded-work.ts';
import { showConfirmDialog } from '../../ui/widgets/confirm-dialog.ts';
import { attemptsToHandIn } from '../../work/saving/attempts.ts';
import { classOf, type Learner } from '../../storage/progress/learner.ts';
import { joinedClass } from '../live/joined.ts';
import type { RequestFailure } from '../live/client.ts';
import { LIVE } from '../live/lazy.ts';
import { assignmentProgress, progressFor, stepsIn } from './assignment-progress.ts';
import { updateLearner } from './switch-learner.ts';
import { requestTexts } from '../texts.ts';

/** Returns the metadata for exported progress: the learner, the class, the open lesson and the time. */
export function signatureOf({ course, lessons }: Pick<AppState, 'course' | 'lessons'>): Signature {
	const { learner } = course;
	const last = lessons.last();
	const open = course.lessons.find(({ id }) => id === last)?.id;
	const className = classOf(learner)?.name;
	return {
		...(learner && {
			learner: { id: learner.id, name: learner.name, ...(learner.number && { number: learner.number }) }
		}),
		...(className && { class: className }),
		...(open && { open }),
		saved: new Date().toISOString()
	};
}

/** Serialises the learner's progress. For an assignment, the file also contains the recordings needed for grading. */
function progressFile(app: AppState, link = app.course.learner?.plan ?? ''): string {
	app.saving.lessonAutosaver?.saveNow();
	const assignment = assignmentOf(readPlan(link));
	const attempts = attemptsOf(app, assignment);
	const signature = { ...signatureOf(app), ...(attempts && { assignment: link }) };
	return signedFile(progressFor(app, assignment), signature, attempts);
}

/**
 * Asks first if the learner's file for an assignment would have no work in it.
 * @returns true if the file has work, or the learner wants it anyway
 */
export async function mayHandIn(app: AppState, action: 'handIn' | 'save'): Promise<boolean> {
	app.saving.lessonAutosaver?.saveNow();
	const attempts = attemptsOf(app);
	if (!attempts || Object.values(attempts).some(hasRecordedWork)) return true;
	const { nothing, nothingToSave } = (await requestTexts(app.settings.language)).handIn;
	return showConfirmDialog({ ...nothing, ...(action === 'save' && nothingToSave) });
}

/** @param link the class link of the homework that the file is for, by default the current one */
export function downloadProgress(app: AppState, link?: string): void {
	const { learner } = app.course;
	// Replace characters that are unsafe in file names.
	const name = (learner?.name ?? '').replace(/[\\/:*?"<>|\s.]+/g, '-');
	const file = app.settings.t.contents.progressFile.replace(/(?=\.\w+$)/, name && `-${name}`);
	download(progressFile(app, link), file);
}

export function saveProgress(app: AppState): void {
	const { learner, assignment } = app.course;
	downloadProgress(app);
	if (assignment && !joinedClass(learner)) updateLearner(app, { handedIn: handInOf(app) });
}

/** Uploads the progress file to the learner's live class. Returns the reason for a failure, or undefined on success. */
export async function sendProgress(app: AppState): Promise<RequestFailure | undefined> {
	const { class: to, key } = joinedClass(app.course.learner)!;
	const file = progressFile(app);
	const handedIn = { ...handInOf(app), to };
	const result = await LIVE.request().then(
		({ handIn }) => handIn(`live/${to}/`, key, file),
		() => 'lost' as const
	);
	if (typeof result === 'string') return result;
	updateLearner(app, { handedIn: { ...handedIn, at: result } });
	return undefined;
}

function handInOf(app: AppState): NonNullable<Learner['handedIn']> {
	return { assignment: assignmentKey(app.course.assignment!), steps: stepsIn(assignmentProgress(app)), at: Date.now() };
}

function attemptsOf({ course, saving }: AppState, assignment = course.assignment): Attempts | undefined {
	const all = assignment?.lessons.map(
		(id) => [id, attemptsToHandIn(saving.worlds, id, assignedSeed(assignment, course.learner!.name, id))] as const
	);
	return all && Object.fromEntries(all.filter(([, attempts]) => attempts.length > 0));
}
