import { EVENT_ID, getScalarValue, parseEvents, SCALAR_STYLE, YAMLException, type Event } from 'js-yaml';
import { LIMITS } from '../../../sim/limits/limits.ts';
import { AliasCounter, type ExpandedSize } from './aliasing.ts';
import { firstDocument } from './grammar.ts';
import { Float, resolveScalar, Timestamp, type Scalar } from './scalar.ts';

/** A parsed YAML value. Mappings have a null prototype, so keys such as 'constructor' are safe. */
export type Yaml = Scalar | Yaml[] | YamlMap | NonStringKeyMap;
export interface YamlMap {
	[key: string]: Yaml;
}

/** A placeholder for a mapping that has a non-string key. */
export class NonStringKeyMap {
	/** @param key the first non-string key */
	constructor(readonly key: Scalar) {}
}

type TagListener = (tag: string, path: readonly string[]) => void;

/** Thrown for invalid YAML. The message matches that of Go's YAML library. */
export class YamlError extends Error {
	override name = 'YamlError';
	/** @param line the 1-based line that most likely contains the mistake */
	constructor(
		message: string,
		readonly line = Number(/line (\d+)/.exec(message)?.[1] ?? 1)
	) {
		super(message);
	}
}

/**
 * Parses the first YAML document. It uses js-yaml, but resolves values and words errors like gopkg.in/yaml.v3, which
 * Docker uses.
 * @param onTag called with the tag and key path of each tagged mapping value, such as `!reset`
 * @throws YamlError, LimitError
 */
export function readYaml(text: string, onTag?: TagListener): Yaml {
	const document = documentIn(text);
	let events: Event[];
	try {
		events = parseEvents(document, { maxDepth: 2 * LIMITS.nesting });
	} catch (error) {
		if (!(error instanceof YAMLException)) throw error;
		const line = (error.mark?.line ?? -1) + 1;
		throw new YamlError(`yaml: ${line > 1 ? `line ${line}: ` : ''}${error.reason}`);
	}
	const composer = new Composer(document, events, onTag);
	const value = composer.document();
	if (composer.duplicates.length > 0) {
		throw new YamlError(['yaml: unmarshal errors:', ...composer.duplicates.map((line) => `  ${line}`)].join('\n'));
	}
	return value;
}

/** Returns the text of the first YAML document. @throws YamlError, LimitError */
export function documentIn(text: string): string {
	const found = firstDocument(text);
	if ('failure' in found) throw new YamlError(`yaml: ${found.failure.message}`, found.failure.line);
	return text.split('\n').slice(0, found.lines).join('\n');
}

export function emptyMap(): YamlMap {
	return Object.create(null) as YamlMap;
}

class Composer {
	readonly duplicates: string[] = [];
	private at = 0;
	/** The anchors by name. An entry is undefined while its value is being parsed, which lets us detect cycles. */
	private readonly anchors = new Map<string, { value: Yaml; extent: ExpandedSize } | undefined>();
	private readonly aliasing = new AliasCounter();
	/** The key path of the value being parsed. */
	private readonly path: string[] = [];
	/** The last result of `lineOf`, cached to avoid counting lines from the start each time. */
	private counted = { at: 0, line: 1 };

	constructor(
		private readonly text: string,
		private readonly events: readonly Event[],
		private readonly onTag: TagListener | undefined
	) {}

	document(): Yaml {
		const first = this.next();
		if (first?.type !== EVENT_ID.DOCUMENT) return null;
		const content = this.events[this.at];
		return content === undefined || content.type === EVENT_ID.POP ? null : this.node();
	}

	private next(): Event | undefined {
		return this.events[this.at++];
	}

	private node(): Yaml {
		const event = this.next()!;
		const { aliasing } = this;
		const before = aliasing.extent;
		aliasing.addNode(event.type === EVENT_ID.SCALAR ? event.valueEnd - event.valueStart : 0);
		if (!('anchorStart' in event) || event.anchorStart < 0) return this.content(event);
		const name = this.text.slice(event.anchorStart, event.anchorEnd);
		if (event.type === EVENT_ID.ALIAS) return this.alias(name);
		this.anchors.set(name, undefined);
		const value = this.content(event);
		this.anchors.set(name, { value, extent: aliasing.since(before) });
		return value;
	}

	private alias(name: string): Yaml {
		const anchor = this.anchors.get(name);
		if (!anchor) throw new YamlError(`yaml: anchor '${name}' value contains itself`);
		if (!this.aliasing.addAlias(anchor.extent)) throw new YamlError('yaml: document contains excessive aliasing');
		return anchor.value;
	}

