import { assignmentKey, normalizeName, type Assignment } from './assignment.ts';
import { compareClass } from './copies.ts';
import type { GradingFinding, Submission } from './submission.ts';

/** Points for a complete lesson or incident, divided equally among its steps. */
export const LESSON_POINTS = 10;

/** All verdicts, from worst to best. */
export const VERDICTS = [
	'copied',
	'damaged',
	'forged',
	'unverified',
	'absent',
	'ungraded',
	'mismatch',
	'partly',
	'verified'
] as const;
export type Verdict = (typeof VERDICTS)[number];

export interface GradedLesson {
	id: string;
	steps: readonly { id: string }[];
}

const VERDICT_OF: Readonly<Record<GradingFinding['kind'], Verdict>> = {
	sender: 'copied',
	owner: 'copied',
	twin: 'copied',
	cut: 'damaged',
	missing: 'damaged',
	unreadable: 'damaged',
	edited: 'forged',
	inputs: 'forged',
	seed: 'unverified',
	plain: 'unverified',
	assignment: 'unverified',
	absent: 'absent',
	pending: 'ungraded',
	lost: 'ungraded',
	long: 'ungraded',
	busy: 'ungraded',
	slow: 'ungraded',
	stopped: 'ungraded',
	offline: 'ungraded',
	failed: 'ungraded',
	machines: 'mismatch',
	missed: 'mismatch',
	edition: 'partly',
	simulation: 'partly',
	unrecorded: 'partly',
	otherName: 'verified',
	namesake: 'verified',
	typedName: 'verified',
	numberOnly: 'verified',
	otherNumber: 'verified',
	listedTwice: 'verified',
	overlap: 'verified',
	loaded: 'verified',
	lent: 'verified',
	otherFile: 'verified',
	fewerSteps: 'verified',
	fewerPoints: 'verified',
	unconfirmedFile: 'verified',
	late: 'verified'
};

export interface LessonMark {
	/** IDs of the steps that a replay confirmed. `assisted` is the subset whose solution the learner viewed. */
	done: string[];
	assisted: string[];
	/** How many steps the learner's edition of the lesson has. */
	steps: number;
	/** True if the replay didn't finish, so `done` may be incomplete. */
	isCutShort: boolean;
	/** The points earned, or undefined if the lesson isn't graded yet. */
	points: number | undefined;
}

export interface Mark {
	verdict: Verdict;
	/** The findings, most serious first. */
	findings: GradingFinding[];
	/** One mark per graded lesson, in the same order. */
	lessons: LessonMark[];
	/** The total points, or undefined if any lesson isn't graded yet. */
	points: number | undefined;
	outOf: number;
}

const rank = (verdict: Verdict): number => VERDICTS.indexOf(verdict);
const verdictOf = (findings: readonly GradingFinding[]): Verdict =>
	VERDICTS[Math.min(rank('verified'), ...findings.map(({ kind }) => rank(VERDICT_OF[kind])))]!;

/** Returns true if confirmed steps earn points under this verdict. */
const earnsPoints = (verdict: Verdict): boolean => rank(verdict) > rank('absent');

/** Returns true if one of the findings, such as a copy, takes all points away. */
export const isVoided = ({ verdict, findings }: Mark): boolean =>
	!earnsPoints(verdict) && !earnsPoints(verdictOf(findings));

/** Returns true if the finding means that a replay didn't finish. */
export const isUnfinishedReplay = ({ kind }: Pick<GradingFinding, 'kind'>): boolean => VERDICT_OF[kind] === 'ungraded';

/** Returns true if the verdict means that the whole file is untrustworthy. */
export const isRejected = (verdict: Verdict): boolean => rank(verdict) < rank('unverified');

/** Returns true if the submission was made for this assignment. */
export const isForAssignment = (assignment: Assignment, { assignment: own }: Pick<Submission, 'assignment'>): boolean =>
	own !== undefined && assignmentKey(own) === assignmentKey(assignment);

/**
 * Returns one mark per submission. The class is graded together, because some copies can only be detected by comparing
 * submissions.
 */
export function marksOf(
	assignment: Assignment,
	lessons: readonly GradedLesson[],
	submissions: readonly Submission[]
): Mark[] {
	const compared = compareClass(
		assignment,
		lessons.map(({ id }) => id),
		submissions
	);
	return submissions.map((submission, i) => {
		const hasOwner = (lesson: string): boolean =>
			compared[i]!.some((one) => one.kind === 'owner' && one.lesson === lesson);
		const alone = findingsOf(assignment, lessons, submission).filter(
			(one) => one.kind !== 'seed' || !hasOwner(one.lesson)
		);
		const findings = [...alone, ...compared[i]!].sort((a, b) => rank(VERDICT_OF[a.kind]) - rank(VERDICT_OF[b.kind]));
		const isEmpty = Object.values(submission.replayed).every(({ done }) => done.length === 0);
		const verdict = isEmpty && verdictOf(findings) === 'partly' ? 'unverified' : verdictOf(findings);
		return withVerdict({ findings, lessons: lessons.map((lesson) => confirmedIn(lesson, submission)) }, verdict);
	});
}

