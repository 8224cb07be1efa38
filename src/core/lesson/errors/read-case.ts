import { LANGUAGES, type Language } from '../../locale/languages.ts';
import type { LessonCommand } from '../lesson-types.ts';
import type { YamlNode } from '../yaml/yaml-node.ts';
import type { ErrorCase, ErrorCheck } from './entry.ts';

/** A case's `see` key, before the entry that it names has been looked up. */
export interface Link {
	from: ErrorCase;
	to: YamlNode;
}

/**
 * Reads one item of an entry's `cases`.
 * @param links receives the case's link, if it has one
 * @throws LessonError if the case is invalid
 */
export function readCase(
	node: YamlNode,
	language: Language,
	readCommand: (script: YamlNode, isExample: boolean) => LessonCommand,
	links: Link[]
): ErrorCase {
	node.map([...LANGUAGES, 'see', 'example', 'checks', 'copy', 'advice', 'warning', 'guide', 'lesson']);
	if (node.has('see') === node.has('advice')) node.fail('a case needs either `advice` or `see`.');
	if ((node.has('guide') || node.has('lesson')) && !(node.has('lesson') && node.has('warning')))
		node.fail('a repair that can cost data needs both `warning` and `lesson`.');
	const isExample = node.get('example', false).boolean();
	const textOf = (key: string): string => node.get(key).map(LANGUAGES).need(language).string();
	const readCheck = (check: YamlNode): ErrorCheck => ({
		text: check
			.map(['run', 'shows', ...LANGUAGES])
			.need(language)
			.string(),
		command: readCommand(check.need('run'), isExample),
		shows: check.need('shows').string()
	});
	const read: ErrorCase = {
		text: node.need(language).string(),
		checks: node.get('checks', []).list().map(readCheck),
		...(node.has('advice') && { advice: textOf('advice') }),
		...(node.has('warning') && { warning: textOf('warning') }),
		...(node.has('copy') && { copy: readCopy(node.get('copy')) }),
		...(node.has('lesson') && { lesson: node.get('lesson').string() }),
		...(node.has('guide') && { guide: readGuide(node.get('guide')) }),
		isExample
	};
	if (node.has('see')) links.push({ from: read, to: node.get('see') });
	return read;
}

function readGuide(node: YamlNode): string {
	const url = node.string();
	if (!url.startsWith('https://docs.docker.com/')) node.fail('`guide` must be a page of docs.docker.com.');
	return url;
}

function readCopy(node: YamlNode): NonNullable<ErrorCase['copy']> {
	const copy = node.string();
	return copy === 'running' || copy === 'idle' ? copy : node.fail('`copy` must be `running` or `idle`.');
}
