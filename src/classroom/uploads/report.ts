import type { Assignment } from '../../core/grading/assignment.ts';
import type { Submission, Unavailable } from '../../core/grading/submission.ts';
import { EncodingError, decodeTextFile } from '../../common/decode-text.ts';
import { assignmentOf, readPlan } from '../class-plan.ts';
import { attemptsIn, PROGRESS_VERSION, progressIn, signatureIn } from '../progress/progress-file.ts';
import type { Progress } from '../progress/progress.ts';
import { isTooDeep, integrityOf } from '../progress/checksum.ts';
import { CodeError, codesIn, readCode, type Steps } from '../progress/code.ts';
import { candidatesIn, type Account } from './accounts.ts';

/** A snapshot of one learner's progress, read from a progress file or code. */
export interface Report {
	/** The file's path, or '' for a pasted code. */
	source: string;
	/** The learner's ID, or undefined for old files that don't identify their owner. */
	id: string | undefined;
	name: string;
	/** The student number, if the learner has given one. */
	number?: string;
	/** Name of the class, or ''. */
	class: string;
	/** The time of saving in Unix milliseconds, or 0 if unknown. */
	savedAt: number;
	lessons: Readonly<Record<string, Progress>>;
	/** The lesson and step that the learner had open, if known. `step` defaults to the step in the lesson's progress. */
	at?: { lesson: string; step?: string };
	/** The sender's seat ID in a live class. */
	seat?: string;
	/** Set on a seat's live progress if one of its hand-ins isn't there to be graded. */
	unavailable?: Unavailable;
	/** The file's integrity. Progress codes are always 'intact', because modified codes fail to decode. */
	state: Submission['state'];
	/** The file's checksum, or '' if it has none. */
	checksum: string;
	/** The number of lessons in a progress code that don't match this site's lessons. */
	unknown: number;
	/** The assignment that the file claims to be for. `attempts` is only set if this is. */
	assignment?: Assignment;
	/** Recorded attempts by lesson ID. They aren't validated until they're replayed. */
	attempts?: Readonly<Record<string, unknown>>;
	/** The uploader according to Gradescope's metadata. Other platforms encode the uploader in `source`. */
	account?: Account;
}

export type Problem =
	'json' | 'other' | 'newer' | 'encoding' | 'size' | 'empty' | 'zip' | 'largeZip' | 'badCode' | 'noCode';

/** An uploaded file that was rejected, and the reason. */
export interface RefusedFile {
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

/** Maximum size of a progress file. Recordings of the whole course are much smaller than this. */
export const MAX_REPORT_BYTES = 4_000_000;

/** A file provided by the teacher, or extracted from an archive. */
export interface UploadedFile {
	path: string;
	bytes: Uint8Array;
	/** The modification time in Unix milliseconds, or 0 if unknown. */
	changedAt: number;
}

/**
 * Reads a progress file, or a text file that contains progress codes.
 * @param steps the lessons' step IDs, which are only needed for codes
 * @param onBadCode if given, called for each invalid code instead of throwing
 * @throws ReportError if the file can't be read
 */
export function readReportFile(
	{ path, bytes, changedAt }: UploadedFile,
	steps: Steps | (() => Steps),
	onBadCode?: (error: unknown) => void
): Report[] {
	if (bytes.length > MAX_REPORT_BYTES) throw new ReportError('size');
	let text: string;
	try {
		text = decodeTextFile(bytes, { mayBeCut: true });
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
	// Look for progress codes, in case this is a saved chat. Don't search progress files, where a code could only be
	// terminal input.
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
	const fields = (typeof file === 'object' && file !== null ? file : {}) as Record<string, unknown>;
	if (fields['swarmlab'] !== 'progress') throw new ReportError('other');
	if (typeof fields['version'] === 'number' && fields['version'] > PROGRESS_VERSION) throw new ReportError('newer');
	const lessons = progressIn(fields);
	if (!lessons) throw new ReportError('json');
	const head = metadataOf(fields, source, changedAt);
	// Swarmlab never writes such deeply nested files. Drop the ID, so that the file isn't grouped with a real learner's
	// files.
	if (isTooDeep(fields)) return { ...head, id: undefined, lessons: {}, state: 'damaged' };
	if (Object.keys(lessons).length === 0 && !head.assignment) throw new ReportError('empty');
	return { ...head, lessons, state: integrityOf(fields), ...(head.assignment && { attempts: attemptsIn(fields) }) };
}

/** Extracts a report's metadata, such as its owner and assignment. */
function metadataOf(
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

/**
 * Recovers the metadata from the start of a corrupt assignment file, so that the teacher can see who has to resubmit.
 */
function damagedReport(text: string, source: string, changedAt: number): Report | undefined {
	try {
		const start = JSON.parse(`${text.slice(0, text.search(/,\s*"lessons":/))}}`) as Record<string, unknown>;
		const head = metadataOf(start, source, changedAt);
		return head.assignment && { ...head, lessons: {}, state: 'damaged' };
	} catch {
		return undefined;
	}
}

/**
 * Decodes a progress code into a report.
 * @throws ReportError if the code is damaged or from a newer version
 */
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

/** Guesses the learner's name from a file's path. */
export function nameFrom(path: string): string {
	const parts = path.split('/');
	const submitted = candidatesIn(path).find(({ isCertain }) => isCertain)?.name;
	if (submitted) return submitted;
	const own = (parts.at(-1) ?? '')
		.replace(/\.\w+$/, '')
		.replace(/swarmlab[-_ ]progress/i, '')
		.replace(/\(\d+\)/, '')
		.replace(/^[-_\s]+|(?<![-_\s])[-_\s]+$/g, '');
	return own || (parts.at(-1) ?? '');
}
