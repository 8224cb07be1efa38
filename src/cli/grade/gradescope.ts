// Gradescope's formats: https://gradescope-autograders.readthedocs.io/en/latest/specs/
import { gradescopeAccount } from '../../classroom/uploads/accounts.ts';
import { findingText } from '../../classroom/table/finding-text.ts';
import type { RefusedFile, Report } from '../../classroom/uploads/report.ts';
import type { ClassLesson } from '../../classroom/table/standing.ts';
import { LESSON_POINTS, type Mark } from '../../core/grading/marks.ts';
import { markTexts as t } from '../../languages/en/class/marks.ts';
import { InputError } from '../../site/input-error.ts';
import { readInput } from '../read-input.ts';
import { refusalText } from './marks-text.ts';

/**
 * Reads Gradescope's submission_metadata.json.
 * @returns a function that adds the uploader's account to a report
 * @throws InputError
 */
export function readUploader(path: string): (report: Report) => Report {
	const text = readInput(path);
	try {
		const { users } = JSON.parse(text) as { users: unknown };
		const first = gradescopeAccount(users);
		// Use the first member's ID for all files, because a group makes a single submission.
		if (first) return (report) => ({ ...report, account: { ...gradescopeAccount(users, report.name)!, id: first.id } });
	} catch {
		// Fall through to the error below.
	}
	throw new InputError(`${path} isn't Gradescope's submission_metadata.json: it has no users with names`);
}

/**
 * Returns results.json for invalid options or an unusable upload. Gradescope needs this file to show the learner any
 * message.
 */
export function gradescopeFailure(reason: string): string {
	const output = `Swarmlab couldn't grade this submission, so this isn't your mark. Show this message to your teacher.\n${reason}`;
	return `${JSON.stringify({ score: 0, output, output_format: 'text', extra_data: { verdict: 'error' }, tests: [] }, null, '\t')}\n`;
}

/**
 * Returns results.json for grading that didn't finish. It omits `score` and `tests`, because Gradescope would treat any
 * score as the final mark.
 */
export function gradescopeUngraded(reasons: readonly string[]): string {
	const output = [`${t.verdicts.ungraded}. Show this message to your teacher.`, ...reasons].join('\n');
	return `${JSON.stringify({ output, output_format: 'text', extra_data: { verdict: 'ungraded' } }, null, '\t')}\n`;
}

/**
 * Returns results.json, with one test per lesson.
 * @param mark undefined if no file could be read, in which case the output explains why
 */
export function gradescopeResults(
	mark: Mark | undefined,
	lessons: readonly ClassLesson[],
	refused: readonly RefusedFile[]
): string {
	const findings = mark?.findings.map((finding) => findingText(finding, lessons, t)) ?? [];
	if (mark && mark.points === undefined) return gradescopeUngraded(findings);
	const output = mark
		? [t.verdicts[mark.verdict], ...findings]
		: ['No progress file could be read.', ...refused.map(refusalText)];
	const tests = lessons.map(({ title, steps }, i) => {
		const { done = [], assisted = [], steps: of = steps.length, points = 0 } = mark?.lessons[i] ?? {};
		return {
			name: title,
			number: String(i + 1),
			score: points,
			max_score: LESSON_POINTS,
			output: t.steps(done.length, of, assisted.length)
		};
	});
	const results = {
		score: mark?.points ?? 0,
		output: output.join('\n'),
		// Use plain text, because the output contains untrusted names from the learner's file.
		output_format: 'text',
		extra_data: { verdict: mark?.verdict ?? 'damaged' },
		tests
	};
	return `${JSON.stringify(results, null, '\t')}\n`;
}
