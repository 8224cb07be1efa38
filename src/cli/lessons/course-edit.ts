// Adds a lesson to course.yaml. It edits the text directly, to preserve the author's comments, quoting and layout.
import { isDeepStrictEqual } from 'node:util';
import { isMap, isScalar, isSeq, parseDocument, stringify, type Node, type YAMLMap } from 'yaml';
import { decodeVerbatim, decodeTextFile } from '../../common/decode-text.ts';
import { Mistakes } from '../../core/lesson/parse/mistakes.ts';
import { readYaml } from '../../core/lesson/yaml/read-yaml.ts';
import { inEncodingOf } from '../same-encoding.ts';

interface Edit {
	from: number;
	to?: number;
	text: string;
}

/**
 * Appends a lesson to a chapter, preserving the file's encoding and line endings.
 * @param chapter the chapter's index
 * @returns the new contents, or undefined if the edit would have side effects, for example through a YAML alias
 */
export function withLesson(course: Uint8Array, chapter: number, id: string): Uint8Array | undefined {
	const text = decodeVerbatim(course);
	// The YAML parser doesn't treat a lone CR as a line break, so replace it with LF. Offsets stay the same.
	const source = text.replace(/\r(?!\n)/g, '\n');
	const node = parseDocument(source).getIn(['chapters', chapter], true);
	const edit = isMap(node) ? editOf(node as YAMLMap<Node, Node | null>, source, id) : undefined;
	if (!edit) return undefined;
	const inserted = edit.text.replace('\n', /(?<!\r)\r+\n|[\r\n]/.exec(text)?.[0] ?? '\n');
	const changed = inEncodingOf(course, text.slice(0, edit.from) + inserted + text.slice(edit.to ?? edit.from));
	const expected = dataOf(course)!;
	(expected.chapters[chapter]!.lessons ??= []).push(id);
	return isDeepStrictEqual(dataOf(changed), expected) ? changed : undefined;
}

function editOf(chapter: YAMLMap<Node, Node | null>, source: string, id: string): Edit | undefined {
	const pairOf = (name: string): (typeof chapter.items)[number] | undefined =>
		chapter.items.find(({ key }) => isScalar(key) && key.value === name);
	const below = (node: Node, alignedWith: Node, line: string): Edit => {
		const [start, end] = [alignedWith.range![0], node.range![1]];
		const indent = ' '.repeat(start - source.lastIndexOf('\n', start) - 1);
		return { from: end + source.slice(end).search(/[\r\n]|$/), text: `\n${indent}${line}` };
	};
	const isJson = /^\s*\{\s*"/.test(source);
	const written = (word: string): string => (isJson ? JSON.stringify(word) : stringify(word).trim());
	const item = written(id);
	const list = pairOf('lessons')?.value;
	if (isSeq<Node>(list)) {
		const last = list.items.at(-1);
		if (!last) return { from: list.range![0] + 1, text: item };
		return list.flow ? { from: last.range![1], text: `, ${item}` } : below(last, list, `- ${item}`);
	}
	if (isScalar(list) && list.value === null) {
		const [from, to] = list.range!;
		return from < to
			? { from, to, text: `[${item}]` }
			: { from: source.lastIndexOf(':', from) + 1, text: ` [${item}]` };
	}
	const name = pairOf('id');
	if (list || !name?.value) return undefined;
	const entry = `${written('lessons')}: [${item}]`;
	return chapter.flow ? { from: name.value.range![1], text: `, ${entry}` } : below(name.value, name.key, entry);
}

/** Parses course.yaml, expanding aliases into copies. Returns undefined if the YAML is invalid. */
function dataOf(course: Uint8Array): { chapters: { lessons?: string[] | null }[] } | undefined {
	const mistakes = new Mistakes('', []);
	return mistakes.recover(
		() => JSON.parse(JSON.stringify(readYaml(decodeTextFile(course), mistakes.fail))) as ReturnType<typeof dataOf>
	);
}
