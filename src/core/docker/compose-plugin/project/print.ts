import { goJson } from '../../../formats/go-json.ts';
import { plainOut } from '../../compose/print.ts';
import { isMap, type Yaml, type YamlMap } from '../../compose/yaml/read.ts';
import { compareKeys, writeYaml, type YamlOut } from '../../compose/yaml/write.ts';
import { mapOf } from './long-forms.ts';
import type { Project } from './project.ts';
import type { Shape } from './shape.ts';
import { FILE } from './shapes.ts';

/**
 * Formats a project for `docker compose config`. Each `$` is escaped as `$$`, so that the output can be loaded again.
 */
export function printProject(project: Project, format: 'yaml' | 'json'): string {
	const content = mapOf({ name: project.name, ...project.extensions });
	for (const section of ['services', 'networks', 'volumes', 'secrets', 'configs'] as const) {
		content[section] = mapOf(Object.fromEntries<object>(project[section]) as YamlMap);
	}
	const root = toOutput(FILE, content, format === 'json') as Map<string, YamlOut>;
	const sorted = new Map([...root].sort(([a], [b]) => (a < b ? -1 : 1)));
	const text = format === 'json' ? goJson(asJson(sorted), true, '  ') : writeYaml(root, 'v4');
	return text.replaceAll('$', () => '$$');
}

/** Serialises settings in a canonical form, so that equivalent settings have the same hash. */
export function canonicalText(section: 'services' | 'networks' | 'volumes', settings: object): string {
	return goJson(asJson(toOutput(FILE.fields![section]!.entries!, mapOf(settings as YamlMap), true) ?? null));
}

function toOutput(shape: Shape, value: Yaml, isJson: boolean): YamlOut | undefined {
	if (shape.print) return shape.print(value);
	if (Array.isArray(value)) return value.map((item) => toOutput(shape.items ?? {}, item, isJson) ?? null);
	if (!isMap(value)) return plainOut(value);
	const keys = Object.keys(value).sort(compareKeys);
	if (!shape.fields)
		return new Map(keys.map((key) => [key, toOutput(shape.entries ?? {}, value[key]!, isJson) ?? null]));
	const result = new Map<string, YamlOut>();
	for (const [key, field] of Object.entries(shape.fields)) {
		const item = value[key] ?? null;
		const shown = item === null || (!item && !field.keepsZero) ? undefined : toOutput(field, item, isJson);
		if (shown !== undefined && (field.keepsZero || !isEmpty(shown))) result.set(key, shown);
		else if (isJson && field.inJson !== undefined) result.set(key, field.inJson);
	}
	if (!isJson || shape === FILE)
		for (const key of keys) if (key.startsWith('x-')) result.set(key, plainOut(value[key]));
	return result;
}

function isEmpty(value: YamlOut): boolean {
	return value instanceof Map ? value.size === 0 : Array.isArray(value) && value.length === 0;
}

function asJson(value: YamlOut): unknown {
	if (value instanceof Map) return Object.fromEntries([...value].map(([key, item]) => [key, asJson(item)]));
	return Array.isArray(value) ? value.map(asJson) : value;
}
