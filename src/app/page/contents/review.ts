// Finds a returning learner's unfinished work, and chooses an exercise for spaced repetition.
import type { Progress } from '../../../classroom/progress/progress.ts';
import { mainSteps } from '../../../core/lesson/lesson-types.ts';
import { inLanguage } from '../../../core/locale/languages.ts';
import { dayOf, type PracticeLog } from '../../storage/progress/practice-log.ts';
import { finalStepOf, hasEnded, isRequired, preparationFor } from '../../catalog/course-route.ts';
import { stepsToPractise, troubleIn, type Trouble } from '../../catalog/missed-steps.ts';
import type { CourseEntry } from '../../catalog/site-index.ts';

/**
 * Days until the next review, indexed by the number of practice rounds passed without help. Later rounds use the last
 * interval.
 */
const INTERVALS = [1, 3, 7, 21, 60];

/**
 * The weight of each sign that a lesson was difficult. `again` means that the learner needed help in the last practice
 * round.
 */
const WEIGHTS = { again: 3, solution: 4, skipped: 3, hint: 2, question: 1 };
type Help = Trouble | 'again';

/** The saved data for a lesson that the learner has opened. */
export interface SavedWork {
	entry: CourseEntry;
	progress: Progress;
	log: PracticeLog;
	/** When the lesson's session was last saved, or undefined if there is no saved session. */
	savedAt: number | undefined;
}

export interface Review {
	/** The kind of exercise. `incident` is an untried incident, and `variant` is a new variant of a finished incident. */
	kind: 'steps' | 'challenge' | 'incident' | 'variant';
	/** The IDs of the exercise's steps. */
	steps: string[];
	entry: CourseEntry;
	/** The lesson that the exercise reviews. */
	topic: CourseEntry;
	why: Help | undefined;
}

function isUnfinished({ entry, progress, savedAt }: SavedWork): boolean {
	const { steps } = inLanguage(entry.languages);
	if (mainSteps(steps).every(({ id }) => progress.done.includes(id))) return false;
	const ids = steps.map(({ id }) => id);
	const at = ids.indexOf(progress.step);
	// Once the challenge is done, the lesson only counts as unfinished if the learner has returned to an earlier step.
	if (hasEnded(entry, progress) && !entry.isProject) return at < ids.indexOf(finalStepOf(entry, progress).id);
	return (
		progress.done.length > 0 || at > 0 || savedAt !== undefined || Object.values(progress.tries ?? {}).some(Boolean)
	);
}

/**
 * Returns the work that the learner has begun or finished, most recent first.
 * @param last ID of the most recently visited lesson
 */
export function recentWork(works: readonly SavedWork[], last: string | undefined): SavedWork[] {
	const timeOf = ({ entry, progress, savedAt = 0 }: SavedWork): number =>
		entry.id === last ? Infinity : Math.max(savedAt, ...Object.values(progress.reached ?? {}));
	return works
		.filter((work) => isUnfinished(work) || hasEnded(work.entry, work.progress))
		.sort((a, b) => timeOf(b) - timeOf(a));
}

/** Returns the IDs of the unfinished lessons, projects and incidents, most recent first. */
export const unfinishedWork = (works: readonly SavedWork[], last: string | undefined): string[] =>
	recentWork(works, last)
		.filter(isUnfinished)
		.map(({ entry }) => entry.id);

/**
 * Returns the kinds of help that the learner needed, highest weight first. If they have practised since, only the last
 * round counts.
 */
function helpIn({ entry, progress, log }: SavedWork): Help[] {
	if (log.at !== undefined) return log.rounds ? [] : ['again'];
	const trouble = troubleIn(progress, entry.expected, log.hinted);
	return (Object.keys(trouble) as Trouble[]).filter((kind) => trouble[kind].length > 0);
}

/** Returns the exercise that repeats a finished lesson or incident, if it has one. */
function repeatOf({ entry, progress, log }: SavedWork): Pick<Review, 'kind' | 'steps'> | undefined {
	const trouble = troubleIn(progress, entry.expected, log.hinted);
	const steps = stepsToPractise(inLanguage(entry.languages).steps, progress, trouble);
	if (entry.isProject || steps.length === 0) return undefined;
	const kind = entry.difficulty ? 'variant' : steps.length === 1 && steps[0]!.challenge ? 'challenge' : 'steps';
	return { kind, steps: steps.map(({ id }) => id) };
}

/**
 * Returns the day on which the lesson was finished. Progress saved by older versions has no date and is treated as very
 * old.
 */
function endedOn({ entry, progress, savedAt }: SavedWork): number {
	const { id } = finalStepOf(entry, progress);
	return dayOf((progress.done.includes(id) ? progress.reached?.[id] : savedAt) ?? 0);
}

function dueOn(work: SavedWork): number {
	const { at, rounds = 0 } = work.log;
	return (at === undefined ? endedOn(work) : dayOf(at)) + (INTERVALS[rounds] ?? INTERVALS.at(-1)!);
}

/**
 * Chooses the exercise to review now, among those that are due. Prefers topics that needed the most help, then required
 * topics, then an incident to a challenge that was solved unaided, then the most overdue.
 */
export function chooseReview(
	course: readonly CourseEntry[],
	works: readonly SavedWork[],
	now: number
): Review | undefined {
	const ended = works.filter((work) => hasEnded(work.entry, work.progress) && !isUnfinished(work));
	const repeats = ended.flatMap((work) => {
		const repeat = repeatOf(work);
		return repeat ? { ...repeat, entry: work.entry, work, due: dueOn(work) } : [];
	});
	const isTried = (entry: CourseEntry): boolean =>
		works.some((work) => work.entry.id === entry.id && (hasEnded(entry, work.progress) || isUnfinished(work)));
	const learnedOn = new Map(ended.map((work) => [work.entry.id, endedOn(work)]));
	const progressOf = (id: string): Progress | undefined => works.find(({ entry }) => entry.id === id)?.progress;
	const isPrepared = (entry: CourseEntry): boolean => !preparationFor(entry, course, progressOf)?.missing;
	const incidents = ended.flatMap((work) =>
		course
			.filter((entry) => work.entry.incidents?.includes(entry.id) && !isTried(entry) && isPrepared(entry))
			.map((entry) => {
				const days = [work.entry.id, ...(entry.taughtIn ?? [])].map((id) => learnedOn.get(id) ?? Infinity);
				// An incident is due one day after its lessons were finished or its topic was last practised.
				const due = Math.max(...days, dayOf(work.log.at ?? 0)) + 1;
				return { kind: 'incident' as const, steps: [finalStepOf(entry).id], entry, work, due };
			})
	);
	const needOf = (work: SavedWork): number => helpIn(work).reduce((sum, kind) => sum + WEIGHTS[kind], 0);
	const isOptional = ({ entry }: SavedWork): number => Number(!isRequired(entry));
	const isMastered = ({ kind, work }: { kind: string; work: SavedWork }): number =>
		Number(kind === 'challenge' && needOf(work) === 0);
	const [best] = [...repeats, ...incidents]
		.filter(({ due }) => due <= dayOf(now))
		.sort(
			(a, b) =>
				needOf(b.work) - needOf(a.work) ||
				isOptional(a.work) - isOptional(b.work) ||
				isMastered(a) - isMastered(b) ||
				a.due - b.due
		);
	if (!best) return undefined;
	const { kind, steps, entry, work } = best;
	return { kind, steps, entry, topic: work.entry, why: helpIn(work)[0] };
}
