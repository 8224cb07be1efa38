import { isOlder } from '../../era/api-version.ts';
import type { Era } from '../../era/era.ts';
import { firstJson } from '../../formats/json-syntax.ts';
import { parseResources, ResourceTextError } from '../../swarm/generic-resource-text.ts';
import type { GenericResource } from '../../swarm/objects.ts';
import { LogOptionError, validateLogOptions } from '../logs/options.ts';
import { validatePools, type AddressPool } from './address-pools.ts';
import { isFlat, isOption, KEY_OF_FLAG, OPTION_TYPES } from './options.ts';
import { ignoredSettings } from './ignored-settings.ts';

export const CONFIG_FILE = '/etc/docker/daemon.json';

const OLDEST_API = '1.24';

/** The daemon's settings, merged from its command line and daemon.json. */
export interface DaemonConfig {
	/** The addresses that the daemon listens on, such as 'fd://' or 'tcp://0.0.0.0:2375'. */
	readonly hosts: readonly string[];
	readonly logDriver: string;
	readonly logOptions: Readonly<Record<string, string>>;
	readonly labels: readonly string[];
	readonly genericResources: readonly GenericResource[];
	readonly liveRestore: boolean;
	readonly debug: boolean;
	readonly addressPools: readonly AddressPool[];
	readonly insecureRegistries: readonly string[];
	readonly registryMirrors: readonly string[];
	/** The oldest API version that the daemon accepts. */
	readonly minApiVersion: string;
	/** The error message if a setting is incompatible with swarm mode. */
	readonly swarmError: string | undefined;
	/** Keys in daemon.json whose effect we don't simulate. */
	readonly ignoredKeys: readonly string[];
}

/** A configuration error that prevents the daemon from starting. */
export class DaemonConfigError extends Error {
	override name = 'DaemonConfigError';
}

/** The values of dockerd's flags by name, formatted as Go prints them. */
type DaemonFlags = ReadonlyMap<string, readonly string[]>;

type Json = Readonly<Record<string, unknown>>;

/** A parsed dockerd command line. */
export interface DaemonCommand {
	flags: DaemonFlags;
	/** All flags except --host and --label, converted to daemon.json format. */
	settings?: Json;
}

/**
 * Parses daemon.json and merges it with the flags. Sources: moby daemon/config/config.go; messages from Docker
 * 20.10.24.
 * @param text the file's content, or undefined if it doesn't exist
 * @throws DaemonConfigError
 */
