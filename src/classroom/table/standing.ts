import type { Mark } from '../../core/grading/marks.ts';
import { currentStepId, type StepIds } from '../../core/lesson/step-ids.ts';
import type { ClassTexts } from '../../languages/en/class.ts';
import { withCurrentStepIds, type Progress } from '../progress/progress.ts';
import type { Report } from '../uploads/report.ts';
import type { Loss } from './losses.ts';
import type { Row } from './rows.ts';

export type StepState = 'done' | 'assisted' | 'skipped' | 'todo';

/** A lesson as the table shows it. */
export interface ClassLesson {
	id: string;
	title: string;
	steps: readonly (StepIds & { title: string })[];
}

interface StepPosition {
	/** Index into the class's lessons. */
	lesson: number;
	step: number;
}

/** A summary of one learner's progress, for the class table. */
export interface Standing {
	report: Report;
	/** The step states for each of the class's lessons, or undefined for a lesson that hasn't been started. */
	lessons: (readonly StepState[] | undefined)[];
	/** The learner's current step, or undefined if all lessons are finished. */
	at: StepPosition | undefined;
	/** True if the learner has completed or skipped the current step, but hasn't moved on. */
	isThrough: boolean;
	hasStarted: boolean;
	done: number;
	/** The number of steps whose solution was revealed, including unfinished steps. */
	assisted: number;
	skipped: number;
	/** Commands run in the current step. */
	tries: number;
	/** The time of the latest completed step in Unix milliseconds, or 0 if unknown. */
	lastAt: number;
}

/** A learner's progress summary, with the mark from replaying their recordings. */
export interface Marked extends Standing {
	row: Row;
	mark: Mark;
	/** The mark without the teacher's correction. */
	calculated: Mark;
	losses: Loss[];
	/** For each lesson, the file that claims more of it than the one that counts. */
	better: (Report | undefined)[];
}

export const sourceOf = ({ source, seat }: Report, t: ClassTexts): string =>
	source || (seat ? t.live.source : t.pasted);

export function standingOf(report: Report, lessons: readonly ClassLesson[]): Standing {
	const progress = lessons.map(({ id, steps }) => report.lessons[id] && withCurrentStepIds(report.lessons[id], steps));
	const count = (listOf: (own: Progress) => readonly string[] | undefined): number =>
		lessons.reduce((sum, { steps }, i) => {
			const list = (progress[i] && listOf(progress[i])) ?? [];
			return sum + steps.filter(({ id }) => list.includes(id)).length;
		}, 0);
	const next = guessPosition(lessons, progress);
	const seen = reportedPosition(report, lessons, progress);
	const at = next && (seen ?? next);
	const here = at && progress[at.lesson];
	const step = at && lessons[at.lesson]!.steps[at.step]!.id;
	return {
		report,
		lessons: lessons.map(({ steps }, i) => progress[i] && steps.map(({ id }) => stateOf(id, progress[i]!))),
		at,
		isThrough: step !== undefined && [...(here?.done ?? []), ...(here?.skipped ?? [])].includes(step),
		hasStarted: seen !== undefined || progress.some(Boolean),
		done: count(({ done }) => done),
		assisted: count(({ assisted }) => assisted),
		skipped: count(({ skipped }) => skipped),
		tries: (step && here?.tries?.[step]) || 0,
		lastAt: Math.max(0, ...progress.map(lastReached))
	};
}

/** Returns a step's state. A step counts as assisted once its solution was revealed, even if it wasn't completed. */
function stateOf(step: string, { done, assisted, skipped = [] }: Progress): StepState {
	if (assisted.includes(step)) return 'assisted';
	if (done.includes(step)) return 'done';
	return skipped.includes(step) ? 'skipped' : 'todo';
}

/** Returns the latest completion time. Out-of-range timestamps are ignored, because learners' data is untrusted. */
const lastReached = (progress: Progress | undefined): number =>
	Object.values(progress?.reached ?? {}).reduce(
		(last, time) => (time > last && time < Date.UTC(9999) ? time : last),
		0
	);

/** Returns the step that the learner had open, or undefined if it's unknown or not in `lessons`. */
function reportedPosition(
	{ at }: Report,
	lessons: readonly ClassLesson[],
	progress: readonly (Progress | undefined)[]
): StepPosition | undefined {
	const lesson = lessons.findIndex(({ id }) => id === at?.lesson);
	const { steps = [] } = lessons[lesson] ?? {};
	const open = at?.step ?? progress[lesson]?.step;
	const step = steps.findIndex(({ id }) => open === undefined || id === currentStepId(steps, open));
	return step < 0 ? undefined : { lesson, step };
}

/** Guesses the learner's position: the next unfinished step in the most recently used lesson. */
function guessPosition(
	lessons: readonly ClassLesson[],
	progress: readonly (Progress | undefined)[]
): StepPosition | undefined {
	const isOpen = (lesson: number, step: number): boolean => {
		const own = progress[lesson];
		const id = lessons[lesson]!.steps[step]!.id;
		return !own?.done.includes(id) && !own?.skipped?.includes(id);
	};
	const nextIn = (lesson: number): number => {
		const { steps } = lessons[lesson]!;
		const left = Math.max(
			0,
			steps.findIndex(({ id }) => id === progress[lesson]?.step)
		);
		const order = [...steps.keys()].slice(left).concat([...steps.keys()].slice(0, left));
		return order.find((step) => isOpen(lesson, step)) ?? -1;
	};
	const usedAt = (lesson: number): number => lastReached(progress[lesson]);
	const open = [...lessons.keys()].filter((lesson) => progress[lesson] && nextIn(lesson) >= 0);
	const last = open.toSorted((a, b) => usedAt(b) - usedAt(a) || b - a)[0];
	if (last !== undefined) return { lesson: last, step: nextIn(last) };
	const next = [...lessons.keys()].find((lesson) => !progress[lesson] && lessons[lesson]!.steps.length > 0);
	return next === undefined ? undefined : { lesson: next, step: 0 };
}

/** The step on which the most learners are currently working. */
export interface Bottleneck extends StepPosition {
	learners: number;
	/** The average number of commands that these learners have run in the step. */
	tries: number;
}

/** Finds the unfinished step with the most learners. Returns undefined if no step has at least two. */
export function findBottleneck(standings: readonly Standing[]): Bottleneck | undefined {
	const places = new Map<string, Standing[]>();
	for (const standing of standings) {
		// Skip learners who have finished their step, or haven't started the lesson.
		if (!standing.at || standing.isThrough || !standing.lessons[standing.at.lesson]) continue;
		const key = `${standing.at.lesson}/${standing.at.step}`;
		places.set(key, [...(places.get(key) ?? []), standing]);
	}
	const triesOf = (there: readonly Standing[]): number =>
		there.reduce((sum, { tries }) => sum + tries, 0) / there.length;
	const [most] = [...places.values()].sort((a, b) => b.length - a.length || triesOf(b) - triesOf(a));
	if (!most || most.length < 2) return undefined;
	return { ...most[0]!.at!, learners: most.length, tries: Math.round(triesOf(most)) };
}
