import { LessonError } from '../lesson-error.ts';
import { linesCutShort } from '../yaml/missing-quotes.ts';
import { YamlNode } from '../yaml/yaml-node.ts';

interface FrontMatter {
	front: Record<string, unknown>;
	/** Returns the line of a setting, or of a key nested in it. Returns 1 if the setting is missing. */
	lineOf: (key: string, nestedKey?: string) => number;
	/** The lines of the settings whose text a `#` has cut short. */
	cutLines: number[];
	body: string;
	bodyLine: number;
}

/**
 * Splits a lesson into its front matter and body.
 * @throws LessonError if the front matter is missing or invalid
 */
export function splitFrontMatter(text: string, file: string): FrontMatter {
	const match = /^\s*---[ \t]*\n([\s\S]*?)\n---[ \t]*(?:\n|$)/.exec(text);
	if (!match)
		throw new LessonError(
			file,
			1,
			'a lesson must start with its settings (`format`, `title`, …) between two lines of `---`.'
		);
	const firstLine = text.slice(0, text.indexOf('---')).split('\n').length + 1;
	const root = YamlNode.parse(match[1]!, file, firstLine, "the settings at the top aren't valid YAML");
	return {
		front: (root.value ?? {}) as Record<string, unknown>,
		lineOf: (key, nestedKey = '') => (root.has(key) ? root.get(key).get(nestedKey).line : 1),
		cutLines: linesCutShort(match[1]!, firstLine),
		body: text.slice(match[0].length),
		bodyLine: match[0].split('\n').length
	};
}
