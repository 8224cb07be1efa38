import type { Assignment } from './assignment.ts';
import type { Doubt, Replayed } from './attempt.ts';

/** What somebody has handed in: who they are, what the file says, and what its replays have shown. */
export interface Submission {
	/** What the teacher's table calls them. */
	learner: string;
	/** Who has uploaded it, if a learning platform says so. The name is '' under anonymous marking. */
	account?: { id: string; name: string } | undefined;
	/** The name in the file, from which its seeds follow. */
	name: string;
	/** The random ID that the browser gave whoever typed that name. */
	id: string | undefined;
	/** Their student number. */
	number?: string | undefined;
	/** In milliseconds since 1970, by the learner's clock. */
	savedAt: number;
	/** `missing`: the upload has no progress file. */
	state: 'intact' | 'edited' | 'no checksum' | 'damaged' | 'missing';
	/** The one that it says it's for; undefined for codes, and for files without recordings. */
	assignment?: Assignment | undefined;
	/** The ticks, by lesson. `from`: whose progress has been loaded into it. */
	lessons: Readonly<Record<string, { done: readonly string[]; assisted: readonly string[]; from?: readonly string[] }>>;
	/** A hash of each recording, by lesson. */
	hashes: Readonly<Record<string, readonly string[]>>;
	/** By lesson. */
	replayed: Readonly<Record<string, Replayed>>;
}

export type Finding =
	| (Doubt & { lesson: string })
	| { kind: 'cut' | 'missing' | 'edited' | 'plain' | 'late' }
	| { kind: 'assignment'; title: string }
	/** The file is that of somebody else in the class. */
	| { kind: 'sender'; sender: string; name: string }
	/** The recording has the seed of somebody else in the class. */
	| { kind: 'owner'; lesson: string; name: string }
	/** `twin`: the same keys at the same moments as in somebody else's. `lent`: the same, but theirs is known to be the copy. */
	| { kind: 'twin' | 'lent'; lesson: string; name: string }
	/** So many steps have a tick, but no recording. */
	| { kind: 'unrecorded'; lesson: string; steps: number }
	/** '' among the names: from an edited file. */
	| { kind: 'loaded'; names: string[] }
	| Question;

/** What only the teacher can know. It costs no points. */
type Question =
	/** The name in the file isn't the one on the platform. */
	| { kind: 'otherName'; sender: string; name: string }
	/** Another row has the same name or student number, and no platform says that they're two people. */
	| { kind: 'namesake'; name: string }
	/** Another row has the same name in its file, and some of the same keystrokes. */
	| { kind: 'overlap'; lesson: string; name: string };

export const isQuestion = ({ kind }: Finding): boolean =>
	kind === 'otherName' || kind === 'namesake' || kind === 'overlap';