export function daemonConfig(
	text: string | undefined,
	flags: DaemonFlags,
	era: Era,
	settings: Json = {}
): DaemonConfig {
	const written = text === undefined ? {} : readFile(text, flags, era);
	const file = { ...settings, ...decode(written) };
	const list = (key: string): string[] => (file[key] as string[] | undefined) ?? [];
	const labels = [...(flags.get('label') ?? []), ...list('labels')];
	const { resources } = validated(labels, list('node-generic-resources'), era);
	const conflict = conflictOf(labels);
	if (conflict !== undefined) throw new DaemonConfigError(conflict);
	const logDriver = (file['log-driver'] as string | undefined) || 'json-file';
	const logOptions = (file['log-opts'] as Record<string, string> | undefined) ?? {};
	const addressPools = poolsOf(file['default-address-pools']);
	startupCheck('failed to set log opts: ', () => {
		if (Object.keys(logOptions).length > 0) validateLogOptions(logDriver, logOptions);
	});
	startupCheck('Error initializing network controller: error obtaining controller instance: ', () =>
		validatePools(addressPools)
	);
	const hosts = flags.get('host') ?? list('hosts');
	// We don't simulate TLS. If it's enabled, drop the TCP listeners rather than leave them unprotected.
	const hasTls = file['tls'] === true || file['tlsverify'] === true;
	return {
		hosts: hosts.length === 0 ? ['unix://'] : hosts.filter((host) => !hasTls || /^(fd|unix):/.test(host)),
		logDriver,
		logOptions,
		labels,
		genericResources: resources,
		liveRestore: file['live-restore'] === true,
		debug: file['debug'] === true,
		addressPools,
		insecureRegistries: list('insecure-registries').map((registry) => registry.replace(/^https?:\/\//, '')),
		registryMirrors: list('registry-mirrors').map((mirror) => `${mirror.replace(/\/$/, '')}/`),
		minApiVersion: minApiVersionOf(file, era),
		swarmError: swarmIncompatibility(file),
		ignoredKeys: ignoredSettings(written, era)
	};
}

/**
 * Reads `min-api-version`, which lets Docker 29 accept older clients. Source: moby daemon/server/middleware/version.go.
 */
function minApiVersionOf(file: Json, { engine }: Era): string {
	const asked = file['min-api-version'] as string | undefined;
	if (asked === undefined) return engine.minApiVersion;
	if (/^\d+\.\d+$/.test(asked) && !isOlder(asked, OLDEST_API) && !isOlder(engine.apiVersion, asked)) return asked;
	throw new DaemonConfigError(
		`failed to start API server: invalid minimum API version (${asked}): must be between ${OLDEST_API} and ${engine.apiVersion}`
	);
}

/** Source: moby daemon/config/config_linux.go, IsSwarmCompatible. */
function swarmIncompatibility(file: Json): string | undefined {
	if (file['live-restore'] === true) return '--live-restore daemon configuration is incompatible with swarm mode';
	const usesNftables = file['firewall-backend'] === 'nftables' && file['iptables'] !== false;
	return usesNftables ? '--firewall-backend=nftables is incompatible with swarm mode' : undefined;
}

/** Creates the error for an invalid daemon.json. */
function configFileError(text: string): DaemonConfigError {
	return new DaemonConfigError(`unable to configure the Docker daemon with file ${CONFIG_FILE}: ${text}`);
}

function readFile(text: string, flags: DaemonFlags, era: Era): Json {
	const { strictJson } = era.capabilities;
	if (text.trim() === '') {
		if (strictJson) return {};
		throw configFileError('EOF');
	}
	const first = firstJson(text);
	const fault = strictJson ? (first.fault ?? first.after) : first.fault;
	if (fault !== undefined)
		throw configFileError(strictJson ? fault : fault.replace('unexpected end of JSON input', 'unexpected EOF'));
	const file: unknown = JSON.parse(text.slice(0, first.end));
	if (file === null) return {};
	if (typeof file !== 'object' || Array.isArray(file))
		throw configFileError(`json: cannot unmarshal ${kindOf(file)} into Go value of type map[string]interface {}`);
	validateKeys(flatten(file as Json), flags, era);
	return file as Json;
}

/** Flattens nested objects by one level, because dockerd allows options to be grouped under any key. */
function flatten(file: Json): Map<string, unknown> {
	const flat = new Map<string, unknown>();
	for (const [key, value] of Object.entries(file)) {
		if (kindOf(value) === 'object' && !isFlat(key))
			for (const [inner, innerValue] of Object.entries(value as Json)) flat.set(inner, innerValue);
		else flat.set(key, value);
	}
	return flat;
}

/**
 * Rejects unknown keys, and keys that are also set by a flag. We list them alphabetically, while dockerd's order is
 * random.
 */
function validateKeys(file: ReadonlyMap<string, unknown>, flags: DaemonFlags, era: Era): void {
	const unknown = [...file.keys()].filter((key) => !isOption(key, era.id)).sort();
	if (unknown.length > 0)
		throw configFileError(`the following directives don't match any configuration option: ${unknown.join(', ')}`);
	const conflicts = [...flags.keys()]
		.sort()
		.map((flag) => [flag, KEY_OF_FLAG.get(flag) ?? flag] as const)
		.filter(([, key]) => file.has(key) && key !== 'runtimes')
		.map(
			([flag, key]) => `${key}: (from flag: ${flagText(flag, flags.get(flag)!)}, from file: ${goText(file.get(key))})`
		);
	if (conflicts.length > 0)
		throw configFileError(
			`the following directives are specified both as a flag and in the configuration file: ${conflicts.join(', ')}`
		);
}

function flagText(flag: string, values: readonly string[]): string {
	return KEY_OF_FLAG.has(flag) ? `[${values.join(' ')}]` : values.join(' ');
}

/** Formats a JSON value like Go's `%v`. */
function goText(value: unknown): string {
	if (Array.isArray(value)) return `[${value.map(goText).join(' ')}]`;
	if (value === null) return '<nil>';
	if (typeof value !== 'object') return String(value);
	const pairs = Object.entries(value as Json).sort(([a], [b]) => (a < b ? -1 : 1));
	return `map[${pairs.map(([key, item]) => `${key}:${goText(item)}`).join(' ')}]`;
}

/** Returns the known options, and throws on the first value that has the wrong type. */
function decode(file: Json): Json {
	const result: Record<string, unknown> = {};
	for (const [key, value] of Object.entries(file)) {
		const type = OPTION_TYPES.get(key);
		if (type === undefined || value === null) continue;
		const fault = typeMismatch(value, type);
		if (fault)
			throw configFileError(
				`json: cannot unmarshal ${fault.kind} into Go struct field Config.${key} of type ${fault.type}`
			);
		result[key] = value;
	}
	return result;
}

function typeMismatch(value: unknown, type: string): { kind: string; type: string } | undefined {
	const kind = kindOf(value);
	if (type === '[]string') {
		if (!Array.isArray(value)) return { kind, type };
		const wrong: unknown = value.find((item) => typeof item !== 'string');
		return wrong === undefined ? undefined : { kind: kindOf(wrong), type: 'string' };
	}
	if (type === 'map[string]string') {
		if (kind !== 'object') return { kind, type };
		const wrong = Object.values(value as Json).find((item) => typeof item !== 'string');
		return wrong === undefined ? undefined : { kind: kindOf(wrong), type: 'string' };
	}
	const wanted: Readonly<Record<string, string>> = { string: 'string', bool: 'bool', int: 'number', int64: 'number' };
	const fits = wanted[type];
	return fits === undefined || fits === kind ? undefined : { kind, type };
}

function kindOf(value: unknown): string {
	if (Array.isArray(value)) return 'array';
	return typeof value === 'boolean' ? 'bool' : typeof value;
}

function validated(
	labels: readonly string[],
	resources: readonly string[],
	era: Era
): { resources: GenericResource[] } {
	const prefix = era.capabilities.mergedConfig
		? 'merged configuration validation from file and command line flags failed: '
		: 'configuration validation from file failed: ';
	const bad = labels.find((label) => !label.includes('='));
	if (bad !== undefined) throw configFileError(`${prefix}bad attribute format: ${bad}`);
	try {
		return { resources: parseResources(resources) };
	} catch (error) {
		if (error instanceof ResourceTextError) throw configFileError(`${prefix}${error.message}`);
		throw error;
	}
}

/** Returns an error message if a label has two different values. */
function conflictOf(labels: readonly string[]): string | undefined {
	const seen = new Map<string, string>();
	for (const label of labels) {
		const key = label.slice(0, label.indexOf('='));
		const known = seen.get(key);
		if (known !== undefined && known !== label) return `conflict labels for ${label} and ${known}`;
		seen.set(key, label);
	}
	return undefined;
}

function poolsOf(value: unknown): AddressPool[] {
	if (!Array.isArray(value)) return [];
	return value.map((item: { base?: unknown; size?: unknown }) => ({
		base: String(item.base ?? ''),
		size: Number(item.size ?? 0)
	}));
}

/** Runs a check, and reports its failure as a "failed to start daemon" error. */
function startupCheck(prefix: string, check: () => void): void {
	try {
		check();
	} catch (error) {
		if (!(error instanceof LogOptionError) && !(error instanceof RangeError)) throw error;
		throw new DaemonConfigError(`failed to start daemon: ${prefix}${error.message}`);
	}
}
