import { answersOfVersion1 } from '../storage/migrations.ts';
import { isProgress, type Progress } from './progress.ts';

/** What "Save progress to a file" writes: it can be opened on another computer, and by teachers. */
interface ProgressFile extends Signature {
	swarmlab: 'progress';
	version: 2;
	/** By the lesson's ID. */
	lessons: Record<string, Progress>;
}

/** Whose progress it is. Files have this since there are classes. */
export interface Signature {
	learner?: { id: string; name: string };
	/** Its name. */
	class?: string;
	/** As in 2026-12-24T10:52:07.000Z. */
	saved?: string;
	/** Of everything else (checksum.ts). */
	checksum?: string;
}

export function writeProgressFile(lessons: Readonly<Record<string, Progress>>, signature: Signature = {}): string {
	const { checksum, ...rest } = signature;
	const file: ProgressFile = { swarmlab: 'progress', version: 2, ...rest, lessons, ...(checksum && { checksum }) };
	return JSON.stringify(file, null, '\t');
}

/** @returns the progress by lesson, or undefined where the text is something else (a recording, say) */
export function readProgressFile(text: string): Record<string, Progress> | undefined {
	try {
		return progressIn(JSON.parse(text));
	} catch {
		return undefined;
	}
}

/** The same for a file that has been parsed. */
export function progressIn(file: unknown): Record<string, Progress> | undefined {
	if (typeof file !== 'object' || file === null) return undefined;
	const { swarmlab, version, lessons } = file as Partial<Record<keyof ProgressFile, unknown>>;
	if (swarmlab !== 'progress' || (version !== 1 && version !== 2) || typeof lessons !== 'object' || lessons === null)
		return undefined;
	return Object.fromEntries(
		Object.entries(lessons)
			.filter((entry): entry is [string, Progress] => isProgress(entry[1]))
			.map(([lesson, progress]) => [lesson, version === 1 ? fromVersion1(lesson, progress) : progress])
	);
}

function fromVersion1(lesson: string, progress: Progress): Progress {
	return { ...progress, answers: answersOfVersion1(lesson, progress.answers) as Progress['answers'] };
}
