import type { Assignment } from './assignment.ts';
import type { Doubt, ReplayResult } from './attempt.ts';
import type { Verdict } from './marks.ts';

/** A learner's submission: their identity, the progress that their file claims, and the replay results. */
export interface Submission {
	/** The learner's display name in the teacher's table. */
	learner: string;
	/** The uploader's account on the learning platform, if known. The name is empty under anonymous marking. */
	account?: { id: string; name: string } | undefined;
	/** The name that the learner typed. The lessons' seeds are derived from it. */
	name: string;
	/** For each lesson, the learner's name as written in the file that counts for it. It defaults to `name`. */
	names?: Readonly<Record<string, string>>;
	/** A random ID that the browser assigned to the learner. */
	id: string | undefined;
	/** The learner's student number. */
	number?: string | undefined;
	/** When the file was saved, in milliseconds since the Unix epoch, according to the learner's clock. */
	savedAt: number;
	/** Set if a live class has received the file. `savedAt` is then the time of receipt on the server's clock. */
	seat?: string;
	/** The integrity of the progress file. `missing` means that the upload contains no such file. */
	state: 'intact' | 'edited' | 'no checksum' | 'damaged' | 'missing';
	/** The assignment named in the file. Undefined for progress codes and for files without recordings. */
	assignment?: Assignment | undefined;
	/** True if the learner is known from class or from earlier homework, but has handed in nothing for this one. */
	isAbsent?: boolean;
	/** The claimed progress, by lesson ID. `from` names the learners whose progress was imported. */
	lessons: Readonly<Record<string, { done: readonly string[]; assisted: readonly string[]; from?: readonly string[] }>>;
	/** A hash of each recording, by lesson. */
	hashes: Readonly<Record<string, readonly string[]>>;
	/** Replay results, by lesson ID. */
	replayed: Readonly<Record<string, ReplayResult>>;
}

/** Identifies one of a learner's files for the teacher. `source` is empty for pasted codes and live classes. */
export interface FileName {
	source: string;
	savedAt: number;
}

/** Why a learner's hand-in has no mark: it's still being loaded or replayed, or it can't be read from `path`. */
export type Unavailable = { kind: 'pending' } | { kind: 'lost'; path: string };

export type GradingFinding =
	| Unavailable
	| (Doubt & { lesson: string })
	| { kind: 'cut' | 'missing' | 'edited' | 'plain' | 'absent' }
	| { kind: 'late'; /** When a live class received the file. */ receivedAt?: number }
	| { kind: 'assignment'; title: string }
	/** The uploaded file belongs to a classmate. */
	| { kind: 'sender'; sender: string; name: string }
	/** The recording uses a classmate's seed. */
	| { kind: 'owner'; lesson: string; name: string }
	/** The keystroke timing matches a classmate's. The kind is `lent` if the classmate's file is known to be the copy. */
	| { kind: 'twin' | 'lent'; lesson: string; name: string }
	/** Some steps are marked as done but have no recording. `steps` is their number. */
	| { kind: 'unrecorded'; lesson: string; steps: number }
	/** Other learners' progress was imported. An empty name stands for an edited file. */
	| { kind: 'loaded'; names: string[] }
	/** The row has the roster's name, because the student number is the same. The learner has entered this one. */
	| { kind: 'typedName'; name: string }
	/** The lesson is taken from another of the learner's files. */
	| { kind: 'otherFile'; lesson: string; file: FileName }
	/** Outside an assignment, a file under another name has more ticks in the lesson than the one that counts. */
	| ({ kind: 'fewerSteps'; lesson: string } & Record<'counted' | 'other', FileName & { steps: number }>)
	| Question;

/** A finding that the teacher has to review. It costs no points. */
type Question =
	/** The name in the file differs from the account name on the learning platform. */
	| { kind: 'otherName'; sender: string; name: string }
	/** Another submission has the same name or student number, and may be from the same person. */
	| { kind: 'namesake'; name: string }
	/** Only the student number ties the row to the roster's name. The learner has entered this, quite different one. */
	| { kind: 'numberOnly'; name: string }
	/** The name is on the roster, but the learner has entered this student number instead of the roster's. */
	| { kind: 'otherNumber'; number: string }
	/** The roster has the name more than once, and no student number says who this is. */
	| { kind: 'listedTwice' }
	/** Another submission has the same name and some of the same keystrokes. */
	| { kind: 'overlap'; lesson: string; name: string }
	/** Another of the learner's files claims more steps than the one that counts, but its replay doesn't confirm them. */
	| { kind: 'unconfirmedFile'; lesson: string; file: FileName; verdict: Verdict }
	/** A file under another name is worth more than the one that counts. Its points are undefined if it isn't graded. */
	| ({ kind: 'fewerPoints'; lesson: string } & Record<'counted' | 'other', FileName & { points: number | undefined }>);

export const isQuestion = ({ kind }: GradingFinding): boolean =>
	[
		'otherName',
		'namesake',
		'numberOnly',
		'otherNumber',
		'listedTwice',
		'overlap',
		'unconfirmedFile',
		'fewerPoints'
	].includes(kind);
