// Carries the learner's files across a rewind, a restart or a solution. `core/lesson/guide/own-files.ts` has the rules.
import { awaited, playInRealTime } from '../../../common/real-time.ts';
import {
	keepCopies,
	readFiles,
	saveAgain,
	writtenSince,
	type Disks,
	type FileCopy,
	type OwnFile
} from '../../../core/lesson/guide/own-files.ts';
import { hasTypedBefore, ownStart } from '../../../core/lesson/guide/step-start.ts';
import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import type { Play } from '../../../core/lesson/run/player.ts';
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
	const { inputs } = await session.recording();
	const places = writtenSince(since, {
		inputs,
		commands: session.facts.present.cluster.commands,
		lesson: session.initial?.lesson
	});
	return (await playInRealTime(readFiles(places, disksOf(session))))!;
}

/** Saves a copy of each of `files` that has been replaced since it was read. */
export async function copyReplaced(session: Session, lesson: Lesson, files: readonly OwnFile[]): Promise<FileCopy[]> {
	const isOver = (): boolean => session.initial?.lesson?.id !== lesson.id || session.stopped !== undefined;
	return (await playInRealTime(keepCopies(files, lesson, disksOf(session)), isOver)) ?? [];
}

/**
 * Undoes everything from a virtual time on, and then saves the learner's files again.
 * @returns false if the session can't be rewound
 */
export async function goBack(session: Session, t: number): Promise<boolean> {
	const files = await ownFiles(session, t);
	if (!(await session.time.undo(t))) return false;
	await playInRealTime(saveAgain(files, disksOf(session)));
	return true;
}

/**
 * Rewinds to the learner's own start of a step.
 * @returns the copies of what they wrote in it, or undefined if the session can't be rewound
 */
export async function rewindStep(session: Session, lesson: Lesson, index: number): Promise<FileCopy[] | undefined> {
	if (session.stopped || session.phase !== 'live') return undefined;
	const { inputs } = await session.recording();
	const start = ownStart(inputs, lesson, index);
	if (!start) return undefined;
	const files = await ownFiles(session, start.t);
	if (!(await session.time.rewindTo(start))) return undefined;
	if (!hasTypedBefore(inputs, start)) await restoreEnvironment(session, lesson, index);
	return copyReplaced(session, lesson, files);
}
