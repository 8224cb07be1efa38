// Parses an incident's `keep` fence, which lists the objects that a fix must preserve. They're checked in
// keep-tracker.ts.
import type { Fence } from '../parse/fence.ts';
import { unknownKey } from '../lesson-error.ts';
import type { Check } from '../lesson-types.ts';
import { isMap } from '../yaml/read-yaml.ts';
import { YamlBlock } from '../yaml/yaml-block.ts';

/** The kinds of objects, with the types of their options. */
const KINDS = {
	service: { replicas: 'number', runs: 'string', visited: 'boolean' },
	container: { runs: 'string', visited: 'boolean' },
	data: {},
	volume: {},
	file: { exact: 'boolean' },
	secret: {},
	config: {},
	network: {},
	node: {}
} as const;

export interface KeptObject {
	kind: keyof typeof KINDS;
	/** The object's name. Files use `machine:/path`, and `data` uses the name of a service or container. */
	name: string;
	replicas?: number;
	/**
	 * The image repository whose program must be running. Defaults to the original image. `anything` disables the check.
	 */
	runs?: string;
	/** True if the service or container must receive requests. */
	visited?: boolean;
	/** True if the file must stay unchanged. Otherwise, adding lines is allowed. */
	exact?: boolean;
}

/** An object that a fix failed to preserve, and how it was lost. */
export interface Loss extends KeptObject {
	how: 'gone' | 'stopped' | 'program' | 'bypassed' | 'content' | 'unused' | 'changed' | 'data' | 'idle';
	/** True if a service lacks replicas, and its last update is paused. */
	isPaused?: true;
}

export function readKeep({ text, line, mistakes, markdown, shell }: Fence): Check {
	const yaml = new YamlBlock(text, line, ['goal', 'objects'], mistakes);
	const goal = markdown.renderInline(yaml.need('goal', 'tell the learner in one line what has to survive'));
	const items = yaml.list('objects') ?? [];
	if (items.length === 0) yaml.fail('objects', '`objects` must list what has to survive, such as `- service: web`.');
	const keep = items.map((item, i): KeptObject => {
		const kept = readKept(item, (problem) => yaml.failItem('objects', i, problem));
		if (kept.kind !== 'file') return kept;
		const { machine, path } = shell.place(kept.name, yaml.lineOf('objects'));
		return { ...kept, name: `${machine}:${path}` };
	});
	return { goal, that: 'true', else: [], withinMs: 0, keep, line };
}

function readKept(item: unknown, fail: (problem: string) => never): KeptObject {
	const kinds = Object.keys(KINDS) as KeptObject['kind'][];
	const fields = isMap(item) ? item : {};
	const kind = kinds.find((one) => typeof fields[one] === 'string');
	if (!kind) return fail(`each object needs a kind and a name, such as \`service: web\`. Kinds: ${kinds.join(', ')}.`);
	const { [kind]: name, ...options } = fields;
	const types: Readonly<Record<string, string>> = KINDS[kind];
	for (const [key, value] of Object.entries(options)) {
		if (!Object.hasOwn(types, key)) fail(unknownKey(key, [kind, ...Object.keys(types)]));
		if (typeof value !== types[key]) fail(`\`${key}\` must be a ${types[key]!}.`);
	}
	return { kind, name: String(name), ...options };
}
