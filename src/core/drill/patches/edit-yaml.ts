// Changes a single value in YAML text and preserves all other formatting. The `yaml` package is used to find source
// positions, and the new text is spliced in, because printing the whole document would reformat it.
import { isAlias, isMap, isScalar, isSeq, parseDocument, stringify, visit } from 'yaml';
import type { Document, ParsedNode, Scalar, YAMLMap, YAMLSeq } from 'yaml';
import { rethrowBug } from '../../sim/invariant.ts';

export type Value = string | number | boolean | null | Value[] | { [key: string]: Value };

type Collection = YAMLMap.Parsed | YAMLSeq.Parsed;

/** Parses YAML with scalars as strings, so that `03:30`, `0440` and long numbers are compared exactly as written. */
const parse = (text: string): Document.Parsed =>
	parseDocument(text, { schema: 'failsafe', customTags: ['null'], merge: true, logLevel: 'silent' });
/** Options for printing new values. Quoting follows YAML 1.1, because older Docker clients use that version. */
const PRINTING = { version: '1.1', lineWidth: 0, aliasDuplicateObjects: false } as const;
/**
 * Disables the limit on alias expansion. This is safe because Docker's loader has already rejected files with excessive
 * aliasing.
 */
const ANY_ALIASES = { maxAliasCount: -1 };

const isObject = (value: Value | undefined): value is Record<string, Value> =>
	typeof value === 'object' && value !== null && !Array.isArray(value);

export const valueAt = (value: Value | undefined, path: readonly string[]): Value | undefined =>
	path.reduce((within, key) => (isObject(within) && Object.hasOwn(within, key) ? within[key] : undefined), value);

/**
 * Finds a block scalar that ends the file without a final newline. The `yaml` package adds a newline to such a value,
 * but Docker doesn't.
 */
function unfinishedBlock(text: string, document = parse(text)): Scalar | undefined {
	let found: Scalar | undefined;
	visit(document, {
		Scalar(_, node) {
			if (node.type?.startsWith('BLOCK') && node.range![1] === text.length && !/\n *$/.test(text)) found = node;
		}
	});
	return found;
}

/** Parses a YAML file, keeping numbers and booleans as strings. Returns undefined if the file is invalid. */
export function contentOf(text: string): Value | undefined {
	const document = parse(text);
	const block = unfinishedBlock(text, document);
	if (block) block.value = String(block.value).replace(/\n$/, '');
	try {
		return document.errors.length > 0 ? undefined : (document.toJS(ANY_ALIASES) as Value);
	} catch (error) {
		// `toJS` throws a ReferenceError if an alias is undefined, and an Error if `<<` doesn't refer to a mapping.
		if (!(error instanceof ReferenceError)) rethrowBug(error);
		return undefined;
	}
}

const withValue = (within: Value | undefined, [key, ...rest]: readonly string[], value: Value): Value =>
	key === undefined
		? value
		: { ...(isObject(within) && within), [key]: withValue(valueAt(within, [key]), rest, value) };

/** Serialises a value for comparison, ignoring the order of keys. */
const canonical = (value: Value | undefined): string =>
	JSON.stringify(value, (_, one: Value) =>
		isObject(one)
			? Object.fromEntries(Object.entries(one).sort(([a], [b]) => (a < b ? -1 : 1)))
			: typeof one === 'object'
				? one
				: String(one)
	);

/** Sets the value at `path` and returns the new text, or undefined if that would also change another value. */
export function setValue(text: string, path: readonly string[], value: Value): string | undefined {
	const before = contentOf(text);
	if (before === undefined) return undefined;
	const wanted = withValue(before, path, value);
	let edited: string | undefined = text;
	// Edit in several steps, because each anchor or alias along the path has to be unshared first.
	for (let step = 0; step <= 3 * path.length && edited !== undefined; step++) {
		const content = contentOf(edited);
		if (content === undefined) break;
		if (canonical(content) === canonical(wanted)) return edited;
		edited = new Editor(edited).stepTowards(path, value);
	}
	return undefined;
}

/** Returns a mapping's own value for `key`, ignoring values merged in with `<<`. */
const ownNode = (map: YAMLMap.Parsed, key: string): ParsedNode | undefined =>
	map.items.find((pair) => isScalar(pair.key) && pair.key.source === key)?.value ?? undefined;

const isBlock = (node: ParsedNode): node is Collection & { flow: false } => (isMap(node) || isSeq(node)) && !node.flow;

/** Indents all lines except the first by `by` spaces. A negative number removes indentation. */
const shifted = (text: string, by: number): string =>
	text.replace(/\n( *)(?=.)/g, (_, spaces: string) => `\n${' '.repeat(Math.max(0, spaces.length + by))}`);

