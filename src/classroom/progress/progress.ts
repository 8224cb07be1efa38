import type { Step } from '../../core/lesson/lesson-types.ts';

export interface Answer {
	/** Index of the choice, -1 when it was skipped. */
	choice: number;
	sure: 'guess' | 'fairly' | 'certain';
	/** Trace number after which the answer can be seen. */
	at: number;
}

/** What is kept of a lesson on this computer, to go on with another day. */
export interface Progress {
	/** ID of the step one was on. */
	step: string;
	/** IDs of the steps whose goals were reached, and of those that showed their solution. */
	done: string[];
	assisted: string[];
	/** IDs of the steps that were skipped, so that their commands ran by themselves. Older versions didn't keep them. */
	skipped?: string[];
	/** By `answerKey`. */
	answers: Record<string, Pick<Answer, 'choice' | 'sure'>>;
	/** The first choice for questions whose answer was changed or taken back since. Older versions didn't keep it. */
	first?: Record<string, number>;
	/** When the goals of a step were reached, in milliseconds since 1970, by its ID. Older versions didn't keep it. */
	reached?: Record<string, number>;
	/** How many commands the learner ran in a step until then, by its ID. Older versions didn't keep it. */
	tries?: Record<string, number>;
	/**
	 * The names in the files and codes that have brought steps here; '' for an edited file. They may be the learner's own, who
	 * can type a name later. Older versions didn't keep them.
	 */
	from?: string[];
}

export const isTexts = (value: unknown): value is string[] =>
	Array.isArray(value) && value.every((item) => typeof item === 'string');

const isNumbers = (value: unknown): value is Record<string, number> =>
	typeof value === 'object' && value !== null && Object.values(value).every(Number.isFinite);

/** The key that an answer is stored under, so that editing the text around the question loses nothing. */
export function answerKey(step: Step, question: { id: string }): string {
	return `${step.id}/${question.id}`;
}

/** Answers were once kept by `step/block`, the block's index in its step; no lesson had two predictions in one step then. */
export function withAnswersByPrediction(progress: Progress): Progress {
	const answers = Object.entries(progress.answers).map(([key, answer]) => [key.replace(/\/\d+$/, '/predict'), answer]);
	return { ...progress, answers: Object.fromEntries(answers) as Progress['answers'] };
}

/** The progress of a lesson whose author has given some steps new IDs. */
export function withNewNames(progress: Progress, steps: readonly { id: string; was?: readonly string[] }[]): Progress {
	const names = new Map(steps.flatMap(({ id, was = [] }) => was.map((old) => [old, id])));
	if (names.size === 0) return progress;
	const name = (step: string): string => names.get(step) ?? step;
	const all = (ids: readonly string[]): string[] => [...new Set(ids.map(name))];
	const renamed = (numbers: Readonly<Record<string, number>>): Record<string, number> =>
		Object.fromEntries(Object.entries(numbers).map(([id, number]) => [id.replace(/^[^/]*/, name), number]));
	return {
		step: name(progress.step),
		done: all(progress.done),
		assisted: all(progress.assisted),
		...(progress.skipped && { skipped: all(progress.skipped) }),
		answers: Object.fromEntries(
			Object.entries(progress.answers).map(([key, answer]) => [key.replace(/^[^/]*/, name), answer])
		),
		...(progress.first && { first: renamed(progress.first) }),
		...(progress.reached && { reached: renamed(progress.reached) }),
		...(progress.tries && { tries: renamed(progress.tries) }),
		...(progress.from && { from: progress.from })
	};
}

/** Whether what lies in the browser's storage is a progress; another version may have written it, or a person. */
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
		isTexts(done) &&
		isTexts(assisted) &&
		isTexts(skipped) &&
		isTexts(from) &&
		isNumbers(first) &&
		isNumbers(reached) &&
		isNumbers(tries) &&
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

/** Notes the answers that `after` has changed or dropped. Teachers want to know what somebody thought at first. */
export function withFirstAnswers(before: Progress | undefined, after: Progress): Progress {
	const gone = Object.entries(before?.answers ?? {})
		.map(([key, { choice }]) => [key, choice] as const)
		.filter(([key, choice]) => choice >= 0 && choice !== after.answers[key]?.choice);
	return gone.length > 0 ? { ...after, first: { ...Object.fromEntries(gone), ...after.first } } : after;
}

/** Nothing that was reached in either is lost; where one was and what one answered is taken from the file. */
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
