// What the start page offers a returning learner: their unfinished work, and one thing to practise.
import type { Progress } from '../../../classroom/progress/progress.ts';
import { inLanguage } from '../../../core/locale/languages.ts';
import { dayOf, type PracticeLog } from '../../work/progress/practice-log.ts';
import type { CourseEntry } from '../catalog/site-index.ts';

/** Days until something is due, by the number of rounds that the learner has passed without help. The last one repeats. */
const INTERVALS = [1, 3, 7, 21, 60];

/** How much each sign of difficulty counts. `again` is help in the last round of practice. */
const WEIGHTS = { again: 3, solution: 4, skipped: 3, hint: 2, prediction: 1 };
type Help = keyof typeof WEIGHTS;

/** What this browser knows about a lesson that the learner has opened. */
export interface Work {
	entry: CourseEntry;
	progress: Progress;
	log: PracticeLog;
	/** When its machines were last stored; undefined if none are. */
	savedAt: number | undefined;
}

export interface Review {
	/** `incident` is one that the learner has never tried, and `variant` one that they know. */
	kind: 'challenge' | 'incident' | 'variant';
	entry: CourseEntry;
	/** The lesson that it's about. */
	topic: CourseEntry;
	why: Help | undefined;
}

const stepsOf = ({ languages }: CourseEntry): { id: string; challenge: boolean }[] => inLanguage(languages).steps;

/** The step that completes a lesson: its challenge, or else the last one. */
function finalStepOf(entry: CourseEntry): { id: string; challenge: boolean } {
	const steps = stepsOf(entry);
	return steps.findLast(({ challenge }) => challenge) ?? steps.at(-1)!;
}

/** Reading the debrief also ends an incident. */
function hasEnded({ entry, progress }: Work): boolean {
	const { id } = finalStepOf(entry);
	return progress.done.includes(id) || (entry.difficulty !== undefined && progress.assisted.includes(id));
}

function isUnfinished(work: Work): boolean {
	const { entry, progress, savedAt } = work;
	const ids = stepsOf(entry).map(({ id }) => id);
	if (ids.every((id) => progress.done.includes(id))) return false;
	const at = ids.indexOf(progress.step);
	// After the challenge, steps that were left out only matter if the learner has gone back to them.
	if (hasEnded(work) && !entry.isProject) return at < ids.indexOf(finalStepOf(entry).id);
	return (
		progress.done.length > 0 || at > 0 || savedAt !== undefined || Object.values(progress.tries ?? {}).some(Boolean)
	);
}

/** The IDs of the unfinished lessons, projects and incidents, the latest first. @param last the one that was open last */
export function unfinishedWork(works: readonly Work[], last: string | undefined): string[] {
	const timeOf = ({ entry, progress, savedAt = 0 }: Work): number =>
		entry.id === last ? Infinity : Math.max(savedAt, ...Object.values(progress.reached ?? {}));
	return works
		.filter(isUnfinished)
		.sort((a, b) => timeOf(b) - timeOf(a))
		.map(({ entry }) => entry.id);
}

/** The kinds of help that the learner has needed, the weightiest first. A round of practice replaces what came before. */
function helpIn({ entry, progress, log }: Work): Help[] {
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

/** Progress without a date comes from an earlier version, so it counts as old. */
function endedOn({ entry, progress, savedAt }: Work): number {
	const { id } = finalStepOf(entry);
	return dayOf((progress.done.includes(id) ? progress.reached?.[id] : savedAt) ?? 0);
}

function dueOn(work: Work): number {
	const { at, rounds = 0 } = work.log;
	return (at === undefined ? endedOn(work) : dayOf(at)) + (INTERVALS[rounds] ?? INTERVALS.at(-1)!);
}

/** The one thing to practise now: of those that are due, the one that needed the most help, and then the one that has waited longest. */
export function reviewOf(course: readonly CourseEntry[], works: readonly Work[], now: number): Review | undefined {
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
				// After a round on this topic, its incident waits until the next day.
				return { kind: 'incident' as const, entry, work, due: Math.max(...days, dayOf(work.log.at ?? 0)) + 1 };
			})
	);
	const needOf = (work: Work): number => helpIn(work).reduce((sum, kind) => sum + WEIGHTS[kind], 0);
	const isOptional = ({ entry }: Work): number => Number(entry.chapter?.stage?.optional ?? false);
	const [best] = [...repeats, ...incidents]
		.filter(({ due }) => due <= dayOf(now))
		.sort((a, b) => needOf(b.work) - needOf(a.work) || isOptional(a.work) - isOptional(b.work) || a.due - b.due);
	return best && { kind: best.kind, entry: best.entry, topic: best.work.entry, why: helpIn(best.work)[0] };
}
