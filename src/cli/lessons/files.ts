// What `swarmlab lesson test` checks about the files that steps show and change.
import { findLineNumbers } from '../../core/lesson/files/find-lines.ts';
import { formatAction, type Attempt, type Lesson, type Step } from '../../core/lesson/lesson-types.ts';
import type { ActionResult } from '../../core/lesson/run/player.ts';
import { told } from './lint.ts';
import type { LessonPlay } from './play.ts';

/** Changes that are shown, but that no test would make. */
export function unusedChanges(lesson: Lesson): string[] {
	return lesson.steps.flatMap(({ blocks, solutions, wrongs }) => {
		const tried = [...solutions, ...wrongs.map(({ attempt }) => attempt)].flatMap(({ actions }) => actions);
		return blocks.flatMap((block) => {
			if (block.type !== 'change') return [];
			const made = JSON.stringify({ type: 'change', ...block.change });
			if (tried.some((action) => JSON.stringify(action) === made)) return [];
			const line = `# change ${block.change.machine}:${block.change.path}`;
			return [
				told(lesson, block.line, `no \`solution\` or \`wrong\` block makes this change. Add the line \`${line}\`.`)
			];
		});
	});
}

/** Reports each change of an attempt that couldn't be made, and each `# until` that stayed false. */
export function failedDirectives(lesson: Lesson, { line }: Attempt, played: readonly ActionResult[]): string[] {
	return played
		.filter(({ action, result }) => (action.type === 'change' || action.type === 'wait') && result.code !== 0)
		.map(({ action, result }) =>
			told(lesson, line, `${action.type === 'wait' ? `\`${formatAction(action)}\`: ` : ''}${result.stderr}.`)
		);
}

/**
 * The lines that a step shows have to be in their file when the step begins, or after its solution.
 * @returns tells the problems, after the solution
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
	return () => [...problems()].flatMap(([line, problem]) => (before.has(line) ? [told(lesson, line, problem)] : []));
}
