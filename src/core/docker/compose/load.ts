import type { Era } from '../../era/era.ts';
import { CliError } from '../errors.ts';
import { imageReferenceError } from '../format/image-name.ts';
import type { Process } from '../../sim/process.ts';
import { decode } from './decode.ts';
import { interpolate } from './interpolate.ts';
import { mergeFiles } from './merge.ts';
import { atPath, withErrorPath, runAtPath } from './key-path.ts';
import { composeSchema } from './schema.ts';
import { FILE_OBJECT, NETWORK, SERVICE, VOLUME } from './shapes.ts';
import type { ComposeFile, External, FileObjectConfig, NetworkConfig, ServiceConfig, VolumeConfig } from './types.ts';
import { findViolation } from './validate.ts';
import { goString } from './values.ts';
import { Float, Timestamp } from './yaml/scalar.ts';
import { emptyMap, NonStringKeyMap, isMap, readYaml, YamlError, type Yaml, type YamlMap } from './yaml/read.ts';

type ComposeDialect = Era['capabilities']['compose'];

/** The loader's input: the parsed Compose files and their environment. */
export interface ComposeSources {
	/** The Compose file versions that the client supports. */
	readonly dialect: ComposeDialect;
	readonly files: readonly { readonly name: string; readonly content: YamlMap }[];
	readonly workingDirectory: string;
	readonly environment: ReadonlyMap<string, string>;
	/** Reads an `env_file` and returns its KEY=value entries. */
	readonly envFile: (path: string) => Process<string[]>;
	/** Prints a warning. */
	readonly warn: (text: string) => Process<void>;
}

/** Thrown if a file uses options from Compose format 2 that stacks don't support. */
export class ForbiddenOptionsError extends CliError {
	override name = 'ForbiddenOptionsError';
	constructor(readonly options: readonly string[]) {
		super('Configuration contains forbidden properties');
	}
}

/** Thrown if a file isn't valid YAML. */
export class ComposeSyntaxError extends CliError {
	override name = 'ComposeSyntaxError';
	constructor(
		message: string,
		readonly line: number
	) {
		super(message);
	}
}

/** Thrown if a file violates the schema for its Compose version. */
export class SchemaError extends CliError {
	override name = 'SchemaError';
}

/** @throws CliError */
export function parseCompose(text: string, { versionless }: ComposeDialect): YamlMap {
	let value: Yaml;
	try {
		value = readYaml(text);
	} catch (error) {
		if (error instanceof YamlError) throw new ComposeSyntaxError(error.message, error.line);
		throw error;
	}
	if (!isMap(value)) throw new CliError(`${versionless ? 'top' : 'Top'}-level object must be a mapping`);
	return value;
}

/** Reads, checks and merges Compose files. Source: docker/cli cli/compose/loader. @throws CliError */
export function* loadCompose(sources: ComposeSources, skipInterpolation = false): Process<ComposeFile> {
	const files: { name: string; content: ComposeFile }[] = [];
	const { dialect } = sources;
	const version = versionOf(sources.files[0]!.content, dialect);
	for (const { name, content } of sources.files) {
		const own = versionOf(content, dialect);
		if (own !== version) throw new CliError(`version mismatched between two composefiles : ${version} and ${own}`);
		const forbidden = optionsIn([content], Object.keys(FORBIDDEN));
		if (forbidden.length > 0) throw new ForbiddenOptionsError(forbidden);
		const filled = skipInterpolation ? content : interpolate(content, (name) => sources.environment.get(name));
		checkSchema(filled, version, dialect, skipInterpolation);
		files.push({ name, content: yield* loadFile(filled, version, sources) });
	}
	return mergeFiles(files);
}

/** Validates a service's image reference, as clients have done since Docker 25.0. @throws CliError */
export function checkImage(name: string, { image }: ServiceConfig): void {
	const problem = image === undefined ? 'no image specified' : imageReferenceError(image);
	if (problem === undefined) return;
	throw withErrorPath(
		['services', name, 'image'],
		new CliError(`invalid image reference for service ${name}: ${problem}`)
	);
}

/** Returns the subset of `options` that any service in the files uses, sorted. */
export function optionsIn(files: readonly YamlMap[], options: readonly string[]): string[] {
	const found = new Set<string>();
	for (const file of files) {
		for (const service of Object.values(section(file, 'services'))) {
			if (isMap(service)) for (const option of options) if (option in service) found.add(option);
		}
	}
	return [...found].sort();
}

const RESOURCES = 'Set resource limits using deploy.resources';
const FORBIDDEN: Record<string, string> = {
	extends: 'Support for `extends` is not implemented yet.',
	volume_driver:
		'Instead of setting the volume driver on the service, define a volume using the top-level `volumes` option and specify the driver there.',
	volumes_from:
		'To share a volume between services, define it using the top-level `volumes` option and reference it from each service that shares it using the service-level `volumes` option.',
	cpu_quota: RESOURCES,
	cpu_shares: RESOURCES,
	cpuset: RESOURCES,
	mem_limit: RESOURCES,
	memswap_limit: RESOURCES
};

