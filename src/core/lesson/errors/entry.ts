import type { Recording } from '../../world/recording.ts';
import type { Action, LessonCommand } from '../lesson-types.ts';

/** The files of lessons/errors, in the order in which the page shows them. */
export const ERROR_TOPICS = [
	'joining',
	'nodes',
	'stacks',
	'services',
	'scheduling',
	'tasks',
	'images',
	'networks'
] as const;
export type ErrorTopic = (typeof ERROR_TOPICS)[number];

/** An error message with its explanation, in one language (docs/contributing/extending.md). */
export interface ErrorEntry {
	id: string;
	topic: ErrorTopic;
	/**
	 * The known wordings of the error, starting with the wording that the example prints. `<name>` matches one word, and
	 * `<…>` matches several.
	 */
	messages: string[];
	/** Ranks matching entries. Negative for generic messages that usually accompany a more specific error. */
	priority: number;
	/** URL of a public report of this error. */
	source: string;
	/** The first command to run when diagnosing the error. */
	first: LessonCommand;
	/** Causes that need their own steps or have their own entry. Risky commands may only appear here. */
	cases: ErrorCase[];
	/** Reproduces the error. Undefined if Swarmlab can't simulate it. */
	example?: ErrorExample;
	text: { title: string; causes: string[]; first: string; fix: string };
}

/** One cause of an error, with either the steps that fix it or a link to the entry that has them. */
export interface ErrorCase {
	/** Says when this case applies. */
	text: string;
	steps: ErrorStep[];
	see?: { id: string; title: string };
	/** True if the example cluster has this cause, in which case these steps are its `fix`. */
	isExample: boolean;
}

export const STEP_TYPES = ['check', 'backup', 'run'] as const;
/** The groups of machines on which a step can be repeated. `locked` means the managers that need the unlock key. */
export const STEP_GROUPS = ['node', 'manager', 'locked'] as const;

export interface ErrorStep {
	type: (typeof STEP_TYPES)[number];
	text: string;
	actions: Action[];
	/** For a check, the words that it must print. Otherwise, the reader has to stop. */
	shows?: string;
	/** What the commands destroy or interrupt. */
	warning?: string;
	/** Set if the reader has to repeat the step on every machine of this group. */
	each?: (typeof STEP_GROUPS)[number];
}

/** A small cluster, with commands that reproduce an error and then fix it. */
export interface ErrorExample {
	start: Recording;
	setup: Action[];
	/** The command that prints the error once `setup` has run. */
	probe: LessonCommand;
	fix: Action[];
	/** The command that must succeed after `fix`. Defaults to `probe`. */
	retry: LessonCommand;
	/** Text that `retry` must print. Used when the exit code alone doesn't show success. */
	works: string;
}
