import { absolutePath } from '../../../sim/fs/paths.ts';
import { goQuote } from '../../../formats/go-quote.ts';
import { nest } from '../../../sim/limits/limits.ts';
import {
	emptyMap,
	NonStringKeyMap,
	isMap,
	readYaml,
	YamlError,
	type Yaml,
	type YamlMap
} from '../../compose/yaml/read.ts';
import { goString } from '../../compose/values.ts';
import { CliError } from '../../errors.ts';
import { checkFile } from './check.ts';
import { directoryOf, type Disk } from './disk.ts';
import { readDotenv } from './dotenv.ts';
import { mapOf } from './long-forms.ts';
import { inLongForm, merged, without } from './merge.ts';
import { FILE, SERVICE } from './shapes.ts';
import { interpolate, type Variables } from './variables.ts';

/** The file access and variables needed to load Compose files. */
export interface LoadOptions extends Variables {
	readonly disk: Disk;
	/** The base directory for relative paths. */
	readonly directory: string;
}

/**
 * Loads and merges Compose files, resolving `include` and `extends`. Source: compose-go loader.
 * @param including the chain of including files, used to detect cycles
 * @throws CliError
 */
export function readFiles(paths: readonly string[], options: LoadOptions, including: readonly string[] = []): YamlMap {
	let all: Yaml = emptyMap();
	for (const path of paths) {
		const file = readFile(path, options);
		const { include = [], version, ...own } = file.content;
		if (version !== undefined) {
			options.warn(
				`${path}: the attribute \`version\` is obsolete, it will be ignored, please remove it to avoid potential confusion`
			);
		}
		for (const entry of include as Include[])
			all = merged(FILE, all, loadInclude(entry, options, [...including, path]));
		for (const keys of file.replaced) all = without(all, keys);
		const services = Object.keys(servicesOf(file)).map(
			(name) => [name, resolveExtends(file, name, options, [])] as const
		);
		if (services.length > 0) own['services'] = mapOf(Object.fromEntries(services));
		all = merged(FILE, all, mapOf(own));
	}
	for (const service of Object.values((all as YamlMap)['services'] ?? {}) as YamlMap[]) {
		if (isMap(service['build'])) service['build'] = mapOf({ context: options.directory, ...service['build'] });
	}
	return all as YamlMap;
}

interface ComposeFile {
	readonly path: string;
	readonly content: YamlMap;
	/** The key paths of the values tagged `!reset` or `!override`. */
	readonly replaced: readonly (readonly string[])[];
	/** Cache of the services whose `extends` has been resolved, by name. */
	readonly resolvedServices: Map<string, Yaml>;
}

function readFile(path: string, options: LoadOptions): ComposeFile {
	const tagged: { tag: string; keys: readonly string[] }[] = [];
	let written: Yaml = parseFile(path, options.disk, (tag, keys) => tagged.push({ tag, keys }));
	for (const { tag, keys } of tagged) if (tag === '!reset') written = without(written, keys);
	const filled = interpolate(written as YamlMap, options);
	checkFile(path, filled);
	const place = { path: [], directory: options.directory, home: options.lookup('HOME') ?? '', warn: options.warn };
	return {
		path,
		content: inLongForm(FILE, filled, place) as YamlMap,
		replaced: tagged.filter(({ tag }) => tag === '!reset' || tag === '!override').map(({ keys }) => keys),
		resolvedServices: new Map()
	};
}

/** Parses a Compose file, without interpolation or validation. @throws CliError */
export function parseFile(path: string, disk: Disk, onTag?: Parameters<typeof readYaml>[1]): YamlMap {
	try {
		const value = readYaml(disk.read(path), onTag) ?? emptyMap();
		if (value instanceof NonStringKeyMap) throw new CliError(`non-string key at top level: ${goString(value.key)}`);
		if (!isMap(value)) throw new CliError('top-level object must be a mapping');
		return value;
	} catch (error) {
		if (error instanceof YamlError) throw new CliError(`failed to parse ${path}: ${error.message}`);
		throw error;
	}
}

function servicesOf({ content }: ComposeFile): YamlMap {
	return (content['services'] as YamlMap | undefined) ?? emptyMap();
}

/**
 * Returns a service merged with the service that it extends.
 * @param extending the chain of services being resolved, used to detect cycles
 */
function resolveExtends(file: ComposeFile, name: string, options: LoadOptions, extending: readonly string[]): Yaml {
	const service = servicesOf(file)[name] as YamlMap;
	const base = service['extends'] as { service: string; file?: string } | undefined;
	if (!base) return service;
	const known = file.resolvedServices.get(name);
	if (known) return known;
	const step = `${name} in ${file.path}`;
	if (extending.includes(step))
		throw new CliError(`Circular reference:\n  ${[...extending, step].join('\n  extends ')}`);
	const other = base.file === undefined ? file : readFile(base.file, { ...options, directory: directoryOf(base.file) });
	if (!(base.service in servicesOf(other))) {
		const where = base.file === undefined ? '' : ` in ${base.file}`;
		throw new CliError(
			`cannot extend service "${name}" in ${file.path}: service ${goQuote(base.service)} not found${where}`
		);
	}
	let inherited = nest(() => resolveExtends(other, base.service, options, [...extending, step]));
	for (const [section, owner, ...keys] of file.replaced) {
		if (section === 'services' && owner === name) inherited = without(inherited, keys);
	}
	const whole = merged(SERVICE, inherited, without(service, ['extends']));
	file.resolvedServices.set(name, whole);
	return whole;
}

type Include = { path?: string[]; env_file?: string[]; project_directory?: string };

/** Loads an `include` entry. The included project has its own base directory and `.env` file. */
function loadInclude(entry: Include, outer: LoadOptions, including: readonly string[]): Yaml {
	const { path: paths = [] } = entry;
	const [first] = paths;
	if (first === undefined) return emptyMap();
	if (including.includes(first))
		throw new CliError(`include cycle detected:\n${[...including, first].join('\n include ')}`);
	const directory = entry.project_directory ?? directoryOf(first);
	const own = new Map<string, string>();
	for (const path of entry.env_file ?? [absolutePath(directory, '.env')].filter((path) => outer.disk.has(path))) {
		readDotenv(path, outer.disk.read(path), own, outer);
	}
	const options: LoadOptions = { ...outer, directory, lookup: (name) => outer.lookup(name) ?? own.get(name) };
	return nest(() => readFiles(paths, options, including));
}
