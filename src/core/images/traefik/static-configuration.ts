import { FileError } from '../../sim/fs/files.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import { attempt, byName, TraefikError, type EntryPoint, type StaticConfiguration } from './configuration.ts';
import { Decoder, fieldNamed, treeOf, treeOfFile } from './decode.ts';
import { staticSchema, type Field } from './schema.ts';
import type { Version } from './version.ts';

/** The default entry point for Traefik's API and /ping. */
export const INTERNAL_ENTRY_POINT = 'traefik';

export interface LoadedConfig {
	configuration: StaticConfiguration;
	source: 'file' | 'args' | 'env';
	/** The path of the configuration file, if `source` is 'file'. */
	path?: string;
}

/**
 * Loads the static configuration from the first available source: a file, flags, or environment variables. Sources
 * aren't merged.
 * @throws TraefikError
 */
export function loadStatic(sys: ContainerSys, args: readonly string[], version: Version): LoadedConfig {
	const schema = staticSchema(version);
	const decoder = new Decoder(sys.machine.sim.notes, 'static');
	const flags = parseFlags(args, schema);
	const path = findFile(sys, flags.find(([name]) => name.toLowerCase() === 'configfile')?.[1]);
	if (path !== undefined)
		return {
			configuration: decoder.decode(treeOfFile(path, readFile(sys, path), schema), schema),
			source: 'file',
			path
		};
	const variables = [...sys.env]
		.map(([name, value]) => [name.toLowerCase().split('_'), value] as const)
		.filter(([[prefix, first = '']]) => prefix === 'traefik' && fieldNamed(schema, first))
		.map(([names, value]) => [names.slice(1).join('.'), value] as const);
	const source = args.length > 0 ? 'args' : 'env';
	const configuration = attempt(() =>
		decoder.decode<StaticConfiguration>(treeOf(source === 'args' ? flags : variables), schema)
	);
	if (!(configuration instanceof TraefikError)) return { configuration, source };
	throw new TraefikError(
		`failed to decode configuration from ${source === 'args' ? 'flags' : 'environment variables'}: ${configuration.message}`
	);
}

/**
 * Parses flags into name-value pairs. Accepts `--name=value`, and `--name value` for non-boolean settings. Repeating a
 * list flag appends to the list.
 */
function parseFlags(args: readonly string[], schema: readonly Field[]): [name: string, value: string][] {
	const flags: [string, string][] = [];
	for (const rest = [...args]; rest[0]?.startsWith('-');) {
		const word = rest.shift()!;
		const [, name, given] = /^--?([^-=][^=]*)(?:=(.*))?$/s.exec(word) ?? [];
		if (name === undefined) throw new TraefikError(`bad flag syntax: ${word}`);
		const kind = kindAt(schema, name.split('.'));
		const takesNext = kind !== undefined && ['text', 'number', 'duration', 'texts'].includes(kind);
		const isValueNext = takesNext || (kind === 'anything' && rest[0]?.startsWith('-') === false);
		const value = given ?? (isValueNext ? (rest.shift() ?? '') : 'true');
		const earlier = kind === 'texts' && flags.find(([other]) => other.toLowerCase() === name.toLowerCase());
		if (earlier) earlier[1] += `,${value}`;
		else flags.push([name, value]);
	}
	return flags;
}

function kindAt(fields: readonly Field[], [first = '', ...rest]: readonly string[]): Field['kind'] | undefined {
	const field = fieldNamed(fields, first);
	if (!field || rest.length === 0 || field.kind === 'anything') return field?.kind;
	return kindAt(field.fields, field.kind === 'map' ? rest.slice(1) : rest);
}

function findFile({ machine: { files }, cwd }: ContainerSys, given: string | undefined): string | undefined {
	const defaultPaths = ['/etc/traefik/traefik', 'traefik'].flatMap((base) =>
		['toml', 'yaml', 'yml'].map((extension) => `${base}.${extension}`)
	);
	return [...(given ? [given] : []), ...defaultPaths]
		.map((path) => absolutePath(cwd, path))
		.find((path) => files.exists(path));
}

/**
 * Reads a file.
 * @throws TraefikError with Go's error message
 */
export function readFile({ machine, cwd }: ContainerSys, path: string): string {
	try {
		return machine.files.read(absolutePath(cwd, path));
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		throw new TraefikError(`${error.code === 'EISDIR' ? 'read' : 'open'} ${path}: ${error.text.toLowerCase()}`);
	}
}

/**
 * Returns the configured entry points, plus the defaults that Traefik adds. Source: static_config.go,
 * SetEffectiveConfiguration.
 */
export function entryPointsOf({ entryPoints, api, ping, metrics }: StaticConfiguration): Record<string, EntryPoint> {
	const all = Object.assign(byName<EntryPoint>(), entryPoints);
	if (Object.keys(all).every((name) => name === INTERNAL_ENTRY_POINT)) all.http = { address: ':80' };
	const pingsThere = ping && !ping.manualRouting && (ping.entryPoint ?? INTERNAL_ENTRY_POINT) === INTERNAL_ENTRY_POINT;
	if (api?.insecure || pingsThere || (metrics && 'prometheus' in metrics))
		all[INTERNAL_ENTRY_POINT] ??= { address: ':8080' };
	return all;
}

/** Extracts the port from an entry point address such as ':80', '0.0.0.0:80' or ':80/tcp'. */
export function portOf({ address = '' }: EntryPoint): string | undefined {
	return /:(\w*)(\/tcp|\/udp)?$/i.exec(address)?.[1];
}
