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
	/** The first command to run when diagnosing the error. It changes nothing. */
	first: LessonCommand;
	/** Causes that need their own checks or have their own entry. */
	cases: ErrorCase[];
	/** Reproduces the error. Undefined if Swarmlab can't simulate it. */
	example?: ErrorExample;
	text: { title: string; causes: string[]; first: string; fix: string };
	/** The example's commands and the code in the texts that may change something, so that readers can't select them. */
	uncopyable: string[];
}

/** One cause of an error, with either its checks and advice, or a link to the entry that has them. */
export interface ErrorCase {
	/** Says when this case applies. */
	text: string;
	see?: { id: string; title: string };
	checks: ErrorCheck[];
	advice?: string;
	/** What a repair destroys or interrupts. */
	warning?: string;
	/** Set if readers should copy the `swarm` folder first. It says whether the swarm node is running at that point. */
	copy?: 'running' | 'idle';
	/** Where readers can rehearse, such as `deep-dive-backup/force`. Set if a repair can cost data. */
	lesson?: string;
	/** A page of Docker's documentation, if one covers this case. */
	guide?: string;
	/** True if the example cluster has this cause. */
	isExample: boolean;
}

/** A command that changes nothing, and tells readers whether a case is theirs. */
export interface ErrorCheck {
	text: string;
	command: LessonCommand;
	/** The words that the command prints in this case. */
	shows: string;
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
