// Extracts and replaces the translatable text in code fences.
import { dump } from 'js-yaml';
import { naturalOrder } from '../questions/choice-order.ts';
import { splitChoice } from '../questions/choice-text.ts';
import { normalizeFenceName } from '../parse/fence-names.ts';
import { figureKind, quotePlaceholders } from '../figure/read-figure.ts';
import { isFileFence } from '../files/file-fences.ts';
import { Mistakes } from '../parse/mistakes.ts';
import type { FencePart, Part } from '../parse/split-markdown.ts';
import { isMap, readYaml } from '../yaml/read-yaml.ts';
import { YamlBlock } from '../yaml/yaml-block.ts';
import { figureTexts, translateFigure } from './figure-texts.ts';

/** The translatable keys of each kind of YAML fence. */
const KEYS: Readonly<Record<string, readonly string[]>> = {
	check: ['goal', 'else'],
	always: ['say', 'broken'],
	predict: ['ask', 'choices'],
	pointing: ['ask', 'because'],
	'pointing with neither': ['ask', 'because', 'neither'],
	quiz: ['ask', 'choices'],
	figure: ['caption', 'rows'],
	experiment: ['caption'],
	keep: ['goal'],
	remark: ['say'],
	cause: ['spoilers']
};
const TRANSLATABLE = [
	'prose',
	'hint',
	'note',
	'turn',
	'remember',
	'caption',
	'diagnosis',
	'checklist',
	'download',
	'wrong',
	...Object.keys(KEYS)
];

/**
 * Returns a part's type or, for a fence, its name. Sample text is normalized to `text`, and file excerpts and diffs to
 * `file`.
 */
export function kindOf(part: Part): string {
	if (part.type !== 'fence') return part.type;
	if (isFileFence(part.info)) return 'file';
	const name = normalizeFenceName(part.info.split(/\s/)[0]!);
	return name === 'yaml' || name === 'json' ? 'text' : name;
}

export const isTranslatable = (part: Part): boolean => TRANSLATABLE.includes(kindOf(part));

const isMessage = (line: string): boolean => line.startsWith('# => ');
/** Returns false for references to shared advice, which is translated in advice.yaml, and for silent items. */
const isOwn = (item: unknown): boolean => !isMap(item) || !('advice' in item || item['silent']);
const sayOf = (item: unknown): unknown => (isMap(item) ? item['say'] : item);
const isTextList = (key: string): boolean => key === 'else' || key === 'choices';

/** Parses the YAML of a fence that is known to be valid. */
const yamlOf = ({ text }: Part): Record<string, unknown> =>
	readYaml(quotePlaceholders(text), new Mistakes('').fail) as Record<string, unknown>;

/** Like `kindOf`, but distinguishes the kinds of figures and predictions. */
function exactKindOf(part: Part): string {
	const kind = kindOf(part);
	if (kind === 'figure') return figureKind(part.text, part.line, new Mistakes(''));
	const { point, neither } = kind === 'predict' ? yamlOf(part) : {};
	return point === undefined ? kind : neither === undefined ? 'pointing' : 'pointing with neither';
}

/** Returns a part's translatable text, either as a string or as a subset of its YAML keys. */
export function textsOf(part: Part): string | Record<string, unknown> {
	const kind = exactKindOf(part);
	if (kind === 'simulation') return figureTexts(yamlOf(part));
	if (kind === 'wrong') return part.text.split('\n').filter(isMessage).join('\n');
	if (!KEYS[kind]) return part.text.trimEnd();
	const yaml = yamlOf(part);
	return Object.fromEntries(
		KEYS[kind].flatMap((key) => {
			if (!isTextList(key)) return [[key, yaml[key]]];
			const said = ((yaml[key] ?? []) as unknown[]).filter(isOwn).map(sayOf);
			return said.length > 0 ? [[key, said]] : [];
		})
	);
}

/** Formats a part's translatable text as it appears in a translation file. */
export function formatTexts(part: Part): string {
	const words = textsOf(part);
	if (typeof words === 'string') return words;
	const flowLevel = { cause: 1, simulation: 2 }[exactKindOf(part)] ?? 3;
	// The original may not need quotes, but the words that replace it can.
	return dump(words, { lineWidth: -1, quoteStyle: 'double', forceQuotes: true, flowLevel }).trimEnd();
}

/**
 * Merges a translated fence into the original fence, and returns the resulting source text.
 * @param there the original fence's file and line, for error messages
 * @throws LessonError if the translation doesn't match the original
 */
export function translateFence(original: FencePart, own: FencePart, there: string, mistakes: Mistakes): string {
	const kind = exactKindOf(original);
	if (kind === 'simulation') return JSON.stringify(translateFigure(yamlOf(original), own, there, mistakes));
	if (kind === 'wrong') {
		if (!own.text.trim().split('\n').every(isMessage))
			mistakes.fail(own.line + 1, `its commands come from ${there}. Only write \`# => \` and the message here.`);
		return [...original.content.filter((line) => !isMessage(line)), ...own.content].join('\n');
	}
	const keys = KEYS[kind];
	if (!keys) return own.text;
	const yaml = new YamlBlock(own.text, own.line, keys, mistakes);
	const merged = yamlOf(original);
	// Derive the order from the original choices, so that it's the same in all languages.
	if (keys.includes('choices') && Array.isArray(merged['choices'])) merged['order'] ??= naturalOrder(merged['choices']);
	for (const key of keys) {
		if (isTextList(key)) merged[key] = translateItems((merged[key] ?? []) as unknown[], yaml, key, there);
		else if (typeof merged[key] === 'string') merged[key] = yaml.need(key, `translate it from ${there}`);
		else merged[key] = yaml.list(key) ?? yaml.fail(key, `\`${key}\` must be a list, as in ${there}.`);
	}
	return JSON.stringify(merged);
}

function translateItems(items: readonly unknown[], yaml: YamlBlock, key: string, there: string): unknown[] {
	const said = yaml.list(key) ?? [];
	const wanted = items.filter(isOwn).length;
	if (said.length !== wanted)
		yaml.fail(
			key,
			`\`${key}\` must list ${wanted} ${wanted === 1 ? 'text' : 'texts'}, in the order of ${there}, but it has ${said.length}.` +
				(wanted < items.length ? ' Leave out the items with `advice` or `silent`.' : '')
		);
	let at = -1;
	return items.map((item) => {
		if (!isOwn(item)) return item;
		const say = said[++at];
		if (typeof say !== 'string')
			return yaml.failItem(key, at, 'write only the text here, without keys. Put it in quotes if it contains a colon.');
		if (key === 'choices' && splitChoice(say).right !== splitChoice(String(sayOf(item))).right)
			yaml.failItem(key, at, `\`[x]\` must mark the same choice as in ${there}.`);
		return isMap(item) ? { ...item, say } : say;
	});
}
