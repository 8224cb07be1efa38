import { assignedSeed, keyOf, plainName, type Assignment } from './assignment.ts';
import type { Doubt, Replayed } from './attempt.ts';

/** What a lesson or an incident is worth. Its steps share that equally. */
export const LESSON_POINTS = 10;

/** From the gravest to the best. */
export const VERDICTS = ['copied', 'damaged', 'forged', 'unverified', 'mismatch', 'partly', 'verified'] as const;
export type Verdict = (typeof VERDICTS)[number];

/** What somebody has handed in: what the file says, and what its replays have shown. */
export interface Submission {
	name: string;
	/** Who has uploaded it, if a learning platform says so. */
	sender?: string | undefined;
	/** In milliseconds since 1970, by the learner's clock. */
	savedAt: number;
	state: 'intact' | 'edited' | 'no checksum' | 'damaged';
	/** The one that it says it's for; undefined for codes, and for files without recordings. */
	assignment?: Assignment | undefined;
	/** The ticks, by lesson. `from`: whose progress has been loaded into it. */
	lessons: Readonly<Record<string, { done: readonly string[]; assisted: readonly string[]; from?: readonly string[] }>>;
	/** By lesson. */
	replayed: Readonly<Record<string, Replayed>>;
}

export interface GradedLesson {
	id: string;
	steps: readonly { id: string }[];
}

export type Finding =
	/** `owner`: whose seed it is, if that's somebody in the class. */
	| (Doubt & { lesson: string; owner?: string })
	| { kind: 'cut' | 'edited' | 'plain' | 'late' }
	| { kind: 'assignment'; title: string }
	/** It was uploaded by somebody else than the one whose name is in it. */
	| { kind: 'sender'; sender: string; name: string }
	/** `twin`: the same keys at the same moments as in somebody else's. `lent`: the same, but theirs is known to be the copy. */
	| { kind: 'twin' | 'lent'; lesson: string; name: string }
	/** So many steps have a tick, but no recording. */
	| { kind: 'unrecorded'; lesson: string; steps: number }
	/** '' among the names: from an edited file. */
	| { kind: 'loaded'; names: string[] };

const VERDICT_OF: Readonly<Record<Finding['kind'], Verdict>> = {
	sender: 'copied',
	seed: 'copied',
	twin: 'copied',
	cut: 'damaged',
	unreadable: 'damaged',
	edited: 'forged',
	inputs: 'forged',
	plain: 'unverified',
	assignment: 'unverified',
	machines: 'mismatch',
	missed: 'mismatch',
	edition: 'partly',
	simulation: 'partly',
	slow: 'partly',
	failed: 'partly',
	unrecorded: 'partly',
	loaded: 'verified',
	lent: 'verified',
	late: 'verified'
};

export interface LessonMark {
	/** IDs of the steps that a replay has confirmed, and of those among them whose solution was seen. */
	done: string[];
	assisted: string[];
	points: number;
}

export interface Mark {
	verdict: Verdict;
	/** The gravest first. */
	findings: Finding[];
	/** In the order of the graded lessons. */
	lessons: LessonMark[];
	points: number;
	outOf: number;
}

const rank = (verdict: Verdict): number => VERDICTS.indexOf(verdict);
const verdictOf = (findings: readonly Finding[]): Verdict =>
	VERDICTS[Math.min(rank('verified'), ...findings.map(({ kind }) => rank(VERDICT_OF[kind])))]!;

/** Whether the steps that a replay has confirmed give points. */
const isCounted = (verdict: Verdict): boolean => rank(verdict) > rank('unverified');

/** Whether nothing in the file can be believed. */
export const isRejected = (verdict: Verdict): boolean => rank(verdict) < rank('unverified');

/** Whether its recordings are for this assignment, so that they have to be replayed. */
export const isFor = (assignment: Assignment, { assignment: own }: Pick<Submission, 'assignment'>): boolean =>
	own !== undefined && keyOf(own) === keyOf(assignment);

/** The marks of a whole class, in the same order. Some copies only show next to their originals. */
export function marksOf(
	assignment: Assignment,
	lessons: readonly GradedLesson[],
	submissions: readonly Submission[]
): Mark[] {
	const owners = new Map(
		submissions.flatMap(({ name }) => lessons.map(({ id }) => [assignedSeed(assignment, name, id), name] as const))
	);
	const alone = submissions.map((submission) => findingsOf(assignment, lessons, submission, owners));
	const isCopy = alone.map((findings) => !isCounted(verdictOf(findings)));
	const twins = twinsIn(submissions);
	return submissions.map((submission, i) => {
		// There's no need to say it twice.
		const alike = [...(verdictOf(alone[i]!) === 'copied' ? [] : twins[i]!)].map(([other, lesson]): Finding => {
			const { sender, name } = submissions[other]!;
			return { kind: isCopy[other] && !isCopy[i] ? 'lent' : 'twin', lesson, name: sender ?? name };
		});
		const findings = [...alone[i]!, ...alike].sort((a, b) => rank(VERDICT_OF[a.kind]) - rank(VERDICT_OF[b.kind]));
		const isEmpty = Object.values(submission.replayed).every(({ done }) => done.length === 0);
		const verdict = isEmpty && verdictOf(findings) === 'partly' ? 'unverified' : verdictOf(findings);
		const marks = lessons.map((lesson) => lessonMark(lesson, submission, isCounted(verdict)));
		const points = rounded(marks.reduce((sum, mark) => sum + mark.points, 0));
		return { verdict, findings, lessons: marks, points, outOf: lessons.length * LESSON_POINTS };
	});
}

