import type { LanguageTag } from '../../locale/languages.ts';
import { Mistakes } from '../parse/mistakes.ts';
import { splitLesson } from '../parse/parse.ts';
import type { Part } from '../parse/split-markdown.ts';
import { fence, quoted } from '../draft/skeleton.ts';
import { isTranslatable, kindOf, formatTexts } from './fence-texts.ts';
import { checksumOf, sectionsOf } from './sections.ts';

/** Fences whose position is marked in a translation, because the prose refers to them. */
const SHOWN = ['console', 'fault', 'file', 'text'];

/**
 * Generates the Markdown of a text-only translation.
 * @param original the source of a valid lesson in `language`
 * @param complete the version of the lesson to take the text from
 */
export function writeTranslation(original: string, language: LanguageTag, complete = original): string {
	const { front, parts } = splitLesson(complete, new Mistakes(''));
	const checksums = sectionsOf(splitLesson(original, new Mistakes('')).parts).map(checksumOf);
	const head = ['title', 'summary'].map((key) => `${key}: ${quoted(String(front[key]))}`);
	const body = sectionsOf(parts).flatMap(({ id, title, parts: own }, i) => [
		...(id ? [`## ${title} {#${id} from="${checksums[i]!}"}`] : []),
		...written(own)
	]);
	return `${[['---', `original: ${language}.md`, ...head, '---'].join('\n'), ...body].join('\n\n')}\n`;
}

function written(parts: readonly Part[]): string[] {
	let last = '';
	return parts.flatMap((part, i) => {
		const kind = kindOf(part);
		const divides = last === 'prose' && parts[i + 1]?.type === 'prose';
		if (!isTranslatable(part) && !divides && (!SHOWN.includes(kind) || kind === last)) return [];
		last = kind;
		if (!isTranslatable(part)) return `[${kind}]`;
		return kind === 'prose' ? formatTexts(part) : fence(kind, formatTexts(part).split('\n'));
	});
}
