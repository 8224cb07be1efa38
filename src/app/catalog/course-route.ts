// Chooses a learner's next lesson, and tells which incidents they're ready for.
import type { Progress } from '../../classroom/progress/progress.ts';
import { inLanguage } from '../../core/locale/languages.ts';
import type { CourseEntry } from './site-index.ts';

type ProgressOf = (lesson: string) => Progress | undefined;

/**
 * Returns the step that completes a lesson: its challenge, or its last step if it has no challenge. A side trip only counts
 * if the learner has done it.
 */
export function finalStepOf({ languages }: CourseEntry, progress?: Progress): { id: string; challenge: boolean } {
	const steps = inLanguage(languages).steps.filter(
		({ id, isSideTrip, challenge }) => !isSideTrip || (challenge && progress?.done.includes(id))
	);
	return steps.findLast(({ challenge }) => challenge) ?? steps.at(-1)!;
}

/** Returns true if the learner has completed the final step, or has read an incident's debrief. */
export function hasEnded(entry: CourseEntry, progress: Progress | undefined): boolean {
	if (!progress) return false;
	const { id } = finalStepOf(entry, progress);
	return progress.done.includes(id) || (entry.difficulty !== undefined && progress.assisted.includes(id));
}

const isInOptionalStage = ({ chapter }: CourseEntry): boolean => chapter?.stage?.optional ?? false;

/** Returns true if every learner should take the lesson. */
export const isRequired = (entry: CourseEntry): boolean => !entry.isElective && !isInOptionalStage(entry);

/** Returns the lessons of the core that the learner has finished: the current one, or else a former one. */
function finishedCore(
	course: readonly CourseEntry[],
	isFinished: (entry: CourseEntry) => boolean
): CourseEntry[] | undefined {
	// A class has no core. It may take only a part of a former one, and finishing that part means nothing.
	if (!course.some(({ isElective }) => isElective)) return undefined;
	const listsOf = ({ wasInCore = [] }: CourseEntry): number[] => (wasInCore === true ? [0] : wasInCore);
	const former = [...new Set(course.flatMap(listsOf))].map((list) =>
		course.filter((entry) => listsOf(entry).includes(list))
	);
	return [course.filter(isRequired), ...former].find((core) => core.length > 0 && core.every(isFinished));
}

export const hasFinishedCore = (course: readonly CourseEntry[], progressOf: ProgressOf): boolean =>
	finishedCore(course, (entry) => hasEnded(entry, progressOf(entry.id))) !== undefined;

/** Identifies the lessons that are taken as a whole: a chapter, or all chapters of an optional stage. */
const seriesOf = (entry: CourseEntry): string =>
	isInOptionalStage(entry) ? `stage ${entry.chapter!.stage!.id}` : (entry.chapter?.id ?? entry.id);

/**
 * Returns the lesson to take next. Lessons build on the earlier ones of their chapter, so the search starts at the
 * beginning of the learner's chapter. An article's reader first goes on to its end. Required lessons from earlier
 * chapters come next, and then the optional ones, beginning with the one that the course recommends after its core.
 * @param current the ID of the lesson or incident that has just ended, if any
 */