function findingsOf(
	assignment: Assignment,
	lessons: readonly GradedLesson[],
	submission: Submission,
	owners: ReadonlyMap<number, string>
): Finding[] {
	const { name, sender, state, savedAt, assignment: own } = submission;
	if (state === 'damaged') return [{ kind: 'cut' }];
	const findings: Finding[] = [];
	const names = loadedFrom(submission);
	if (names.length > 0) findings.push({ kind: 'loaded', names });
	if (state === 'edited') findings.push({ kind: 'edited' });
	if (!own) return [...findings, { kind: 'plain' }];
	if (!isFor(assignment, submission))
		return [...findings, { kind: 'assignment', title: [own.class, own.title].filter(Boolean).join(': ') }];
	if (sender !== undefined && !isSamePerson(sender, name)) findings.push({ kind: 'sender', sender, name });
	if (savedAt > assignment.due) findings.push({ kind: 'late' });
	for (const { id: lesson, steps } of lessons) {
		const { done = [], doubts = [] } = submission.replayed[lesson] ?? {};
		for (const doubt of new Map(doubts.map((one) => [one.kind, one])).values()) {
			const owner = doubt.kind === 'seed' ? owners.get(doubt.seed) : undefined;
			findings.push({ ...doubt, lesson, ...(owner && { owner }) });
		}
		const ticks = submission.lessons[lesson]?.done ?? [];
		const unrecorded = steps.filter(({ id }) => ticks.includes(id) && !done.includes(id)).length;
		if (unrecorded > 0 && doubts.length === 0) findings.push({ kind: 'unrecorded', lesson, steps: unrecorded });
	}
	return findings;
}

/** The other people whose progress has been loaded into somebody's. */
export function loadedFrom({ name, lessons }: Pick<Submission, 'name' | 'lessons'>): string[] {
	const names = new Set(Object.values(lessons).flatMap(({ from = [] }) => from));
	return [...names].filter((other) => other === '' || plainName(other) !== plainName(name));
}

/** Platforms write names in another order, without accents, or with more or fewer given names. */
export function isSamePerson(one: string, other: string): boolean {
	const wordsOf = (name: string): string[] =>
		plainName(name)
			.normalize('NFD')
			.replace(/\p{M}/gu, '')
			.match(/\p{Script=Han}|[^\p{Script=Han}\P{L}]+|\d+/gu) ?? [];
	const [fewer = [], more = []] = [wordsOf(one), wordsOf(other)].sort((a, b) => a.length - b.length);
	return plainName(one) === plainName(other) || (fewer.length > 0 && fewer.every((word) => more.includes(word)));
}

/** For each submission: the indexes of those with the same rhythm, each with a lesson that has it. */
function twinsIn(submissions: readonly Submission[]): Map<number, string>[] {
	const twins = submissions.map(() => new Map<number, string>());
	const typists = new Map<string, number[]>();
	submissions.forEach(({ replayed }, i) => {
		for (const [lesson, { rhythm }] of Object.entries(replayed)) {
			for (const sample of rhythm) {
				const others = typists.get(`${lesson} ${sample}`) ?? [];
				for (const other of others) {
					twins[i]!.set(other, lesson);
					twins[other]!.set(i, lesson);
				}
				typists.set(`${lesson} ${sample}`, [...others, i]);
			}
		}
	});
	return twins;
}

function lessonMark({ id, steps }: GradedLesson, { lessons, replayed }: Submission, counts: boolean): LessonMark {
	const all = replayed[id]?.steps ?? steps.map((step) => step.id);
	const done = all.filter((step) => replayed[id]?.done.includes(step));
	const assisted = done.filter((step) => [lessons[id], replayed[id]].some((one) => one?.assisted.includes(step)));
	const share = counts && all.length > 0 ? (done.length - assisted.length) / all.length : 0;
	return { done, assisted, points: rounded(share * LESSON_POINTS) };
}

const rounded = (points: number): number => Math.round(points * 100) / 100;
