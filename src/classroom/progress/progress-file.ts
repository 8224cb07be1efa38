import type { SavedAttempt } from './attempts.ts';
import { answersOfVersion1 } from './old-answers.ts';
import { isProgress, type Progress } from './progress.ts';

/**
 * The newest supported version of the progress file format. Version 3 added the sources of imported progress, and
 * recordings for assignments.
 */
export const PROGRESS_VERSION = 3;

/** Saved attempts by lesson ID. */
export type Attempts = Readonly<Record<string, readonly SavedAttempt[]>>;

/** The JSON file written by "Save progress to a file", for moving to another computer or submitting to a teacher. */
interface ProgressFile extends Signature {
	swarmlab: 'progress';
	/** The lowest format version that can represent the content, so that older sites can open the file where possible. */
	version: 2 | typeof PROGRESS_VERSION;
	/** Progress by lesson ID. */
	lessons: Record<string, Progress>;
	attempts?: Attempts;
}

/** Metadata that identifies a progress file's owner and class. Early files don't have it. */
export interface Signature {
	/** The file's owner. `number` is their optional student number. */
	learner?: { id: string; name: string; number?: string };
	/** The name of the learner's class. */
	class?: string;
	/** The assignment that the file is submitted for, as the part of its link after `#/class/`. */
	assignment?: string;
	/** ID of the last opened lesson. Missing in older files. */
	open?: string;
	/** The time of saving, in ISO 8601 format. */
	saved?: string;
	/** A checksum of the rest of the file (see checksum.ts). */
	checksum?: string;
}

export function writeProgressFile(
	lessons: Readonly<Record<string, Progress>>,
	signature: Signature = {},
	attempts?: Attempts
): string {
	const { checksum, ...rest } = signature;
	const version = attempts || Object.values(lessons).some(({ from }) => from) ? PROGRESS_VERSION : 2;
	const file: ProgressFile = {
		swarmlab: 'progress',
		version,
		...rest,
		lessons,
		...(attempts && { attempts }),
		...(checksum && { checksum })
	};
	// Don't pretty-print files with recordings, because every keystroke would take five lines.
	return JSON.stringify(file, null, attempts ? '' : '\t');
}

/** Parses a progress file into progress by lesson ID. Returns undefined if the text isn't a progress file. */
export function readProgressFile(text: string): Record<string, Progress> | undefined {
	try {
		return progressIn(JSON.parse(text));
	} catch {
		return undefined;
	}
}

/** Like `readProgressFile`, but takes parsed JSON. */
export function progressIn(file: unknown): Record<string, Progress> | undefined {
	if (typeof file !== 'object' || file === null) return undefined;
	const { swarmlab, version, lessons } = file as Partial<Record<keyof ProgressFile, unknown>>;
	const isKnown = version === 1 || version === 2 || version === PROGRESS_VERSION;
	if (swarmlab !== 'progress' || !isKnown || typeof lessons !== 'object' || lessons === null) return undefined;
	return Object.fromEntries(
		Object.entries(lessons)
			.filter((entry): entry is [string, Progress] => isProgress(entry[1]))
			.map(([lesson, progress]) => [lesson, version === 1 ? fromVersion1(lesson, progress) : progress])
	);
}

function fromVersion1(lesson: string, progress: Progress): Progress {
	return { ...progress, answers: answersOfVersion1(lesson, progress.answers) as Progress['answers'] };
}

/** Extracts a progress file's metadata. Invalid fields are dropped, because the file may have been edited by hand. */
export function signatureIn(file: Readonly<Record<string, unknown>>): Signature {
	const text = (value: unknown): string | undefined =>
		typeof value === 'string' && value.trim() !== '' ? value.trim() : undefined;
	const { id, name, number } = (file['learner'] ?? {}) as Record<string, unknown>;
	const [className, assignment, open, saved, checksum] = ['class', 'assignment', 'open', 'saved', 'checksum'].map(
		(key) => text(file[key])
	);
	return {
		...(text(name) && {
			learner: { id: text(id) ?? '', name: text(name)!, ...(text(number) && { number: text(number)! }) }
		}),
		...(className && { class: className }),
		...(assignment && { assignment }),
		...(open && { open }),
		...(saved && { saved }),
		...(checksum && { checksum })
	};
}

/** Returns a file's unvalidated attempts by lesson ID. `unpackAttempts` validates them. */
export const attemptsIn = ({ attempts }: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> =>
	typeof attempts === 'object' && attempts !== null ? { ...attempts } : {};
