import { LessonError } from '../lesson-error.ts';
import { readYaml } from '../yaml/read-yaml.ts';

/**
 * Splits a lesson into its front matter and body.
 * @throws LessonError if the front matter is missing or invalid
 */
export function splitFrontMatter(
	text: string,
	file: string
): { front: Record<string, unknown>; body: string; bodyLine: number } {
	const match = /^\s*---[ \t]*\n([\s\S]*?)\n---[ \t]*(?:\n|$)/.exec(text);
	if (!match)
		throw new LessonError(
			file,
			1,
			'a lesson must start with its settings (`format`, `title`, …) between two lines of `---`.'
		);
	const fail = (line: number, problem: string): never => {
		throw new LessonError(file, text.slice(0, text.indexOf('---')).split('\n').length + line, problem);
	};
	const front = readYaml(match[1]!, fail, "the settings at the top aren't valid YAML");
	return {
		front: (front ?? {}) as Record<string, unknown>,
		body: text.slice(match[0].length),
		bodyLine: match[0].split('\n').length
	};
}

/** Returns the 1-based number of the first line that contains the key, or 1 if there is none. */
export function lineOfKey(text: string, key: string): number {
	const hasKey = (line: string): boolean =>
		line
			.split(':')
			.slice(0, -1)
			.some((part) => {
				const before = part.trimEnd().replace(/["']$/, '');
				return before.endsWith(key) && /^$|[{,\s"']/.test(before.charAt(before.length - key.length - 1));
			});
	return text.split('\n').findIndex(hasKey) + 1 || 1;
}
