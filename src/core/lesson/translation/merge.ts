// Merges a text-only translation with the commands and goals of its original lesson.
import { FENCES } from '../parse/fences.ts';
import { LessonError } from '../lesson-error.ts';
import type { TranslationMismatch } from '../lesson-types.ts';
import { Mistakes } from '../parse/mistakes.ts';
import type { Part } from '../parse/split-markdown.ts';
import { isTranslatable, kindOf, translateFence } from './fence-texts.ts';
import { checksumOf, sectionsOf, type Section } from './sections.ts';

/** A line such as `[console]` in a translation, which marks the position of a fence from the original. */
interface Placeholder {
	type: 'placeholder';
	kind: string;
	line: number;
}

const mistakes: Mistakes = new Mistakes('');

/**
 * Merges a translation into its original. A step that doesn't match keeps the original text, so that editing the
 * original never breaks a translation.
 * @param name the original's file name
 * @returns the merged parts, with the translation's line numbers, and any mismatches
 */
export function merge(
	original: Part[],
	translation: Part[],
	name: string
): { parts: Part[]; misfits: TranslationMismatch[] } {
	const misfits: TranslationMismatch[] = [];
	const sections = sectionsOf(original);
	const translated = new Map<string, Section>();
	const ids = new Set(sections.map(({ id }) => id));
	const allowed = [...ids].slice(1).map((id) => `{#${id}}`);
	const stray = `this heading needs the ID of a step in ${name} that no other heading has. Allowed: ${allowed.join(', ')}.`;
	for (const own of sectionsOf(translation)) {
		if (ids.has(own.id) && !translated.has(own.id)) translated.set(own.id, own);
		else misfits.push({ line: own.line, problem: stray });
	}
	let line = 1;
	const parts = sections.flatMap((section): Part[] => {
		const { id, attributes } = section;
		const own = translated.get(id);
		const there = `${name}:${section.line}`;
		const what = id ? `step \`${id}\`` : 'the text above the first step';
		line = own?.line ?? line;
		const heading = (title: string): Part[] =>
			id ? [{ type: 'heading', text: `${title} {${attributes}}`, line }] : [];
		try {
			if (!own) return mistakes.fail(line, `it's missing. Translate ${there} below a heading with \`{#${id}}\`.`);
			const rest = own.attributes.replace(/#[a-z0-9-]+|from="[^"]*"/g, '').trim();
			if (rest) mistakes.fail(line, `a translation's heading can't have \`${rest}\`. Allowed: #id, from="…".`);
			const merged = mergeSection(section, own, name);
			const from = /from="([^"]*)"/.exec(own.attributes)?.[1];
			if (from !== undefined && from !== checksumOf(section)) {
				const problem = `${what}: the words in ${there} have changed. Check that the translation says the same in the same order, then write from="${checksumOf(section)}".`;
				misfits.push({ line, problem, isWarning: true });
			}
			return [...heading(own.title), ...merged];
		} catch (error) {
			if (!(error instanceof LessonError)) throw error;
			misfits.push({ line: error.line, problem: `${what} doesn't fit ${name}: ${error.problem}` });
			return [...heading(section.title), ...section.parts.map((part) => ({ ...part, line }))];
		}
	});
	return { parts, misfits };
}

/**
 * Merges one translated step into the original step.
 * @throws LessonError if their structure differs
 */
function mergeSection(original: Section, translated: Section, name: string): Part[] {
	const given = translated.parts.flatMap(withPlaceholders);
	let next = 0;
	const merged = original.parts.map((part): Part => {
		const own = given[next];
		const kind = kindOf(part);
		const there = `${name}:${part.line}`;
		if (!own || kind !== (own.type === 'placeholder' ? own.kind : kindOf(own))) {
			if (!isTranslatable(part)) return { ...part, line: translated.line };
			const problem = `${described(part)} comes next (${there}), but ${own ? `this is ${described(own)}` : 'the translation ends before it'}.`;
			const isJoined = kind === 'prose' && given[next - 1]?.type === 'prose';
			const advice = isJoined ? ' Where a fence divides the text, write its name on a line, such as `[console]`.' : '';
			return mistakes.fail((own ?? given.at(-1) ?? translated).line, problem + advice);
		}
		next++;
		if (own.type === 'placeholder') return { ...part, line: own.line };
		if (own.type !== 'fence' || part.type !== 'fence') return own;
		if (!isTranslatable(part) && kind !== 'text')
			mistakes.fail(own.line, `this fence comes from ${there}. Write the line \`[${kind}]\` in its place.`);
		const text = translateFence(part, own, there, mistakes);
		return { ...part, text, content: text.split('\n'), line: own.line };
	});
	const extra = given[next];
	if (extra)
		mistakes.fail(
			extra.line,
			`this is ${described(extra)}, which ${name}:${original.line} doesn't have here. Remove it.`
		);
	return merged;
}

function described(part: Part | Placeholder): string {
	if (part.type === 'placeholder') return `\`[${part.kind}]\``;
	return part.type === 'fence' ? `the fence \`${kindOf(part)}\`` : 'text';
}

function withPlaceholders(part: Part): (Part | Placeholder)[] {
	if (part.type !== 'prose') return [part];
	const parts: (Part | Placeholder)[] = [];
	for (const [i, text] of part.text.split('\n').entries()) {
		const kind = /^\[([a-z]+)\]$/.exec(text.trimEnd())?.[1] ?? '';
		const last = parts.at(-1);
		if (kind === 'file' || Object.hasOwn(FENCES, kind)) parts.push({ type: 'placeholder', kind, line: part.line + i });
		else if (last?.type === 'prose') last.text += `\n${text}`;
		else if (text.trim()) parts.push({ type: 'prose', text, line: part.line + i });
	}
	return parts;
}