class Editor {
	private readonly document: Document.Parsed;
	private readonly newline: string;
	private readonly isJson: boolean;
	/** Number of spaces per indentation level. */
	private indent = 2;

	constructor(private readonly text: string) {
		this.document = parse(text);
		this.isJson = /^\s*\{\s*"/.test(text);
		this.newline = /\r?\n/.exec(text)?.[0] ?? '\n';
	}

	stepTowards(path: readonly string[], value: Value): string | undefined {
		let map = this.document.contents;
		for (const [depth, key] of path.entries()) {
			if (!isMap(map)) return undefined;
			const wanted = withValue(undefined, path.slice(depth + 1), value);
			const node = ownNode(map, key);
			if (!node) {
				// Copy an inherited collection before changing it. `<<` is a shallow merge, so a new key would replace the
				// whole inherited value.
				const inherited = this.resolved(this.inheritedNode(map, key));
				return isMap(inherited) || isSeq(inherited)
					? this.insert(map, `${key}:${this.copyOf(inherited, map)}`)
					: this.append(map, { [key]: wanted });
			}
			const target = this.resolved(node);
			if (isAlias(node) && isSeq(target)) return this.replaceAlias(node, this.copyOf(target, map));
			if (depth === path.length - 1 || isScalar(target)) return this.replace(node, wanted);
			if (isBlock(node)) this.indent = this.columnOf(node) - this.columnOf(map);
			if (isAlias(node) || this.isShared(node)) return this.unshare(node, map);
			map = node;
		}
		return undefined;
	}

	private resolved(node: ParsedNode | undefined): ParsedNode | undefined {
		return isAlias(node) ? (node.resolve(this.document) as ParsedNode | undefined) : node;
	}

	/** Returns the value that a mapping inherits for `key` through `<<`. The first source that has the key wins. */
	private inheritedNode(map: YAMLMap.Parsed, key: string): ParsedNode | undefined {
		const merged = this.resolved(ownNode(map, '<<'));
		for (const item of isSeq(merged) ? merged.items : [merged]) {
			const source = this.resolved(item);
			const node = isMap(source) && (ownNode(source, key) ?? this.inheritedNode(source, key));
			if (node) return node;
		}
		return undefined;
	}

	/** Returns a copy of a collection's source text, formatted to follow a key's colon in `parent`. */
	private copyOf(node: Collection, parent: YAMLMap.Parsed): string {
		if (isMap(node) && node.anchor) return ` *${node.anchor}`;
		if (parent.flow) return ` ${this.copyInFlow(node)}`;
		const [from] = node.range;
		let copy = this.text.slice(from, node.flow ? this.endOf(node) : this.lineEnd(this.endOf(node)));
		// Remove anchors from the copy, so that later aliases still refer to the original.
		const anchors: number[] = [];
		visit(node, {
			Value: (_, { anchor, range }) => {
				if (anchor) anchors.unshift(this.text.lastIndexOf(`&${anchor}`, range![0]) - from);
			}
		});
		for (const at of anchors) if (at >= 0) copy = copy.slice(0, at) + copy.slice(at).replace(/^\S+ */, '');
		const column = this.columnOf(parent) + this.indent;
		return node.flow ? ` ${shifted(copy, column)}` : this.lineAt(column) + shifted(copy, column - this.columnOf(node));
	}

	private copyInFlow(node: ParsedNode | null): string {
		if (!node) return '';
		if (isSeq(node)) return `[${node.items.map((item) => this.copyInFlow(item)).join(', ')}]`;
		if (isMap(node))
			return `{${node.items.map(({ key, value }) => `${this.copyInFlow(key)}: ${this.copyInFlow(value)}`).join(', ')}}`;
		const written = this.text.slice(node.range[0], node.range[1]);
		const needsQuotes = isScalar(node) && (node.tag !== undefined || /\n|^(?!["']).*[,?[\]{}]/.test(written));
		return needsQuotes ? JSON.stringify(node.source) : written;
	}

	private replaceAlias({ range: [from, to] }: ParsedNode, copy: string): string {
		// A comment after the alias stays on the key's line.
		const end = copy.startsWith(this.newline) ? this.lineEnd(to) : to;
		return this.splice(this.blankBefore(from), end, this.text.slice(to, end) + copy);
	}

	private replace(node: ParsedNode, value: Value): string | undefined {
		if (isSeq(node) && Array.isArray(value) && value.length > node.items.length)
			return this.append(node, value.slice(node.items.length));
		if (isSeq(node) && Array.isArray(value) && node.items.length === 1) return this.replace(node.items[0]!, value[0]!);
		// Refuse to replace a block collection, because comments inside it would be lost.
		if (isBlock(node)) return undefined;
		const [from, to] = node.range;
		if (from === to) return this.splice(this.blankBefore(from), this.blankBefore(from), ` ${this.inFlow(value)}`);
		if (typeof value === 'string' && this.text[from] === "'")
			return this.splice(from, to, `'${value.replaceAll("'", "''")}'`);
		return this.splice(from, to, this.text[from] === '"' ? JSON.stringify(value) : this.inFlow(value));
	}

	private inFlow(value: Value): string {
		if (this.isJson) return JSON.stringify(value);
		return stringify([value], { ...PRINTING, collectionStyle: 'flow', flowCollectionPadding: false })
			.trim()
			.slice(1, -1);
	}

	/** Appends the entries of `more` to a mapping or list. `more` must be the same kind of collection. */
	private append(collection: Collection, more: Value): string {
		if (!collection.flow) {
			const lines = stringify(more, { ...PRINTING, indent: this.indent }).trimEnd();
			return this.insert(collection, lines.replaceAll('\n', this.lineAt(this.columnOf(collection))));
		}
		const lineStart = /^.[ \t]*(\r?\n[ \t]*)[^\s\]}]/.exec(this.text.slice(collection.range[0]))?.[1];
		if (!this.isJson || lineStart === undefined) return this.insert(collection, this.inFlow(more).slice(1, -1));
		const step = /\n([ \t]+)"/.exec(this.text)?.[1] ?? '  ';
		const entries = JSON.stringify(more, undefined, step).slice(1, -2);
		return this.insert(collection, entries.replaceAll(`\n${step}`, lineStart), ',');
	}

	/** Inserts the text `entries` into a collection. All its lines except the first must already be indented. */
	private insert(collection: Collection, entries: string, comma = ', '): string {
		const last = this.lastIn(collection);
		if (collection.flow) {
			const at = last ? this.endOf(last) : collection.range[0] + 1;
			// Add a space after a trailing colon. Otherwise, Docker would parse the comma as part of the key.
			return this.splice(at, at, (this.text[at - 1] === ':' ? ' ' : '') + (last ? comma : '') + entries);
		}
		const lineStart = this.lineAt(this.columnOf(collection));
		if (isMap(collection) && this.endsInOpenText(collection)) {
			const [lastKey] = collection.items.at(-1)!.key.range;
			return this.splice(lastKey, lastKey, entries + lineStart);
		}
		const at = this.lineEnd(this.endOf(collection));
		const result = this.splice(at, at, lineStart + entries);
		return at === this.text.length && unfinishedBlock(result) ? result + this.newline : result;
	}

	/**
	 * Returns true if the node ends in a block scalar whose value would change if a line were added after it. This
	 * applies to `|+` and `>+` blocks, and to blocks without a final newline.
	 */
	private endsInOpenText(node: ParsedNode): boolean {
		if (isBlock(node)) return this.endsInOpenText(this.lastIn(node)!);
		const written = this.text.slice(node.range[0], node.range[1]);
		return /^[|>]/.test(written) && (/^.\d?\+/.test(written) || !written.endsWith('\n'));
	}

	/** Moves a shared mapping under a `<<` merge key, so that keys can be added without affecting its other users. */
	private unshare(node: ParsedNode, parent: YAMLMap.Parsed): string {
		const from = isAlias(node) ? node.range[0] : this.text.lastIndexOf(`&${node.anchor!}`, node.range[0]);
		const to = this.endOf(node);
		const shared = this.text.slice(from, to);
		if (parent.flow) return this.splice(from, to, `{<<: ${shared} }`);
		const deeper = shifted(shared, this.indent);
		return this.splice(this.blankBefore(from), to, `${this.lineAt(this.columnOf(parent) + this.indent)}<<: ${deeper}`);
	}

	private isShared({ anchor }: ParsedNode): boolean {
		let isUsed = false;
		if (anchor) visit(this.document, { Alias: (_, { source }) => void (isUsed ||= source === anchor) });
		return isUsed;
	}

	private lastIn(collection: Collection): ParsedNode | undefined {
		if (isSeq(collection)) return collection.items.at(-1);
		const pair = collection.items.at(-1);
		return pair?.value ?? pair?.key;
	}

	/**
	 * Returns a node's end offset, excluding trailing comments and blank lines, which usually belong to the next node.
	 */
	private endOf(node: ParsedNode): number {
		const last = isBlock(node) && this.lastIn(node);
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
