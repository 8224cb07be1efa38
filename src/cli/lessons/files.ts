// Checks the files that a lesson's steps show and change, for `swarmlab lesson test`.
import { findLineNumbers } from '../../core/lesson/files/find-lines.ts';
import { formatAction, type Attempt, type Lesson, type Step } from '../../core/lesson/lesson-types.ts';
import type { ActionResult } from '../../core/lesson/run/player.ts';
import { formatProblem } from './lint.ts';
import type { LessonPlay } from './play.ts';

/** Reports file changes that a step shows, but that no `solution` or `wrong` block applies. */
export function unusedChanges(lesson: Lesson): string[] {
	return lesson.steps.flatMap(({ blocks, solutions, wrongs }) => {
		const tried = [...solutions, ...wrongs.map(({ attempt }) => attempt)].flatMap(({ actions }) => actions);
		return blocks.flatMap((block) => {
			if (block.type !== 'change') return [];
			const made = JSON.stringify({ type: 'change', ...block.change });
			if (tried.some((action) => JSON.stringify(action) === made)) return [];
			const line = `# change ${block.change.machine}:${block.change.path}`;
			return [
				formatProblem(
					lesson,
					block.line,
					`no \`solution\` or \`wrong\` block makes this change. Add the line \`${line}\`.`
				)
			];
		});
	});
}

/** Reports each file change that failed during an attempt, and each `# until` that timed out. */
export function failedDirectives(lesson: Lesson, { line }: Attempt, played: readonly ActionResult[]): string[] {
	return played
		.filter(({ action, result }) => (action.type === 'change' || action.type === 'wait') && result.code !== 0)
		.map(({ action, result }) =>
			formatProblem(lesson, line, `${action.type === 'wait' ? `\`${formatAction(action)}\`: ` : ''}${result.stderr}.`)
		);
}

/**
 * Checks that the file excerpts in a step match their files, either before or after the solution. Call it before the
 * solution runs.
 * @returns a function to call afterwards, which returns the problems
 */
export function shownLines({ lesson, world }: LessonPlay, { blocks }: Step): () => string[] {
	const problems = (): Map<number, string> =>
		new Map(
			blocks.flatMap((block) => {
				if (block.type !== 'file') return [];
				const { machine, path, lines } = block.file;
				const text = world.readFile(machine, path);
				if (text === undefined)
					return [[block.line, `there's no file ${machine}:${path}. For a file that learners create, add \`new\`.`]];
				if (lines.join('') === '' || findLineNumbers(lines, text).length > 0) return [];
				return [[block.line, `these lines aren't in ${machine}:${path}, or they're there more than once.`]];
			})
		);
	const before = problems();
	return () =>
		[...problems()].flatMap(([line, problem]) => (before.has(line) ? [formatProblem(lesson, line, problem)] : []));
}
