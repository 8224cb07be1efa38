import type { KeptAttempt } from './attempts.ts';
import { answersOfVersion1 } from './old-answers.ts';
import { isProgress, type Progress } from './progress.ts';

/** The newest that can be read. Version 3 says whose progress was loaded, and has the recordings for an assignment. */
export const PROGRESS_VERSION = 3;

/** By the lesson's ID. */
export type Attempts = Readonly<Record<string, readonly KeptAttempt[]>>;

/** What "Save progress to a file" writes: it can be opened on another computer, and by teachers. */
interface ProgressFile extends Signature {
	swarmlab: 'progress';
	/** The oldest that will do, so that older pages can open what they understand. */
	version: 2 | typeof PROGRESS_VERSION;
	/** By the lesson's ID. */
	lessons: Record<string, Progress>;
	attempts?: Attempts;
}

/** Whose progress it is. Files have this since there are classes. */
export interface Signature {
	/** `number`: their student number, if they've given one. */
	learner?: { id: string; name: string; number?: string };
	/** Its name. */
	class?: string;
	/** The part of its link after `#/class/`, if the file is handed in for one. */
	assignment?: string;
	/** ID of the lesson that was open last. Older versions didn't say. */
	open?: string;
	/** As in 2026-12-24T10:52:07.000Z. */
	saved?: string;
	/** Of everything else (checksum.ts). */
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
	// Each key that was pressed would take five lines.
	return JSON.stringify(file, null, attempts ? '' : '\t');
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

/** What somebody edited may be anything. */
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

/** By the lesson's ID, as the file has them. `unpackAttempts` checks them. */
export const attemptsIn = ({ attempts }: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> =>
	typeof attempts === 'object' && attempts !== null ? { ...attempts } : {};
