import { sha256Hex } from '../../formats/sha256.ts';
import { splitHeading, type Part } from '../parse/split-markdown.ts';
import { isTranslatable, textsOf } from './fence-texts.ts';

/** The source of one step. The first section is the lesson's introduction, and has no heading. */
export interface Section extends ReturnType<typeof splitHeading> {
	line: number;
	parts: Part[];
}

export function sectionsOf(parts: readonly Part[]): [Section, ...Section[]] {
	const sections: [Section, ...Section[]] = [{ ...splitHeading(''), line: parts[0]?.line ?? 1, parts: [] }];
	for (const part of parts) {
		if (part.type === 'heading') sections.push({ ...splitHeading(part.text), line: part.line, parts: [] });
		else sections.at(-1)!.parts.push(part);
	}
	return sections;
}

/**
 * Hashes a step's translatable text, ignoring line wrapping. Translations store the hash to detect when the original
 * changes.
 */
export function checksumOf({ title, parts }: Section): string {
	const words = parts.filter(isTranslatable).map(textsOf);
	const unwrapped = words.map((one) => (typeof one === 'string' ? one.replace(/\s+/g, ' ') : one));
	return sha256Hex(JSON.stringify([title, unwrapped])).slice(0, 4);
}
