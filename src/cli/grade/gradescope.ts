// Gradescope's formats: https://gradescope-autograders.readthedocs.io/en/latest/specs/
import { basename } from 'node:path';
import { gradescopeAccount } from '../../classroom/uploads/accounts.ts';
import { findingText } from '../../classroom/table/finding-text.ts';
import type { RefusedFile, Report } from '../../classroom/uploads/report.ts';
import type { ClassLesson, Marked } from '../../classroom/table/standing.ts';
import { isRejected, LESSON_POINTS, totalOf, type Mark, type Verdict } from '../../core/grading/marks.ts';
import type { GradingFinding } from '../../core/grading/submission.ts';
import { markTexts as t } from '../../languages/en/class/marks.ts';
import { InputError } from '../../site/input-error.ts';
import { readInput } from '../read-input.ts';
import { uploadsIn, type LessonResult } from './earlier-results.ts';
import { refusalText } from './marks-text.ts';

const OTHER_VERSION = 'The autograder needs the same version of Swarmlab and of the lessons as the site that you used.';

interface Metadata {
	/** Adds the uploader's account to a report. */
	withUploader: (report: Report) => Report;
	/** The lessons' results from each of the learner's earlier uploads. */
	earlier: LessonResult[][];
}

/**
 * Reads Gradescope's submission_metadata.json.
 * Source: https://gradescope-autograders.readthedocs.io/en/latest/submission_metadata/
 * @throws InputError
 */
export function readMetadata(path: string): Metadata {
	const text = readInput(path);
	try {
		const { users, previous_submissions: previous } = JSON.parse(text) as Record<string, unknown>;
		const first = gradescopeAccount(users);
		if (first)
			return {
				// Use the first member's ID for all files, because a group makes a single submission.
				withUploader: (report) => ({ ...report, account: { ...gradescopeAccount(users, report.name)!, id: first.id } }),
				earlier: uploadsIn(previous)
			};
	} catch {
		// Fall through to the error below.
	}
	throw new InputError(`${path} isn't Gradescope's submission_metadata.json: it has no users with names`);
}

/**
 * Returns results.json for invalid options or an unusable upload. Gradescope needs this file to show the learner any
 * message.
 */
export const gradescopeFailure = (reason: string): string =>
	withoutScore('error', [
		"Swarmlab couldn't grade this submission, so this isn't your mark. Show this message to your teacher.",
		reason
	]);

/** Returns results.json for grading that didn't finish. */
export const gradescopeUngraded = (reasons: readonly string[]): string =>
	withoutScore('ungraded', [`${t.verdicts.ungraded}. Show this message to your teacher.`, ...reasons]);

/** Omits `score` and `tests`, because Gradescope would treat any score as the final mark. */
const withoutScore = (verdict: string, lines: readonly string[]): string =>
	`${JSON.stringify({ output: lines.join('\n'), output_format: 'text', extra_data: { verdict } }, null, '\t')}\n`;

/**
 * Returns results.json, with one test per lesson.
 * @param marked undefined if no file could be read, in which case the output explains why
 * @param earlier the results of earlier uploads, by lesson ID. Gradescope takes the last upload's score, so that has to
 * include them.
 */
export function gradescopeResults(
	marked: Marked | undefined,
	lessons: readonly ClassLesson[],
	refused: readonly RefusedFile[],
	earlier: ReadonlyMap<string, readonly LessonResult[]>
): string {
	const mark = marked?.mark;
	const findings = mark?.findings.map((finding) => findingText(finding, lessons, t)) ?? [];
	const doubts = doubtsAboutSetup(marked, lessons, refused);
	const isUnfinished = mark && (mark.points === undefined || hasUnconfirmedFile(mark, 'ungraded'));
	if (doubts.length > 0 || isUnfinished) return gradescopeUngraded([...findings, ...doubts]);
	const output = mark
		? [t.verdicts[mark.verdict], ...findings]
		: ['No progress file could be read.', ...refused.map(refusalText)];
	const tests = lessons.map(({ id, title, steps }, i) => {
		const { done = [], assisted = [], steps: of = steps.length, points = 0 } = mark?.lessons[i] ?? {};
		const own = { score: points, output: t.steps(done.length, of, assisted.length) };
		const best = (earlier.get(id) ?? []).reduce((most, one) => (one.score > most.score ? one : most), own);
		if (best !== own) output.push(t.findings.earlierUpload(title));
		return {
			name: title,
			number: String(i + 1),
			score: best.score,
			max_score: LESSON_POINTS,
			output: best.output,
			extra_data: { lesson: id }
		};
	});
	const results = {
		score: totalOf(tests.map(({ score }) => ({ points: score }))),
		output: output.join('\n'),
		// Use plain text, because the output contains untrusted names from the learner's file.
		output_format: 'text',
		extra_data: { verdict: mark?.verdict ?? 'damaged' },
		tests
	};
	return `${JSON.stringify(results, null, '\t')}\n`;
}

const hasUnconfirmedFile = ({ findings }: Mark, verdict: Verdict): boolean =>
	findings.some((one) => one.kind === 'unconfirmedFile' && one.verdict === verdict);

/** Returns the signs that the autograder doesn't fit the site or the link that the learner has used. */
function doubtsAboutSetup(
	marked: Marked | undefined,
	lessons: readonly ClassLesson[],
	refused: readonly RefusedFile[]
): string[] {
	const newer = refused.filter(({ why }) => why === 'newer');
	if (newer.length > 0) return [...newer.map(refusalText), OTHER_VERSION];
	if (!marked) {
		const isOwnFolder = refused.some(({ source }) => basename(source) === 'run_autograder');
		return refused.length === 0 || isOwnFolder ? ["The autograder didn't find your upload."] : [];
	}
	const { mark, report } = marked;
	if (isRejected(mark.verdict)) return [];
	const has = (kind: GradingFinding['kind']): boolean => mark.findings.some((finding) => finding.kind === kind);
	// Two assignments without a title only differ in their lessons.
	const hasOtherLessons = report.assignment?.lessons.every((id) => !lessons.some((lesson) => lesson.id === id));
	if (has('assignment') || hasOtherLessons)
		return ["Either you've uploaded the file for another assignment, or the autograder has the wrong link."];
	return has('edition') || has('simulation') || hasUnconfirmedFile(mark, 'partly') ? [OTHER_VERSION] : [];
}