export function nextLesson(
	course: readonly CourseEntry[],
	progressOf: ProgressOf,
	current?: string
): CourseEntry | undefined {
	const isFinished = (entry: CourseEntry): boolean => entry.id === current || hasEnded(entry, progressOf(entry.id));
	const endOf = (entry: CourseEntry): number =>
		entry.id === current
			? Infinity
			: (progressOf(entry.id)?.reached?.[finalStepOf(entry, progressOf(entry.id)).id] ?? 0);
	const core = finishedCore(course, isFinished);
	const route = course
		.map((entry) => (core ? { ...entry, isElective: !core.includes(entry) } : entry))
		.filter(({ isElective, difficulty }) => !(isElective && difficulty));
	const finished = route.filter(isFinished).sort((a, b) => endOf(a) - endOf(b));
	// Learners jump to an incident from the end of a lesson, so they continue from that lesson.
	const latest = finished.findLast(({ difficulty }) => !difficulty) ?? finished.at(-1);
	if (!latest) return route.find(isRequired);

	const start = route.findIndex(
		({ id, chapter }) => id === latest.id || (chapter && chapter.id === latest.chapter?.id)
	);
	const [before, ahead] = [route.slice(0, start), route.slice(start)];
	const first = ahead[0]!;
	const hasComeByRoute = isRequired(first) && before.filter(isRequired).every(isFinished);
	const followsArticle = first.chapter?.source !== undefined && isFinished(first) && !hasComeByRoute;
	const followsSeries = followsArticle || !isRequired(latest);
	const recommended = route.findIndex(({ followsCore }) => followsCore);
	const afterCore = recommended < 0 ? [] : [...route.slice(recommended), ...route.slice(0, recommended)];
	const restOfArticle = route
		.slice(route.indexOf(latest))
		.filter(({ chapter }) => followsSeries && chapter?.source !== undefined && chapter.id === latest.chapter?.id);
	return [
		...restOfArticle,
		...ahead.filter((entry) => followsSeries && seriesOf(entry) === seriesOf(latest)),
		...[...ahead, ...before].filter(isRequired),
		...ahead.filter((entry) => latest.isElective && !isInOptionalStage(entry)),
		...afterCore.filter((entry) => entry.followsCore ?? !isInOptionalStage(entry))
	].find((entry) => !isFinished(entry));
}

export interface Preparation {
	/** The lesson that the incident stands after. */
	after: CourseEntry;
	/** The last of the lessons that the learner still needs. Undefined if they're ready. */
	missing: CourseEntry | undefined;
	/** Set if the learner has finished that lesson, and only needs this step of its side trips. */
	sideTrip?: string | undefined;
}

/**
 * Learners are ready for an incident after a lesson that lists it, and the lessons that teach its causes.
 * @param current the ID of the lesson that has just ended, if any
 * @returns undefined if no lesson lists the incident
 */
export function preparationFor(
	incident: CourseEntry,
	course: readonly CourseEntry[],
	progressOf: ProgressOf,
	current?: string
): Preparation | undefined {
	const isFinished = (entry: CourseEntry): boolean => entry.id === current || hasEnded(entry, progressOf(entry.id));
	const leading = course.filter(({ incidents }) => incidents?.includes(incident.id));
	const after = leading.find(isFinished) ?? leading[0];
	const needed = course.filter((entry) => entry === after || incident.taughtIn?.includes(entry.id));
	const passedOverIn = ({ id, languages }: CourseEntry): string | undefined =>
		inLanguage(languages).steps.find(
			(step) =>
				step.isSideTrip && incident.taughtAt?.includes(`${id}/${step.id}`) && !progressOf(id)?.done.includes(step.id)
		)?.id;
	const unfinished = needed.findLast((entry) => !isFinished(entry));
	const missing = unfinished ?? needed.findLast(passedOverIn);
	return after && { after, missing, sideTrip: missing && !unfinished ? passedOverIn(missing) : undefined };
}

/** Returns the incident to offer at the end of a lesson: a new one that the learner is ready for, or else a solved one. */
export function incidentAfter(
	lesson: string,
	course: readonly CourseEntry[],
	progressOf: ProgressOf
): { entry: CourseEntry; isSolved: boolean } | undefined {
	const offers = (course.find(({ id }) => id === lesson)?.incidents ?? [])
		.flatMap((id) => course.filter((entry) => entry.id === id))
		.map((entry) => ({ entry, isSolved: (progressOf(entry.id)?.done.length ?? 0) > 0 }));
	return (
		offers.find(({ entry, isSolved }) => !isSolved && !preparationFor(entry, course, progressOf, lesson)?.missing) ??
		offers.find(({ isSolved }) => isSolved)
	);
}
