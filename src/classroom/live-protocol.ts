// The HTTP API between pages and `swarmlab class`. Paths are relative to live/CLASS/, and keys are sent as bearer tokens.
//
//   Request              Body           Response     Key
//   GET news                            ClassStatus  none
//   PUT work             Work           ClassStatus  learner (the key alone identifies the learner)
//   PUT hand-in          progress file  ClassStatus  learner
//   PUT help             HelpFile       ClassStatus  learner (null withdraws the request)
//   GET hand-in?id=                     UploadText   teacher
//   GET help?id=                        UploadText   teacher
//   PUT helped           request ID     ClassStatus  teacher (deletes the request)
//   GET results?after=                  Results      teacher
//   GET table?after=                    TableChanges teacher
//   PUT table            TableEntry[]   ClassStatus  teacher (null clears the table)
//   PUT plan             string         ClassStatus  teacher
//   PUT offer            Step           ClassStatus  teacher
//   PUT poll             Poll           ClassStatus  teacher (null closes it)
//   PUT activity         string         ClassStatus  teacher (null ends it)
import type { Progress } from './progress/progress.ts';
import type { TableEntry } from './table/entries.ts';

export interface Step {
	lesson: string;
	step: string;
}

/**
 * What keeps a learner in a step: the index of its first open goal, an unanswered question, or an incident whose fix
 * hasn't been tested. It's never free text, which could contain what the learner has typed.
 */
export type OpenGoal = number | 'question' | 'untested';

/** The progress update that a learner's page sends to the class server. */
export interface Work {
	/** The learner's ID, which is also used in their progress files. */
	id: string;
	name: string;
	number?: string;
	/** The learner's current step, or null if no lesson is open. */
	at: Step | null;
	goal?: OpenGoal;
	lessons: Record<string, Progress>;
	/** The learner's choices in the projector's polls, by `voteKey`. */
	votes?: Record<string, number>;
	/** The key of the assignment in which the learner has steps that they haven't handed in. */
	unsent?: string;
}

/** One round of voting on a lesson's prediction or quiz. */
export interface Poll extends Step {
	/** The question's ID within its step. */
	question: string;
	round: 1 | 2;
	/** Tells a repeated poll from the earlier ones. Votes from 1.21.0 and earlier have none. */
	run?: number | undefined;
}

export const voteKey = ({ lesson, step, question, round, run }: Poll): string =>
	`${lesson}/${step}/${question}/${round}${run ? `/${run}` : ''}`;

/** The step to which the teacher has invited the class with "Bring everyone here". */
export interface Offer extends Step {
	madeAt: number;
}

/** The activity of a room that plays in the sandbox. Other activities are lessons. */
export const FREE_PLAY = '_sandbox';

export interface ClassStatus {
	/** The part of the class link after `#/class/`. */
	plan: string;
	offer?: Offer | undefined;
	/** The poll that the projector has open. */
	poll?: Poll | undefined;
	/** What the projector's title slide asks the room to open: a lesson's ID, or `FREE_PLAY`. */
	activity?: string | undefined;
	/** A hash of the last update received from this learner. */
	receipt?: string | undefined;
	/** True if the server has this learner's request for help. */
	hasAsked: boolean;
	/** The time on the server's clock, which decides whether a hand-in is late. */
	now: number;
}

/** The server's record of a learner. Times are Unix milliseconds on the server's clock. */
export interface Seat {
	/** A hash of the learner's secret key. */
	seat: string;
	work: Work;
	receipt: string;
	savedAt: number;
	/** The time at which the learner entered their current step. */
	since: number;
	/** The latest submission for each assignment, by assignment key. */
	handIns?: Record<string, LatestHandIn>;
	help?: HelpRequest;
}

/** Metadata of a file that a learner has sent to the server. */
export interface Upload {
	/** A hash of the learner's `seat` ID and the file's content. */
	id: string;
	savedAt: number;
	bytes: number;
}

/** A learner's open request for help. If they ask again, `savedAt` stays, so that they keep their place in the queue. */
export interface HelpRequest extends Upload {
	at: Step;
}

export interface LatestHandIn extends Upload {
	/** The learner's earlier files that may have the best work in a lesson, newest first. */
	earlier?: Upload[];
}

/** Lists all of a learner's files for an assignment, newest first. */
export function filesOf(latest: LatestHandIn | undefined): Upload[] {
	if (!latest) return [];
	const { earlier = [], ...own } = latest;
	return [own, ...earlier];
}

export interface UploadText {
	/** The file's content, or '' if it's no longer on the server's disk. */
	text: string;
	/** Where the file belongs, relative to the class file. If its folder is missing too, that's only the folder. */
	path: string;
}

export interface Results {
	/** The cursor to pass as `after` in the next request. */
	after: string;
	now: number;
	plan: string;
	/** The links of homework that has ended or been replaced, newest first. */
	earlier: string[];
	/** The cursor of the table's last change. */
	table: string;
	changed: Seat[];
	/** The `seat` IDs of learners whose pages haven't contacted the server recently. */
	away: string[];
}

export interface TableChanges {
	/** The cursor to pass as `after` in the next request. */
	after: string;
	/** The keys of all entries, in their order. */
	keys: string[];
	changed: TableEntry[];
	/** The class's name when its file was upgraded to version 5. If it's set, browsers may have more of its table. */
	upgradedAs?: string | undefined;
}