type Confirmed = Omit<LessonMark, 'points'>;

/**
 * Calculates the mark for the confirmed steps under the given verdict. Also used when the teacher overrides a verdict.
 */
export function withVerdict(
	{ findings, lessons }: { findings: GradingFinding[]; lessons: Confirmed[] },
	verdict: Verdict
): Mark {
	const marks = lessons.map((lesson): LessonMark => {
		const { done, assisted, steps, isCutShort } = lesson;
		if (!earnsPoints(verdict) || steps === 0) return { ...lesson, points: 0 };
		return { ...lesson, points: isCutShort ? undefined : pointsFor(done.length - assisted.length, steps) };
	});
	const graded = marks.flatMap(({ points }) => (points === undefined ? [] : { points }));
	const points = graded.length === marks.length ? totalOf(graded) : undefined;
	return { verdict, findings, lessons: marks, points, outOf: lessons.length * LESSON_POINTS };
}

function findingsOf(
	assignment: Assignment,
	lessons: readonly GradedLesson[],
	submission: Submission
): GradingFinding[] {
	const { state, savedAt, assignment: own } = submission;
	if (submission.isAbsent) return [{ kind: 'absent' }];
	if (state === 'missing') return [{ kind: 'missing' }];
	if (state === 'damaged') return [{ kind: 'cut' }];
	const findings: GradingFinding[] = [];
	const names = loadedFrom(submission);
	if (names.length > 0) findings.push({ kind: 'loaded', names });
	if (state === 'edited') findings.push({ kind: 'edited' });
	if (!own) return [...findings, { kind: 'plain' }];
	if (!isForAssignment(assignment, submission))
		return [...findings, { kind: 'assignment', title: [own.class, own.title].filter(Boolean).join(': ') }];
	if (savedAt > assignment.due) findings.push({ kind: 'late', ...(submission.seat && { receivedAt: savedAt }) });
	for (const { id: lesson, steps } of lessons) {
		const { done = [], doubts = [], steps: ids = steps.map(({ id }) => id) } = submission.replayed[lesson] ?? {};
		for (const doubt of new Map(doubts.map((one) => [one.kind, one])).values()) findings.push({ ...doubt, lesson });
		const ticks = submission.lessons[lesson]?.done ?? [];
		const unrecorded = ids.filter((id) => ticks.includes(id) && !done.includes(id)).length;
		if (unrecorded > 0 && doubts.length === 0) findings.push({ kind: 'unrecorded', lesson, steps: unrecorded });
	}
	return findings;
}

/** Returns the names of other learners whose progress was imported into this submission. */
export function loadedFrom({ name, lessons }: Pick<Submission, 'name' | 'lessons'>): string[] {
	const names = new Set(Object.values(lessons).flatMap(({ from = [] }) => from));
	return [...names].filter((other) => other === '' || normalizeName(other) !== normalizeName(name));
}

type Work = Pick<Submission, 'lessons' | 'replayed'>;

/** What a file's work in one lesson is worth by itself. */
export interface LessonWorth {
	verdict: Verdict;
	/** Undefined if the replay was cut short. */
	points: number | undefined;
	/** The number of steps that earn those points. */
	earning: number;
	/** The number of confirmed steps, including those whose solution was viewed. It's 0 if the verdict rules out points. */
	confirmed: number;
}

export function lessonWorth(lesson: GradedLesson, work: Work): LessonWorth {
	const findings = (work.replayed[lesson.id]?.doubts ?? []).map((doubt) => ({ ...doubt, lesson: lesson.id }));
	const { verdict, points, lessons } = withVerdict(
		{ findings, lessons: [confirmedIn(lesson, work)] },
		verdictOf(findings)
	);
	const { done, assisted } = lessons[0]!;
	const earning = points ? done.length - assisted.length : 0;
	return { verdict, points, earning, confirmed: earnsPoints(verdict) ? done.length : 0 };
}

function confirmedIn({ id, steps }: GradedLesson, { lessons, replayed }: Work): Confirmed {
	const all = replayed[id]?.steps ?? steps.map((step) => step.id);
	const done = all.filter((step) => replayed[id]?.done.includes(step));
	const assisted = done.filter((step) => [lessons[id], replayed[id]].some((one) => one?.assisted.includes(step)));
	return { done, assisted, steps: all.length, isCutShort: replayed[id]?.doubts.some(isUnfinishedReplay) ?? false };
}

const rounded = (points: number): number => Math.round(points * 100) / 100;

/** Returns the points for completing a number of a lesson's steps. */
export const pointsFor = (steps: number, of: number): number => rounded((steps / of) * LESSON_POINTS);

export const totalOf = (lessons: readonly { points: number }[]): number =>
	rounded(lessons.reduce((sum, { points }) => sum + points, 0));
