// Changes one value in a YAML text. `yaml` says where everything is. Printing its document would reformat other lines, so
// only the new text is put in.
import { isAlias, isMap, isScalar, isSeq, parseDocument, stringify, visit } from 'yaml';
import type { Document, ParsedNode, YAMLMap, YAMLSeq } from 'yaml';

export type Value = string | number | boolean | null | Value[] | { [key: string]: Value };

/** Docker reads YAML 1.1, which has `<<`. */
const OPTIONS = { version: '1.1', merge: true, logLevel: 'silent' } as const;
/** Docker's loader has already refused files whose aliases explode. */
const ANY_ALIASES = { maxAliasCount: -1 };

const isObject = (value: Value | undefined): value is Record<string, Value> =>
	typeof value === 'object' && value !== null && !Array.isArray(value);

export const valueAt = (value: Value | undefined, path: readonly string[]): Value | undefined =>
	path.reduce((within, key) => (isObject(within) && Object.hasOwn(within, key) ? within[key] : undefined), value);

/** undefined if `yaml` can't read it. */
export function contentOf(text: string): Value | undefined {
	const document = parseDocument(text, OPTIONS);
	try {
		return document.errors.length > 0 ? undefined : (document.toJS(ANY_ALIASES) as Value);
	} catch {
		// An alias leads nowhere, or `<<` names something that isn't a mapping.
		return undefined;
	}
}

const withValue = (within: Value | undefined, [key, ...rest]: readonly string[], value: Value): Value =>
	key === undefined
		? value
		: { ...(isObject(within) && within), [key]: withValue(valueAt(within, [key]), rest, value) };

/** The order of keys doesn't count. */
const canonical = (value: Value | undefined): string =>
	JSON.stringify(value, (_, one: Value) =>
		isObject(one) ? Object.fromEntries(Object.entries(one).sort(([a], [b]) => (a < b ? -1 : 1))) : one
	);

/** @returns undefined if that can't be done without changing any other value */
export function setValue(text: string, path: readonly string[], value: Value): string | undefined {
	const before = contentOf(text);
	if (before === undefined) return undefined;
	const wanted = withValue(before, path, value);
	let edited: string | undefined = text;
	// An anchor or an alias on the way takes a step of its own.
	for (let step = 0; step <= 2 * path.length && edited !== undefined; step++) {
		const content = contentOf(edited);
		if (content === undefined) break;
		if (canonical(content) === canonical(wanted)) return edited;
		edited = new Editor(edited).stepTowards(wanted, path);
	}
	return undefined;
}

const inFlow = (value: Value): string =>
	stringify([value], {
		...OPTIONS,
		collectionStyle: 'flow',
		flowCollectionPadding: false,
		lineWidth: 0,
		aliasDuplicateObjects: false
	})
		.trim()
		.slice(1, -1);

class Editor {
	private readonly document: Document.Parsed;
	private readonly newline: string;
	/** Spaces per level. */
	private indent = 2;

	constructor(private readonly text: string) {
		this.document = parseDocument(text, OPTIONS);
		this.newline = /\r?\n/.exec(text)?.[0] ?? '\n';
	}

	stepTowards(content: Value, path: readonly string[]): string | undefined {
		let map = this.document.contents;
		for (const [depth, key] of path.entries()) {
			if (!isMap(map)) return undefined;
			const wanted = valueAt(content, path.slice(0, depth + 1))!;
			const node: ParsedNode | null | undefined = map.items.find(
				(pair) => isScalar(pair.key) && pair.key.source === key
			)?.value;
			// `<<` only merges one level, so whatever the key has inherited is written out with it.
			if (!node) return this.append(map, { [key]: wanted });
			if (depth === path.length - 1 || isScalar(node)) return this.replace(node, wanted);
			if (isMap(node) && !node.flow) this.indent = this.columnOf(node) - this.columnOf(map);
			if (isAlias(node) || this.isShared(node)) return this.unshare(node, map);
			map = node;
		}
		return undefined;
	}

	private replace(node: ParsedNode, value: Value): string {
		if (isSeq(node) && Array.isArray(value) && value.length > node.items.length)
			return this.append(node, value.slice(node.items.length));
		if (isSeq(node) && Array.isArray(value) && node.items.length === 1) return this.replace(node.items[0]!, value[0]!);
		const [from, to] = node.range;
		if (from === to) return this.splice(this.blankBefore(from), this.blankBefore(from), ` ${inFlow(value)}`);
		const isSingleQuoted = this.text[from] === "'" && typeof value === 'string';
		return this.splice(from, to, isSingleQuoted ? `'${value.replaceAll("'", "''")}'` : inFlow(value));
	}

	/** @param more a mapping or a list, like the collection */
	private append(collection: YAMLMap.Parsed | YAMLSeq.Parsed, more: Value): string {
		const last = this.lastIn(collection);
		if (collection.flow) {
			const at = last ? this.endOf(last) : collection.range[0] + 1;
			return this.splice(at, at, `${last ? ', ' : ''}${inFlow(more).slice(1, -1)}`);
		}
		const lines = stringify(more, { ...OPTIONS, indent: this.indent, lineWidth: 0, aliasDuplicateObjects: false })
			.trimEnd()
			.split('\n');
		const at = this.lineEnd(this.endOf(collection));
		return this.splice(at, at, lines.map((line) => this.lineAt(this.columnOf(collection)) + line).join(''));
	}

	/** Puts a mapping that others use under `<<`, so that keys beside it only count here. */
	private unshare(node: ParsedNode, parent: YAMLMap.Parsed): string {
		const from = isAlias(node) ? node.range[0] : this.text.lastIndexOf(`&${node.anchor!}`, node.range[0]);
		const to = this.endOf(node);
		const shared = this.text.slice(from, to);
		if (parent.flow) return this.splice(from, to, `{<<: ${shared} }`);
		const deeper = shared.replace(/\n(?=.)/g, `\n${' '.repeat(this.indent)}`);
		return this.splice(this.blankBefore(from), to, `${this.lineAt(this.columnOf(parent) + this.indent)}<<: ${deeper}`);
	}

	private isShared({ anchor }: ParsedNode): boolean {
		let isUsed = false;
		if (anchor) visit(this.document, { Alias: (_, { source }) => void (isUsed ||= source === anchor) });
		return isUsed;
	}

	private lastIn(collection: YAMLMap.Parsed | YAMLSeq.Parsed): ParsedNode | undefined {
		if (isSeq(collection)) return collection.items.at(-1);
		const pair = collection.items.at(-1);
		return pair?.value ?? pair?.key;
	}

	/** Without the comments and empty lines after it, which usually belong to what follows. */
	private endOf(node: ParsedNode): number {
		const last = (isMap(node) || isSeq(node)) && !node.flow && this.lastIn(node);
		return last ? this.endOf(last) : this.blankBefore(node.range[1]);
	}

	private columnOf({ range: [at] }: ParsedNode): number {
		return at - this.text.lastIndexOf('\n', at) - 1;
	}

	private blankBefore(at: number): number {
		return this.text.slice(0, at).trimEnd().length;
	}

	private lineEnd(at: number): number {
		return at + this.text.slice(at).search(/\r?\n|$/);
	}

	private lineAt(column: number): string {
		return this.newline + ' '.repeat(column);
	}

	private splice(from: number, to: number, text: string): string {
		return this.text.slice(0, from) + text + this.text.slice(to);
	}
}
