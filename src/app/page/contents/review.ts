// Finds a returning learner's unfinished work, and chooses an exercise for spaced repetition.
import type { Progress } from '../../../classroom/progress/progress.ts';
import { inLanguage } from '../../../core/locale/languages.ts';
import { dayOf, type PracticeLog } from '../../storage/progress/practice-log.ts';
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
const WEIGHTS = { again: 3, solution: 4, skipped: 3, hint: 2, prediction: 1 };
type Help = keyof typeof WEIGHTS;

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
	kind: 'challenge' | 'incident' | 'variant';
	entry: CourseEntry;
	/** The lesson that the exercise reviews. */
	topic: CourseEntry;
	why: Help | undefined;
}

const stepsOf = ({ languages }: CourseEntry): { id: string; challenge: boolean }[] => inLanguage(languages).steps;

/** Returns the step that completes a lesson: its challenge, or its last step if it has no challenge. */
function finalStepOf(entry: CourseEntry): { id: string; challenge: boolean } {
	const steps = stepsOf(entry);
	return steps.findLast(({ challenge }) => challenge) ?? steps.at(-1)!;
}

/** Returns true if the learner has completed the final step, or has read an incident's debrief. */
function hasEnded({ entry, progress }: SavedWork): boolean {
	const { id } = finalStepOf(entry);
	return progress.done.includes(id) || (entry.difficulty !== undefined && progress.assisted.includes(id));
}

function isUnfinished(work: SavedWork): boolean {
	const { entry, progress, savedAt } = work;
	const ids = stepsOf(entry).map(({ id }) => id);
	if (ids.every((id) => progress.done.includes(id))) return false;
	const at = ids.indexOf(progress.step);
	// Once the challenge is done, the lesson only counts as unfinished if the learner has returned to an earlier step.
	if (hasEnded(work) && !entry.isProject) return at < ids.indexOf(finalStepOf(entry).id);
	return (
		progress.done.length > 0 || at > 0 || savedAt !== undefined || Object.values(progress.tries ?? {}).some(Boolean)
	);
}

/**
 * Returns the IDs of the unfinished lessons, projects and incidents, most recent first.
 * @param last ID of the most recently visited lesson
 */
export function unfinishedWork(works: readonly SavedWork[], last: string | undefined): string[] {
	const timeOf = ({ entry, progress, savedAt = 0 }: SavedWork): number =>
		entry.id === last ? Infinity : Math.max(savedAt, ...Object.values(progress.reached ?? {}));
	return works
		.filter(isUnfinished)
		.sort((a, b) => timeOf(b) - timeOf(a))
		.map(({ entry }) => entry.id);
}

/**
 * Returns the kinds of help that the learner needed, highest weight first. If they have practised since, only the last
 * round counts.
 */
function helpIn({ entry, progress, log }: SavedWork): Help[] {
	if (log.at !== undefined) return log.rounds ? [] : ['again'];
	const hasMissed = Object.entries(entry.expected ?? {}).some(([key, right]) => {
		const choice = progress.first?.[key] ?? progress.answers[key]?.choice ?? -1;
		return choice >= 0 && choice !== right;
	});
	const signs = {
		solution: progress.assisted.length,
		skipped: progress.skipped?.length,
		hint: log.hinted?.length,
		prediction: hasMissed
	};
	return (Object.keys(signs) as (keyof typeof signs)[]).filter((kind) => signs[kind]);
}

/**
 * Returns the day on which the lesson was finished. Progress saved by older versions has no date and is treated as very
 * old.
 */
function endedOn({ entry, progress, savedAt }: SavedWork): number {
	const { id } = finalStepOf(entry);
	return dayOf((progress.done.includes(id) ? progress.reached?.[id] : savedAt) ?? 0);
}

function dueOn(work: SavedWork): number {
	const { at, rounds = 0 } = work.log;
	return (at === undefined ? endedOn(work) : dayOf(at)) + (INTERVALS[rounds] ?? INTERVALS.at(-1)!);
}

/**
 * Chooses the exercise to review now, among those that are due. Prefers topics that needed the most help, then required
 * topics, then the most overdue.
 */
export function chooseReview(
	course: readonly CourseEntry[],
	works: readonly SavedWork[],
	now: number
): Review | undefined {
	const ended = works.filter((work) => hasEnded(work) && !isUnfinished(work));
	const repeats = ended
		.filter(({ entry }) => !entry.isProject && finalStepOf(entry).challenge)
		.map((work) => ({
			kind: work.entry.difficulty ? ('variant' as const) : ('challenge' as const),
			entry: work.entry,
			work,
			due: dueOn(work)
		}));
	const isTried = (entry: CourseEntry): boolean =>
		works.some((work) => work.entry.id === entry.id && (hasEnded(work) || isUnfinished(work)));
	const learnedOn = new Map(ended.map((work) => [work.entry.id, endedOn(work)]));
	const incidents = ended.flatMap((work) =>
		course
			.filter((entry) => work.entry.incidents?.includes(entry.id) && !isTried(entry))
			.map((entry) => {
				const days = [work.entry.id, ...(entry.taughtIn ?? [])].map((id) => learnedOn.get(id) ?? Infinity);
				// An incident is due one day after its lessons were finished or its topic was last practised.
				return { kind: 'incident' as const, entry, work, due: Math.max(...days, dayOf(work.log.at ?? 0)) + 1 };
			})
	);
	const needOf = (work: SavedWork): number => helpIn(work).reduce((sum, kind) => sum + WEIGHTS[kind], 0);
	const isOptional = ({ entry }: SavedWork): number => Number(entry.chapter?.stage?.optional ?? false);
	const [best] = [...repeats, ...incidents]
		.filter(({ due }) => due <= dayOf(now))
		.sort((a, b) => needOf(b.work) - needOf(a.work) || isOptional(a.work) - isOptional(b.work) || a.due - b.due);
	return best && { kind: best.kind, entry: best.entry, topic: best.work.entry, why: helpIn(best.work)[0] };
}
