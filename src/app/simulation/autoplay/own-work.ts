// Carries the learner's files across a rewind, a restart or a solution. `core/lesson/guide/own-files.ts` has the rules.
import { awaited, playInRealTime } from '../../../common/real-time.ts';
import {
	bringBack,
	keepCopies,
	readFiles,
	saveAgain,
	writtenSince,
	type Disks,
	type OwnFile
} from '../../../core/lesson/guide/own-files.ts';
import { hasTypedBefore, ownStart } from '../../../core/lesson/guide/undoable-action.ts';
import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import type { Play } from '../../../core/lesson/run/player.ts';
import { isSameLocation, type FileLocation } from '../../../core/world/file-inputs.ts';
import type { Session } from '../session/session.svelte.ts';
import { restoreEnvironment } from './finish-step.ts';

/** The session's files. If a machine can't save one, it becomes a draft, which the editor saves as soon as it can. */
const disksOf = ({ files }: Session): Disks => ({
	readFile: (machine, path) => awaited(files.read(machine, path)),
	*writeFile(machine, path, text): Play<string | undefined> {
		const refusal = yield* awaited(files.write(machine, path, text));
		if (refusal) {
			files.open(machine, path);
			files.type(files.shown!, text);
		}
		return refusal?.text;
	}
});

/** Reads the files that the learner has written since a virtual time, as they are in the present. */
export async function ownFiles(session: Session, since = 0): Promise<OwnFile[]> {
	if (session.stopped || session.phase !== 'live') return [];
	await session.time.toNow();
	await session.files.save();
	const places = writtenSince(since, await session.files.changes(), session.initial?.lesson);
	// Drafts that are left belong to vi, or to a machine that can't save them.
	const drafts = session.files.tabs.filter(
		(tab) => tab.draft !== undefined && !places.some((one) => isSameLocation(one, tab))
	);
	return (await playInRealTime(readFiles([...places, ...drafts], disksOf(session))))!;
}

/** Saves a copy of each of `files` that has been replaced since it was read. */
export async function copyReplaced(session: Session, lesson: Lesson, files: readonly OwnFile[]): Promise<void> {
	const isOver = (): boolean => session.initial?.lesson?.id !== lesson.id || session.stopped !== undefined;
	await playInRealTime(keepCopies(files, lesson, disksOf(session)), isOver);
}

/** Puts the text of copies back into the files that they were made of. */
export function bringBackCopies(session: Session, lesson: Lesson, copies: readonly FileLocation[]): Promise<void> {
	return session.inOneStep(async () => {
		await session.time.toNow();
		await session.files.save();
		const changes = await session.files.changes();
		for (const copy of copies) await playInRealTime(bringBack(copy, lesson, changes, disksOf(session)));
	});
}

/**
 * Undoes everything from a virtual time on, and then saves the learner's files again.
 * @returns false if the session can't be rewound
 */
export function goBack(session: Session, t: number): Promise<boolean> {
	return session.inOneStep(async () => {
		const files = await ownFiles(session, t);
		if (!(await session.time.undo(t))) return false;
		await playInRealTime(saveAgain(files, disksOf(session)));
		return true;
	});
}

/**
 * Rewinds to the learner's own start of a step, and keeps copies of what they wrote in it.
 * @returns false if the session can't be rewound
 */
export async function rewindStep(session: Session, lesson: Lesson, index: number): Promise<boolean> {
	if (session.stopped || session.phase !== 'live') return false;
	const { inputs } = await session.recording();
	const start = ownStart(inputs, lesson, index);
	if (!start) return false;
	const files = await ownFiles(session, start.t);
	if (!(await session.time.rewindTo(start))) return false;
	if (!hasTypedBefore(inputs, start)) await restoreEnvironment(session, lesson, index);
	await copyReplaced(session, lesson, files);
	return true;
}
