import type { Input } from '../../world/recording.ts';
import type { Action, Lesson, Step } from '../lesson-types.ts';

/**
 * The extra data of an incident, which is a lesson that starts with a broken cluster. Its only step holds the problem
 * report and the goals.
 */
export interface Incident {
	difficulty: 1 | 2 | 3;
	/** Groups of interchangeable words, used to vary the incident between learners. */
	variants: string[][];
	/** Setup actions shared by all causes. They run before and after the selected cause's own actions. */
	history: { before: Action[]; after: Action[] };
	/** A CEL expression that describes the symptom. It must become true soon after the learner starts. */
	symptom: string;
	remarks?: Remark[];
	/** The choices for the question "What was the cause?". They're the same in all variants. */
	diagnoses?: Diagnosis[];
	/** The possible root causes. Once a variant is selected, this has exactly one item. */
	causes: Cause[];
	/** The original lesson that this variant was derived from. Only set in variants. */
	written?: Lesson;
}

/** A possible answer to "What was the cause?" */
export interface Diagnosis {
	/** The ID of the cause that this answer describes. Empty if the answer is always wrong. */
	id: string;
	html: string;
}

/** Feedback on a successful fix. It's shown beside the verdict if `when` is true after running `test`. */
export interface Remark {
	id: string;
	test?: Action[];
	when: string;
	/** The feedback, as HTML. */
	say: string;
	line: number;
}

/** A possible root cause of an incident. */
export interface Cause {
	/** The cause's debrief text, hints, solutions and wrong fixes, stored as a step. */
	step: Step;
	history: Action[];
	/** The index in `history` of the action that triggered the incident. */
	turn: number;
	/** Words that would reveal the cause to the learner. */
	spoilers: string[];
	/** The lesson that teaches this topic, as `lesson` or `lesson/step`. Empty if there is none. */
	lesson: string;
	/** The ID of the entry in the error index that explains this cause. */
	error?: string;
	/** True if the triggering commands only imitate what happened, such as a failing disk. The debrief omits them. */
	isStaged?: true;
	clues?: Clue[];
	/**
	 * A substring of the earlier command, edit or file that introduced the problem, if the triggering action only exposed
	 * it.
	 */
	mistake?: string;
	/**
	 * Substrings that select past commands and faults to list in the debrief's diagram. Used for events that leave no
	 * visible state.
	 */
	events?: string[];
}

/** A detail that the debrief's diagram shows next to an object: settings, a file or a command's output. */
export interface Clue {
	kind: 'service' | 'node' | 'network';
	name: string;
	settings: string[];
	file?: string;
	run?: string;
	/**
	 * The machine on which to read `file` or execute `run`. Defaults to the node itself for node clues, and otherwise to
	 * the leader.
	 */
	on?: string;
	/** If not empty, only lines that contain one of these strings are shown. */
	match: string[];
	/** A label to show instead of the path or command. */
	as?: string;
}

/** Milestones of an incident, recorded as `step` inputs. Their IDs can't collide with real step IDs. */
export const MILESTONES = {
	/** Recorded just before the action that triggers the incident. */
	cause: 'incident:cause',
	/** The learner's fix passed the tests. If this is recorded more than once, grading uses the first occurrence. */
	fixed: 'incident:fixed',
	/** The learner has opened the debrief. */
	debrief: 'incident:debrief'
} as const;

export type Milestone = keyof typeof MILESTONES;

/** Returns the incident milestone that a `step` input's ID refers to, or undefined for an ordinary step. */
export const milestoneOf = (id: string): Milestone | undefined =>
	(Object.keys(MILESTONES) as Milestone[]).find((name) => MILESTONES[name] === id);

/**
 * Returns the index of the input at which the setup of an incident or a puzzle ends and the learner starts, or -1 if the
 * recording is neither.
 */
export function learnerStartIndex(inputs: readonly Input[]): number {
	const cause = inputs.findIndex((input) => input.type === 'step' && input.step === MILESTONES.cause);
	if (cause < 0) return inputs.findLastIndex(({ type }) => type === 'puzzle');
	return inputs.findIndex((input, i) => i > cause && input.type === 'step');
}