	private content(event: Event): Yaml {
		switch (event.type) {
			case EVENT_ID.SCALAR:
				return this.scalar(event);
			case EVENT_ID.SEQUENCE: {
				const items: Yaml[] = [];
				while (this.events[this.at]!.type !== EVENT_ID.POP) items.push(this.node());
				this.at++;
				return items;
			}
			case EVENT_ID.MAPPING:
				return this.mapping();
			default:
				throw new YamlError('yaml: unknown event');
		}
	}

	private scalar(event: Extract<Event, { type: typeof EVENT_ID.SCALAR }>): Scalar {
		const value = getScalarValue(this.text, event);
		const tag = event.tagStart >= 0 ? this.text.slice(event.tagStart, event.tagEnd) : '';
		if (tag !== '') return /^!!(int|float|bool|null|timestamp)$/.test(tag) ? resolveScalar(value) : value;
		return event.style === SCALAR_STYLE.PLAIN ? resolveScalar(value) : value;
	}

	private mapping(): Yaml {
		const result = emptyMap();
		const lines = new Map<string, number>();
		const merged: YamlMap[] = [];
		const duplicateKeys: string[] = [];
		const before = this.duplicates.length;
		let foreign: NonStringKeyMap | undefined;
		while (this.events[this.at]!.type !== EVENT_ID.POP) {
			const event = this.events[this.at]!;
			const line = this.lineOf(event);
			const key = this.node();
			const isMerge = key === '<<' && event.type === EVENT_ID.SCALAR && event.style === SCALAR_STYLE.PLAIN;
			const value = this.valueOf(key);
			if (isMerge) {
				merged.push(...this.mergeSources(value));
				continue;
			}
			if (typeof key === 'string') {
				const first = lines.get(key);
				if (first !== undefined) {
					duplicateKeys.push(`line ${line}: mapping key ${JSON.stringify(key)} already defined at line ${first}`);
				}
				lines.set(key, line);
				result[key] = value;
			} else if (typeof key === 'object' && key !== null && !(key instanceof Timestamp) && !(key instanceof Float)) {
				throw new YamlError(`yaml: invalid map key: ${goSyntax(key)}`, line);
			} else foreign ??= new NonStringKeyMap(key);
		}
		this.at++;
		// If a mapping has duplicate keys, drop the errors from its children, because Go's decoder never visits them.
		if (duplicateKeys.length > 0) this.duplicates.splice(before, Infinity, ...duplicateKeys);
		for (const source of merged) {
			for (const key of Object.keys(source)) if (!(key in result)) result[key] = source[key]!;
		}
		return foreign ?? result;
	}

	private valueOf(key: Yaml): Yaml {
		const event = this.events[this.at]!;
		this.path.push(typeof key === 'string' ? key : '');
		if ('tagStart' in event && event.tagStart >= 0) {
			this.onTag?.(this.text.slice(event.tagStart, event.tagEnd), [...this.path]);
		}
		const value = this.node();
		this.path.pop();
		return value;
	}

	private mergeSources(value: Yaml): YamlMap[] {
		const sources = Array.isArray(value) ? value : [value];
		for (const source of sources) {
			if (!isMap(source)) throw new YamlError('yaml: map merge requires map or sequence of maps as the value');
		}
		return sources as YamlMap[];
	}

	private lineOf(event: Event): number {
		const at = 'valueStart' in event ? event.valueStart : 'start' in event ? event.start : 0;
		const from = at >= this.counted.at ? this.counted : { at: 0, line: 1 };
		let { line } = from;
		for (let i = from.at; i < at; i++) if (this.text[i] === '\n') line++;
		if (at > 0) this.counted = { at, line };
		return line;
	}
}

export function isMap(value: Yaml | undefined): value is YamlMap {
	return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === null;
}

/** Formats a value like Go's %#v. */
function goSyntax(value: Yaml): string {
	if (Array.isArray(value)) return `[]interface {}{${value.map(goSyntax).join(', ')}}`;
	if (isMap(value)) {
		const pairs = Object.entries(value).map(([key, item]) => `${JSON.stringify(key)}:${goSyntax(item)}`);
		return `map[string]interface {}{${pairs.sort().join(', ')}}`;
	}
	return value === null ? 'interface {}(nil)' : JSON.stringify(value);
}