/** Formats the forbidden options, each with Docker's advice. */
export function forbiddenText(options: readonly string[]): string {
	return options.map((option) => `${option}: ${FORBIDDEN[option]!}`).join('\n\n');
}

/**
 * Returns a file's Compose version. The default depends on the client. Source: docker/cli 20.10 and 28,
 * cli/compose/schema/schema.go.
 */
function versionOf(file: YamlMap, { newest, versionless }: ComposeDialect): string {
	if (!versionless) {
		const version = 'version' in file ? goString(file['version']) : '1.0';
		return version === '3' ? '3.0' : version;
	}
	const version = 'version' in file ? goString(file['version']) : '';
	return version === '' || version === '3' ? `3.${newest}` : version;
}

function checkSchema(file: YamlMap, version: string, { newest }: ComposeDialect, isRaw: boolean): void {
	const minor = /^3\.(\d|1\d)$/.exec(version)?.[1];
	if (minor === undefined || Number(minor) > newest) {
		throw withErrorPath(['version'], new CliError(`unsupported Compose file version: ${version}`));
	}
	const problem = findViolation(composeSchema(Number(minor)), asJson(file, isRaw));
	if (problem !== undefined) throw withErrorPath(problem.place, new SchemaError(problem.text));
}

/**
 * Converts a YAML value to JSON for schema validation. If interpolation was skipped (`isRaw`), empty lists become null,
 * like nil slices in Go.
 */
function asJson(value: Yaml, isRaw: boolean): unknown {
	if (value instanceof NonStringKeyMap) {
		throw new CliError('json: unsupported type: map[interface {}]interface {}');
	}
	if (value instanceof Timestamp) return value.toJSON();
	if (value instanceof Float) {
		if (!Number.isFinite(value.value)) {
			throw new CliError(
				`json: unsupported value: ${Number.isNaN(value.value) ? 'NaN' : value.value > 0 ? '+Inf' : '-Inf'}`
			);
		}
		return value.value;
	}
	if (Array.isArray(value))
		return value.length === 0 && isRaw ? null : value.map((item, i) => atPath([`${i}`], () => asJson(item, isRaw)));
	if (!isMap(value)) return value;
	return Object.fromEntries(
		Object.entries(value).map(([key, item]) => [key, atPath([key], () => asJson(item, isRaw))])
	);
}

function section(file: YamlMap, key: string): YamlMap {
	const found = file[key];
	return isMap(found) ? found : emptyMap();
}

function* loadFile(file: YamlMap, version: string, sources: ComposeSources): Process<ComposeFile> {
	const services = new Map<string, ServiceConfig>();
	for (const [name, value] of sortedEntries(section(file, 'services'))) {
		services.set(name, yield* runAtPath(['services', name], loadService(value as YamlMap, sources)));
	}
	return {
		version,
		services,
		networks: yield* runAtPath(['networks'], loadNetworks(section(file, 'networks'), version, sources)),
		volumes: yield* runAtPath(['volumes'], loadVolumes(section(file, 'volumes'), version, sources)),
		secrets: yield* runAtPath(['secrets'], loadFileObjects(section(file, 'secrets'), 'secret', version, sources)),
		configs: yield* runAtPath(['configs'], loadFileObjects(section(file, 'configs'), 'config', version, sources)),
		extras: extrasOf(file) ?? new Map<string, unknown>()
	};
}

function sortedEntries(map: YamlMap): [string, Yaml][] {
	return Object.entries(map).sort(([a], [b]) => (a < b ? -1 : 1));
}

function* loadService(value: YamlMap, sources: ComposeSources): Process<ServiceConfig> {
	const warnings: string[] = [];
	const service = decode(SERVICE, value, (text) => warnings.push(text)) as ServiceConfig;
	for (const text of warnings) yield* sources.warn(text);
	const environment = new Map<string, string | null>();
	for (const [i, path] of (service.env_file ?? []).entries()) {
		const fromFile = new Map<string, string | null>();
		for (const line of yield* runAtPath(
			['env_file', `${i}`],
			sources.envFile(absolute(sources.workingDirectory, path))
		)) {
			const sign = line.indexOf('=');
			if (sign < 0) fromFile.set(line, null);
			else fromFile.set(line.slice(0, sign), line.slice(sign + 1));
		}
		setVariables(environment, fromFile, sources.environment);
	}
	setVariables(environment, service.environment ?? new Map<string, string | null>(), sources.environment);
	if (environment.size > 0) service.environment = environment;
	for (const [i, volume] of (service.volumes ?? []).entries()) {
		if (volume.type !== 'bind') continue;
		if (!volume.source)
			throw withErrorPath(
				['volumes', `${i}`],
				new CliError('invalid mount config for type "bind": field Source must not be empty')
			);
		let source = volume.source;
		if (source.startsWith('~')) {
			const home = sources.environment.get('HOME');
			if (home === undefined) {
				yield* sources.warn(`level=warning msg="cannot expand '~', because the environment lacks HOME"`);
			} else source = home + source.slice(1);
		}
		const isAbsolute = source.startsWith('/') || /^([a-zA-Z]:[\\/]|\\\\)/.test(source);
		volume.source = isAbsolute ? source : absolute(sources.workingDirectory, source);
	}
	const extras = extrasOf(value);
	if (extras) service.extras = extras;
	return service;
}

