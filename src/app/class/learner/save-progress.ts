import { assignmentOf, readPlan } from '../../../classroom/class-plan.ts';
import { assignedSeed, assignmentKey } from '../../../core/grading/assignment.ts';
import { download } from '../../ui/dom/download.ts';
import type { Signature } from '../../../classroom/progress/progress-file.ts';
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
import { cleanWork, type SavedWork } from './clean-work.ts';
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

/**
 * Serialises the learner's progress. For an assignment, the file also has the recordings that grading needs, without the
 * learner's passwords.
 * @returns undefined if the recordings need a password, and the learner has cancelled
 */
async function progressFile(app: AppState, link = app.course.learner?.plan ?? ''): Promise<string | undefined> {
	const assignment = assignmentOf(readPlan(link));
	const work = workOf(app, assignment);
	const signature = { ...signatureOf(app), ...(work && { assignment: link }) };
	// The learner can go on while the recordings are being cleaned, and the file mustn't claim more than they show.
	const progress = JSON.parse(JSON.stringify(progressFor(app, assignment))) as ReturnType<typeof progressFor>;
	const attempts = work && (await cleanWork(app, work));
	return work && !attempts ? undefined : signedFile(progress, signature, attempts);
}

/**
 * Asks first if the learner's file for an assignment would have no work in it.
 * @returns true if the file has work, or the learner wants it anyway
 */
export async function mayHandIn(app: AppState, action: 'handIn' | 'save'): Promise<boolean> {
	if (workOf(app)?.some(({ attempts }) => hasRecordedWork(attempts)) ?? true) return true;
	const { nothing, nothingToSave } = (await requestTexts(app.settings.language)).handIn;
	return showConfirmDialog({ ...nothing, ...(action === 'save' && nothingToSave) });
}

/**
 * @param link the class link of the homework that the file is for, by default the current one
 * @returns false if the learner has cancelled
 */
export async function downloadProgress(app: AppState, link?: string): Promise<boolean> {
	const { learner } = app.course;
	// Replace characters that are unsafe in file names.
	const name = (learner?.name ?? '').replace(/[\\/:*?"<>|\s.]+/g, '-');
	const file = app.settings.t.contents.progressFile.replace(/(?=\.\w+$)/, name && `-${name}`);
	const text = await progressFile(app, link);
	if (text !== undefined) download(text, file);
	return text !== undefined;
}

export async function saveProgress(app: AppState): Promise<void> {
	const { learner, assignment } = app.course;
	const handedIn = assignment && !joinedClass(learner) ? handInOf(app) : undefined;
	if ((await downloadProgress(app)) && handedIn && app.course.learner?.id === learner?.id)
		updateLearner(app, { handedIn });
}

/** Uploads the progress file to the learner's live class. Returns why it hasn't arrived, or undefined if it has. */
export async function sendProgress(app: AppState): Promise<RequestFailure | 'cancelled' | undefined> {
	const { learner } = app.course;
	const { class: to, key } = joinedClass(learner)!;
	const handedIn = { ...handInOf(app), to };
	const file = await progressFile(app);
	if (file === undefined) return 'cancelled';
	const result = await LIVE.request().then(
		({ handIn }) => handIn(`live/${to}/`, key, file),
		() => 'lost' as const
	);
	if (typeof result === 'string') return result;
	if (app.course.learner?.id === learner!.id) updateLearner(app, { handedIn: { ...handedIn, at: result } });
	return undefined;
}

function handInOf(app: AppState): NonNullable<Learner['handedIn']> {
	app.saving.lessonAutosaver?.saveNow();
	return { assignment: assignmentKey(app.course.assignment!), steps: stepsIn(assignmentProgress(app)), at: Date.now() };
}

function workOf({ course, saving }: AppState, assignment = course.assignment): SavedWork[] | undefined {
	saving.lessonAutosaver?.saveNow();
	return assignment?.lessons
		.map((id) => ({ id, seed: assignedSeed(assignment, course.learner!.name, id) }))
		.map(({ id, seed }) => ({ id, seed, attempts: attemptsToHandIn(saving.worlds, id, seed) }))
		.filter(({ attempts }) => attempts.length > 0);
}
