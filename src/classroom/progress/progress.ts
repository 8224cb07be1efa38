import type { Step } from '../../core/lesson/lesson-types.ts';
import { currentStepId, renamedStepId, withCurrentKeys, type StepIds } from '../../core/lesson/step-ids.ts';

export interface Answer {
	/** Index of the selected choice, or -1 if the question was skipped. */
	choice: number;
	/** The page doesn't ask this and always saves 'fairly'. The stored formats require the field. */
	sure: 'guess' | 'fairly' | 'certain';
	/** The trace sequence number after which the question's outcome can appear. */
	at: number;
}

/** Marks a prediction that the learner's run didn't put to the test. It counts like a skipped question. */
export const UNCOUNTED = -1;

/** A learner's saved progress in one lesson. */
export interface Progress {
	/** ID of the learner's current step. */
	step: string;
	/** IDs of the completed steps. `assisted` lists the steps whose solution was revealed. */
	done: string[];
	assisted: string[];
	/** IDs of the skipped steps, whose commands ran automatically. Missing in older data. */
	skipped?: string[];
	/** Answers to questions, keyed by `answerKey`. */
	answers: Record<string, Pick<Answer, 'choice' | 'sure'>>;
	/**
	 * The original choice for each question whose answer was later changed or cleared, or `UNCOUNTED`. Missing in older
	 * data.
	 */
	first?: Record<string, number>;
	/** Completion times in Unix milliseconds, by step ID. Missing in older data. */
	reached?: Record<string, number>;
	/** The number of commands run in each step before completing it, by step ID. Missing in older data. */
	tries?: Record<string, number>;
	/**
	 * The owners of the files and codes from which progress was imported, with '' for an edited file. May include the
	 * learner's own name. Missing in older data.
	 */
	from?: string[];
}

export const isStringArray = (value: unknown): value is string[] =>
	Array.isArray(value) && value.every((item) => typeof item === 'string');

const isNumberRecord = (value: unknown): value is Record<string, number> =>
	typeof value === 'object' && value !== null && Object.values(value).every(Number.isFinite);

/** Returns the storage key for an answer. It's based on IDs, so it survives edits to the lesson's text. */
export function answerKey(step: Step, question: { id: string }): string {
	return `${step.id}/${question.id}`;
}

/**
 * Migrates old `step/index` answer keys to `step/predict`. Keys can't collide, because no step had two predictions in
 * that format.
 */
export function withAnswersByPrediction(progress: Progress): Progress {
	const answers = Object.entries(progress.answers).map(([key, answer]) => [key.replace(/\/\d+$/, '/predict'), answer]);
	return { ...progress, answers: Object.fromEntries(answers) as Progress['answers'] };
}

/**
 * Migrates progress to a lesson's current step IDs. What belongs to a step that was merged into another keeps its old ID,
 * because marks in the old edition depend on it.
 */
export function withCurrentStepIds(progress: Progress, steps: readonly StepIds[]): Progress {
	if (!steps.some(({ was, movedAnswers }) => was?.length || movedAnswers)) return progress;
	const all = (ids: readonly string[]): string[] => [...new Set(ids.map((id) => renamedStepId(steps, id)))];
	const renamed = <T>(values: Readonly<Record<string, T>>): Record<string, T> => withCurrentKeys(values, steps);
	return {
		step: currentStepId(steps, progress.step),
		done: all(progress.done),
		assisted: all(progress.assisted),
		...(progress.skipped && { skipped: all(progress.skipped) }),
		answers: renamed(progress.answers),
		...(progress.first && { first: renamed(progress.first) }),
		...(progress.reached && { reached: renamed(progress.reached) }),
		...(progress.tries && { tries: renamed(progress.tries) }),
		...(progress.from && { from: progress.from })
	};
}

/** Validates stored progress, which may come from another version or have been edited by hand. */
export function isProgress(value: unknown): value is Progress {
	if (typeof value !== 'object' || value === null) return false;
	const {
		step,
		done,
		assisted,
		skipped = [],
		answers,
		first = {},
		reached = {},
		tries = {},
		from = []
	} = value as Partial<Record<keyof Progress, unknown>>;
	return (
		typeof step === 'string' &&
		isStringArray(done) &&
		isStringArray(assisted) &&
		isStringArray(skipped) &&
		isStringArray(from) &&
		isNumberRecord(first) &&
		isNumberRecord(reached) &&
		isNumberRecord(tries) &&
		typeof answers === 'object' &&
		answers !== null &&
		Object.values(answers).every(isAnswer)
	);
}

function isAnswer(value: unknown): boolean {
	if (typeof value !== 'object' || value === null) return false;
	const { choice, sure } = value as { choice?: unknown; sure?: unknown };
	return Number.isInteger(choice) && ['guess', 'fairly', 'certain'].includes(sure as string);
}

/**
 * Records in `first` the answers that `after` changes or removes, so that teachers can see the learner's original
 * choices.
 */
export function withFirstAnswers(before: Progress | undefined, after: Progress): Progress {
	const gone = Object.entries(before?.answers ?? {})
		.map(([key, { choice }]) => [key, choice] as const)
		.filter(([key, choice]) => choice >= 0 && choice !== after.answers[key]?.choice);
	return gone.length > 0 ? { ...after, first: { ...Object.fromEntries(gone), ...after.first } } : after;
}

/**
 * Merges imported progress into local progress. Completed steps are combined. For the current step and conflicting
 * answers, the import wins.
 */
export function mergeProgress(mine: Progress | undefined, theirs: Progress): Progress {
	if (!mine) return theirs;
	const union = (a: readonly string[] = [], b: readonly string[] = []): string[] => [...new Set([...a, ...b])];
	const done = union(mine.done, theirs.done);
	const skipped = union(mine.skipped, theirs.skipped).filter((step) => !done.includes(step));
	const from = union(mine.from, theirs.from);
	return {
		step: theirs.step,
		done,
		assisted: union(mine.assisted, theirs.assisted),
		...(skipped.length > 0 && { skipped }),
		answers: { ...mine.answers, ...theirs.answers },
		...merged('first', mine, theirs, (own) => own),
		...merged('reached', mine, theirs, Math.min),
		...merged('tries', mine, theirs, Math.max),
		...(from.length > 0 && { from })
	};
}

function merged<Key extends 'first' | 'reached' | 'tries'>(
	key: Key,
	mine: Progress,
	theirs: Progress,
	choose: (a: number, b: number) => number
): Partial<Record<Key, Record<string, number>>> {
	const result: Record<string, number> = { ...mine[key] };
	for (const [step, number] of Object.entries<number>(theirs[key] ?? {}))
		result[step] = choose(result[step] ?? number, number);
	return Object.keys(result).length > 0 ? ({ [key]: result } as Record<Key, Record<string, number>>) : {};
}
