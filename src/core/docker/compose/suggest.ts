import { isIgnored } from './ignored.ts';
import { composeSchema, type Schema } from './schema.ts';

/** The completions for a cursor position in a stack file. */
export interface Suggestions {
	/** The start offset of the word to replace. */
	from: number;
	options: Suggestion[];
}

export interface Suggestion {
	word: string;
	/** 'value' if the suggestion is a value. For a key, this is the kind of value that the key takes. */
	kind: 'value' | 'text' | 'mapping' | 'list';
	isIgnored: boolean;
}

/** The path segment for a list item. */
const ITEM = '[]';

/**
 * Suggested values for fields that the schema declares as plain strings. Each pattern matches a space-separated key
 * path.
 */
const KNOWN_VALUES: readonly (readonly [RegExp, readonly string[]])[] = [
	[/ deploy mode$/, ['replicated', 'global', 'replicated-job', 'global-job']],
	[/ deploy endpoint_mode$/, ['vip', 'dnsrr']],
	[/ update_config failure_action$/, ['pause', 'continue', 'rollback']],
	[/ rollback_config failure_action$/, ['pause', 'continue']],
	[/ restart_policy condition$/, ['any', 'on-failure', 'none']],
	[/ ports \[] mode$/, ['ingress', 'host']],
	[/ ports \[] protocol$/, ['tcp', 'udp', 'sctp']],
	[/ volumes \[] type$/, ['volume', 'bind', 'tmpfs']],
	[/ constraints \[]$/, ['node.role == manager', 'node.role == worker', 'node.hostname == ', 'node.labels.']],
	[/^networks \S+ driver$/, ['overlay']],
	[/^volumes \S+ driver$/, ['local']]
];

const KEY = /^( *(?:- +)*)["']?([\w.-]+)["']?:(?=\s|$)/;

/**
 * Suggests keys and values from the schema of `docker stack deploy`. It relies on indentation instead of parsing,
 * because a file being edited is rarely valid YAML.
 * @param newest the highest minor version (3.x) that the client supports
 */
export function suggestions(text: string, offset: number, newest: number): Suggestions | undefined {
	const lines = text.split('\n');
	const before = text.slice(0, offset).split('\n');
	const row = before.length - 1;
	const typed = before[row]!;
	const minor = Math.min(newest, Number(/^version: *["']?3\.(\d+)/m.exec(text)?.[1] ?? newest));
	const [, lead, key, flow, word] = /^( *(?:- +)*)(?:([\w.-]+): +(\[(?:[^\]]*,)? *)?)?([\w.-]*)$/.exec(typed) ?? [];
	if (lead === undefined || word === undefined) return undefined;
	const path = [...pathAt(lines, row, lead), ...(key === undefined ? [] : [key]), ...(flow ? [ITEM] : [])];
	const schemas = schemasAt(composeSchema(minor), path);
	const options: Suggestion[] = [];
	if (key !== undefined || path.at(-1) === ITEM) {
		const isList = key === undefined || flow !== undefined;
		const takesValue = !isList || flow !== undefined || lead.includes('-');
		for (const value of takesValue && schemas.length > 0 ? valuesAt(path, schemas, lines) : [])
			options.push({ word: value, kind: 'value', isIgnored: false });
	}
	if (key === undefined) {
		const present = siblingKeys(lines, row, lead);
		for (const [name, schema] of schemas.flatMap(({ properties = {} }) => Object.entries(properties)))
			if (!present.has(name)) options.push({ word: name, kind: kindOf(schema), isIgnored: isIgnored([...path, name]) });
	}
	return options.length > 0 ? { from: offset - word.length, options } : undefined;
}

const isBlank = (line: string): boolean => /^\s*(#|$)/.test(line);
const leadOf = (line: string): string => /^ *(?:- +)*/.exec(line)![0];

/**
 * Returns the key path of a line.
 * @param lead the line's leading spaces and dashes
 */
function pathAt(lines: readonly string[], row: number, lead: string): string[] {
	const path: string[] = [];
	/** The next parent must start to the left of this column. */
	let column = lead.length;
	const takeDashes = (start: string): void => {
		for (
			let dash = start.lastIndexOf('-', column - 1);
			column > 0 && dash >= 0;
			dash = start.lastIndexOf('-', dash - 2)
		) {
			path.unshift(ITEM);
			// Add 0.5, because YAML allows a list's dashes to start in the same column as the parent key.
			column = dash + 0.5;
			if (dash < 2) break;
		}
	};
	takeDashes(lead);
	for (const line of lines.slice(0, row).reverse()) {
		if (isBlank(line)) continue;
		const start = leadOf(line);
		const key = KEY.exec(line)?.[2];
		if (key !== undefined && start.length < column) {
			path.unshift(key);
			column = start.length;
		}
		takeDashes(start);
	}
	return path;
}

/** Returns the other keys in the mapping that contains this line. */
function siblingKeys(lines: readonly string[], row: number, lead: string): Set<string> {
	const keys = new Set<string>();
	const take = (line: string): void => {
		const [, start, key] = KEY.exec(line) ?? [];
		if (start?.length === lead.length) keys.add(key!);
	};
	const isOutside = (line: string): boolean => !isBlank(line) && line.search(/\S/) < lead.length;
	for (const line of lead.includes('-') ? [] : lines.slice(0, row).reverse()) {
		take(line);
		if (isOutside(line)) break;
	}
	for (const line of lines.slice(row + 1)) {
		if (isOutside(line)) break;
		take(line);
	}
	return keys;
}

const alternativesOf = (schema: Schema): Schema[] => schema.oneOf?.flatMap(alternativesOf) ?? [schema];

function schemasAt(root: Schema, path: readonly string[]): Schema[] {
	let schemas = [root];
	for (const key of path) {
		schemas = schemas
			.flatMap(({ items, properties = {}, patterns = [] }) => {
				if (key === ITEM) return items ?? [];
				if (Object.hasOwn(properties, key)) return properties[key]!;
				return patterns.filter(([pattern]) => pattern.test(key)).map(([, schema]) => schema);
			})
			.flatMap(alternativesOf);
	}
	return schemas;
}

function kindOf(schema: Schema): Suggestion['kind'] {
	const [type] = alternativesOf(schema)[0]!.types ?? [];
	return type === 'object' ? 'mapping' : type === 'array' ? 'list' : 'text';
}

function valuesAt(path: readonly string[], schemas: readonly Schema[], lines: readonly string[]): string[] {
	const joined = path.join(' ');
	const section = /^services \S+ (networks|volumes|secrets|configs) \[](?: source)?$/.exec(joined)?.[1];
	return [
		...schemas.flatMap((schema) => schema.enum ?? (schema.types?.includes('boolean') ? ['true', 'false'] : [])),
		...(KNOWN_VALUES.find(([end]) => end.test(joined))?.[1] ?? []),
		...(section === undefined ? [] : namesIn(lines, section))
	];
}

/** Returns the names defined in a top-level section, such as `volumes`. */
function namesIn(lines: readonly string[], section: string): string[] {
	const row = lines.findIndex((line) => line.startsWith(`${section}:`));
	const first = row < 0 ? undefined : lines.slice(row + 1).find((line) => !isBlank(line));
	return first?.startsWith(' ') ? [...siblingKeys(lines.slice(row), 0, leadOf(first))] : [];
}
