import { FAILSAFE_SCHEMA, load as loadYaml, YAMLException } from 'js-yaml';
import { composeSchema, type Schema } from '../../core/docker/compose/schema.ts';
import { UNKNOWN } from './shell-commands.ts';

/** A key in a stack file. */
export interface UsedKey {
	/** The key's path, such as `['services', NAME, 'ports', ITEM, 'mode']`. */
	path: readonly string[];
	/** A short example value in YAML, for leaf keys. For most lists, it's just the first item. */
	value?: string;
	isList?: true;
	/** A multi-line example, used instead of `value` for labels and options that only make sense together. */
	lines?: string[];
}

/** Path segment that stands for the name of a service, network, volume, secret or config. */
export const NAME = 'NAME';
/** Path segment that stands for a list item. */
export const ITEM = '-';

const SCHEMA = composeSchema(Infinity);
const MAX_EXAMPLE_LENGTH = 48;
const MAX_LINES = 3;
const SEVERAL_LINES = ['labels', 'driver_opts', 'options'];

/** Returns the valid Compose keys in a YAML text, parents first. Returns [] if it isn't a stack file. */
export function keysIn(text: string): UsedKey[] {
	let file: unknown;
	try {
		// Parse all scalars as strings, so that values such as `0400` keep their spelling.
		file = loadYaml(text, { schema: FAILSAFE_SCHEMA });
	} catch (error) {
		if (error instanceof YAMLException) return [];
		throw error;
	}
	if (!isMap(file) || !isMap(file['services'])) return [];
	const keys: UsedKey[] = [];
	collect(file, SCHEMA, [], keys, new Set());
	return keys.filter(({ path }) => path[0] !== 'version');
}

/** @param seen values already visited; YAML aliases can cause repeats and cycles */
function collect(value: unknown, schema: Schema, path: readonly string[], keys: UsedKey[], seen: Set<unknown>): void {
	if (typeof value !== 'object' || value === null || seen.has(value)) return;
	seen.add(value);
	if (Array.isArray(value)) {
		const items = formsOf(schema).find((form) => form.items)?.items;
		if (items) for (const item of value.filter(isMap)) collect(item, items, [...path, ITEM], keys, seen);
		return;
	}
	for (const [key, child] of Object.entries(value)) {
		if (key === '<<') for (const merged of [child].flat()) collect(merged, schema, path, keys, seen);
		const [name, own] = childOf(schema, key) ?? [];
		if (!name || !own) continue;
		const lines = SEVERAL_LINES.includes(name) ? linesOf(child) : [];
		const example = lines.length > 0 ? { lines } : name === NAME ? {} : exampleOf(child, own);
		keys.push({ path: [...path, name], ...example });
		collect(child, own, [...path, name], keys, seen);
	}
}

const formsOf = (schema: Schema): readonly Schema[] => schema.oneOf ?? [schema];
const hasKeys = (schema: Schema): boolean => formsOf(schema).some(({ properties }) => properties);

/**
 * Returns the path segment and schema of a child key. Returns undefined for user-defined variables, labels and options,
 * which we treat as values.
 */
function childOf(schema: Schema, key: string): [string, Schema] | undefined {
	for (const { properties = {}, patterns = [] } of formsOf(schema)) {
		if (Object.hasOwn(properties, key)) return [key, properties[key]!];
		const named = patterns.find(([pattern, one]) => pattern.test(key) && hasKeys(one));
		if (named) return [NAME, named[1]];
	}
	return undefined;
}

function linesOf(value: unknown): string[] {
	const text = (one: unknown): string =>
		typeof one === 'string' && /^[a-z][^\s]*[^:\s]$/.test(one) && !/^(true|false)$/.test(one)
			? one
			: JSON.stringify(one);
	const all = Array.isArray(value)
		? value.map((item) => `- ${text(item)}`)
		: Object.entries(isMap(value) ? value : {}).map(([key, one]) => `${key}: ${text(one)}`);
	return all.slice(0, MAX_LINES);
}

function exampleOf(value: unknown, schema: Schema): Omit<UsedKey, 'path'> {
	const short = (text: string): string => (text.length > MAX_EXAMPLE_LENGTH || text.includes('\n') ? UNKNOWN : text);
	if (typeof value === 'string') {
		const isText = formsOf(schema).every(({ types }) => !types?.some((type) => /boolean|integer|number/.test(type)));
		const isMistakable = /^[\d.]+$|^(true|false|no)$/.test(value) && isText;
		return { value: short(isMistakable || /^[^\w$./]|: | #/.test(value) ? JSON.stringify(value) : value) };
	}
	if (Array.isArray(value)) {
		const items = value.filter((item) => typeof item === 'string').map(inBrackets);
		if (items.length === 0) return {};
		// Show all items of a command's argv, but only the first item of other lists.
		const isCommand = formsOf(schema).some((form) => form.items && !form.unique) && schema.oneOf !== undefined;
		return { value: short(isCommand ? items.join(', ') : items[0]!), isList: true };
	}
	const [key, first] = (isMap(value) && Object.entries(value)[0]) || [];
	if (key === undefined || typeof first !== 'string' || hasKeys(schema) || childOf(schema, key)) return {};
	return { value: `{${short(`${key}: ${inBrackets(first)}`)}}` };
}

const inBrackets = (text: string): string =>
	/^[a-zA-Z./-][\w ./=!-]*$|^\d+[a-z]+$/.test(text) ? text : JSON.stringify(text);

const isMap = (value: unknown): value is Record<string, unknown> =>
	typeof value === 'object' && value !== null && !Array.isArray(value);