/** Copies variables into `target`. Empty or missing values are taken from the client's environment if possible. */
function setVariables(
	target: Map<string, string | null>,
	variables: ReadonlyMap<string, string | null>,
	environment: ReadonlyMap<string, string>
): void {
	for (const [name, value] of variables) target.set(name, value || (environment.get(name) ?? value));
}

function* loadNetworks(
	networks: YamlMap,
	version: string,
	sources: ComposeSources
): Process<Map<string, NetworkConfig>> {
	const result = decode({ kind: 'map', of: NETWORK }, networks) as Map<string, NetworkConfig>;
	for (const [name, network] of result) {
		if (!network.external?.external) continue;
		yield* nameExternal('network', name, network, minorOf(version) >= 5, sources);
		addExtras(network, networks[name]);
	}
	return result;
}

function* loadVolumes(volumes: YamlMap, version: string, sources: ComposeSources): Process<Map<string, VolumeConfig>> {
	const result = decode({ kind: 'map', of: VOLUME }, volumes) as Map<string, VolumeConfig>;
	for (const [name, volume] of result) {
		if (!volume.external?.external) continue;
		for (const key of ['driver', 'driver_opts', 'labels'] as const) {
			if (volume[key] === undefined) continue;
			throw withErrorPath(
				[name, key],
				new CliError(`conflicting parameters "external" and "${key}" specified for volume "${name}"`)
			);
		}
		yield* nameExternal('volume', name, volume, minorOf(version) >= 4, sources);
		addExtras(volume, volumes[name]);
	}
	return result;
}

function* loadFileObjects(
	objects: YamlMap,
	kind: 'secret' | 'config',
	version: string,
	sources: ComposeSources
): Process<Map<string, FileObjectConfig>> {
	const result = decode({ kind: 'map', of: FILE_OBJECT }, objects) as Map<string, FileObjectConfig>;
	for (const [name, object] of result) {
		if (object.external?.external) yield* nameExternal(kind, name, object, minorOf(version) >= 5, sources);
		else if (object.driver !== undefined) {
			if (object.file !== undefined) {
				throw withErrorPath(
					[name, 'file'],
					new CliError(`${kind} ${name}: ${kind}.driver and ${kind}.file conflict; only use ${kind}.driver`)
				);
			}
		} else object.file = absolute(sources.workingDirectory, object.file ?? '');
		addExtras(object, objects[name]);
	}
	return result;
}

/** Sets an external object's name, converting the legacy form `external: {name: x}` to `name: x`. */
function* nameExternal(
	kind: string,
	name: string,
	object: { name?: string; external?: External },
	isDeprecated: boolean,
	sources: ComposeSources
): Process<void> {
	const oldName = object.external?.name;
	if (oldName) {
		if (object.name !== undefined) {
			throw withErrorPath(
				[name, 'external'],
				new CliError(`${kind} ${name}: ${kind}.external.name and ${kind}.name conflict; only use ${kind}.name`)
			);
		}
		if (isDeprecated) {
			yield* sources.warn(
				`level=warning msg="${kind} ${name}: ${kind}.external.name is deprecated in favor of ${kind}.name"`
			);
		}
		object.name = oldName;
		delete object.external!.name;
	} else object.name ??= name;
}

function minorOf(version: string): number {
	return Number(version.split('.')[1]);
}

function extrasOf(value: Yaml | undefined): Map<string, Yaml> | undefined {
	if (!isMap(value)) return undefined;
	const entries = sortedEntries(value).filter(([key]) => key.startsWith('x-'));
	return entries.length === 0 ? undefined : new Map(entries);
}

function addExtras(object: { extras?: Map<string, unknown> }, value: Yaml | undefined): void {
	const extras = extrasOf(value);
	if (extras) object.extras = extras;
}

/** Resolves a relative path against `directory`, and cleans it like Go's filepath.Join. */
function absolute(directory: string, path: string): string {
	if (path.startsWith('/')) return path;
	const parts: string[] = [];
	for (const part of `${directory}/${path}`.split('/')) {
		if (part === '..') parts.pop();
		else if (part !== '' && part !== '.') parts.push(part);
	}
	return `/${parts.join('/')}`;
}
