import type { Assignment } from '../../core/grading/assignment.ts';
import type { Submission } from '../../core/grading/submission.ts';
import { EncodingError, decodeTextFile } from '../../core/formats/file-text.ts';
import { assignmentOf, readPlan } from '../class-plan.ts';
import { attemptsIn, PROGRESS_VERSION, progressIn, signatureIn } from '../progress/progress-file.ts';
import type { Progress } from '../progress/progress.ts';
import { isTooDeep, stateOf } from '../progress/checksum.ts';
import { CodeError, codesIn, readCode, type Steps } from '../progress/code.ts';
import { candidatesIn, type Account } from './accounts.ts';

/** The progress of one learner at one moment, from a file or a code. */
export interface Report {
	/** Of the file, with its folders; '' for a pasted code. */
	source: string;
	/** undefined: files of older versions don't say whose they are. */
	id: string | undefined;
	name: string;
	/** The student number, if the learner has given one. */
	number?: string;
	/** Name of the class, or ''. */
	class: string;
	/** When it was saved, in milliseconds since 1970; 0 if that isn't known. */
	savedAt: number;
	lessons: Readonly<Record<string, Progress>>;
	/** What was on their screen, if it says so. Without a step, it's the one in the lesson's progress. */
	at?: { lesson: string; step?: string };
	/** Who has sent it, in a live class. */
	seat?: string;
	/** A code that was changed can't be read at all, so those that can are intact. */
	state: Submission['state'];
	/** '' without one. */
	checksum: string;
	/** Lessons of a code whose steps are different here. */
	unknown: number;
	/** The one that it says it's for. Only such files have the following. */
	assignment?: Assignment;
	/** By lesson; they're checked when they're replayed. */
	attempts?: Readonly<Record<string, unknown>>;
	/** Who has uploaded it, if Gradescope's metadata says so. Other platforms say it in `source`. */
	account?: Account;
}

export type Problem =
	'json' | 'other' | 'newer' | 'encoding' | 'size' | 'empty' | 'zip' | 'largeZip' | 'badCode' | 'noCode';

/** A file that can't be counted. */
export interface Refused {
	source: string;
	why: Problem;
	account?: Account;
}

export class ReportError extends Error {
	override name = 'ReportError';
	constructor(readonly kind: Problem) {
		super(kind);
	}
}

/** The recordings of the whole course take a fraction of this. */
export const MOST_BYTES = 4_000_000;

/** A file as the teacher has it, perhaps from a zip file. */
export interface GivenFile {
	/** With its folders. */
	path: string;
	bytes: Uint8Array;
	/** In milliseconds since 1970; 0 if that isn't known. */
	changedAt: number;
}

/**
 * @param steps only asked for if there's a code
 * @param onBadCode with it, a code that can't be read doesn't stop the others in a chat
 * @throws ReportError
 */
export function readReportFile(
	{ path, bytes, changedAt }: GivenFile,
	steps: Steps | (() => Steps),
	onBadCode?: (error: unknown) => void
): Report[] {
	if (bytes.length > MOST_BYTES) throw new ReportError('size');
	let text: string;
	try {
		text = decodeTextFile(bytes);
	} catch (error) {
		throw error instanceof EncodingError ? new ReportError('encoding') : error;
	}
	let file: unknown;
	try {
		file = JSON.parse(text);
	} catch {
		const damaged = damagedReport(text, path, changedAt);
		if (damaged) return [damaged];
	}
	// Somebody may have saved a chat. In a progress file, a code is something that was typed into a terminal.
	const codes = progressIn(file) ? [] : codesIn(text);
	if (codes.length > 0)
		return codes.flatMap((code) => {
			try {
				return readReportCode(code, typeof steps === 'function' ? steps() : steps, path);
			} catch (error) {
				if (!onBadCode) throw error;
				onBadCode(error);
				return [];
			}
		});
	if (file === undefined) throw new ReportError('json');
	return [reportOf(file, path, changedAt)];
}

function reportOf(file: unknown, source: string, changedAt: number): Report {
	const given = (typeof file === 'object' && file !== null ? file : {}) as Record<string, unknown>;
	if (given['swarmlab'] !== 'progress') throw new ReportError('other');
	if (typeof given['version'] === 'number' && given['version'] > PROGRESS_VERSION) throw new ReportError('newer');
	const lessons = progressIn(given);
	if (!lessons) throw new ReportError('json');
	const head = headOf(given, source, changedAt);
	// No browser has saved this, so it isn't put into the row of one.
	if (isTooDeep(given)) return { ...head, id: undefined, lessons: {}, state: 'damaged' };
	if (Object.keys(lessons).length === 0 && !head.assignment) throw new ReportError('empty');
	return { ...head, lessons, state: stateOf(given), ...(head.assignment && { attempts: attemptsIn(given) }) };
}

/** Whose file it is, and what it's for. */
function headOf(
	file: Readonly<Record<string, unknown>>,
	source: string,
	changedAt: number
): Omit<Report, 'lessons' | 'state'> {
	const { learner, class: className, assignment: link, open, saved, checksum } = signatureIn(file);
	const savedAt = Date.parse(saved ?? '');
	const assignment = assignmentOf(readPlan(link ?? ''));
	return {
		source,
		id: learner?.id,
		name: learner?.name ?? nameFrom(source),
		...(learner?.number && { number: learner.number }),
		class: className ?? '',
		savedAt: savedAt >= 0 && savedAt < Date.UTC(9999) ? savedAt : changedAt,
		checksum: checksum ?? '',
		unknown: 0,
		...(open && { at: { lesson: open } }),
		...(assignment && { assignment })
	};
}

/** If a file for an assignment is cut off or garbled, its beginning may still say who has to send it again. */
function damagedReport(text: string, source: string, changedAt: number): Report | undefined {
	try {
		const start = JSON.parse(`${text.slice(0, text.search(/,\s*"lessons":/))}}`) as Record<string, unknown>;
		const head = headOf(start, source, changedAt);
		return head.assignment && { ...head, lessons: {}, state: 'damaged' };
	} catch {
		return undefined;
	}
}

/** @throws ReportError */
export function readReportCode(code: string, steps: Steps, source = ''): Report {
	try {
		const { lessons, signature, unknown } = readCode(code, steps);
		const { learner, open, saved = '' } = signature;
		return {
			source,
			id: learner?.id,
			name: learner?.name ?? (source && nameFrom(source)),
			class: '',
			savedAt: Date.parse(saved),
			lessons,
			...(open && { at: { lesson: open } }),
			state: 'intact',
			checksum: code.slice(-6).replace(/(?=..$)/, '-'),
			unknown
		};
	} catch (error) {
		if (!(error instanceof CodeError)) throw error;
		throw new ReportError(error.kind === 'newer' ? 'newer' : 'badCode');
	}
}

/** What a file's name says about whose it is. */
export function nameFrom(path: string): string {
	const parts = path.split('/');
	const submitted = candidatesIn(path).find(({ isCertain }) => isCertain)?.name;
	if (submitted) return submitted;
	const own = (parts.at(-1) ?? '')
		.replace(/\.\w+$/, '')
		.replace(/swarmlab[-_ ]progress/i, '')
		.replace(/\(\d+\)/, '')
		.replace(/^[-_\s]+|[-_\s]+$/g, '');
	return own || (parts.at(-1) ?? '');
}
