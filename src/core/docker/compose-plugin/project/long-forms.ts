import { absolutePath } from '../../../sim/fs/paths.ts';
import { goQuote } from '../../../formats/go-quote.ts';
import { LimitError, LIMITS } from '../../../sim/limits/limits.ts';
import { goString } from '../../compose/values.ts';
import { parseVolume } from '../../compose/volume-spec.ts';
import { emptyMap, isMap, type Yaml, type YamlMap } from '../../compose/yaml/read.ts';
import { CliError, ValueError } from '../../errors.ts';
import { cutPair } from '../../values/csv.ts';
import { parsePortMapping } from '../../values/port.ts';
import type { ReadContext } from './shape.ts';

/** Functions that expand Compose's short syntax to the long syntax. Source: compose-go transform. */

export function mapOf(entries: Record<string, Yaml>): YamlMap {
	return Object.assign(emptyMap(), entries);
}

export function listOf(value: Yaml): Yaml[] {
	return Array.isArray(value) ? value : [value];
}

/** Returns a transform that wraps a string as `{ [key]: string }`. */
export function under(key: string): (value: Yaml) => Yaml {
	return (value) => (typeof value === 'string' ? mapOf({ [key]: value }) : value);
}

/** Returns a transform that converts a list of names to a mapping, using `value()` for each entry. */
export function named(value: () => Yaml): (names: Yaml) => Yaml {
	return (names) =>
		Array.isArray(names) ? mapOf(Object.fromEntries(names.map((name) => [name as string, value()]))) : names;
}

/**
 * Returns a transform that converts `KEY: value` or `- KEY=value` entries to a string map.
 * @param absent the value to use for a key without a value
 */
export function pairs(absent: null | ''): (value: Yaml) => Yaml {
	return (value) => {
		const result = emptyMap();
		if (isMap(value))
			for (const [key, item] of Object.entries(value)) result[key] = item === null ? absent : goString(item);
		else for (const pair of (value as string[]).map(cutPair)) result[pair.key] = pair.value ?? absent;
		return result;
	};
}

/** Normalises `extra_hosts` to a list of 'host=address' strings. */
export function hosts(value: Yaml): Yaml {
	if (isMap(value)) {
		return Object.entries(value).flatMap(([host, all]) => listOf(all).map((address) => `${host}=${goString(address)}`));
	}
	return (value as string[]).map((pair) => (pair.includes('=') ? pair : pair.replace(':', '=')));
}

export function host(value: Yaml, place: ReadContext): Yaml {
	const check = (pair: string): string => {
		if (!pair.includes('=')) throw new ValueError(`invalid additional host, missing IP: ${pair}`);
		return pair;
	};
	return decoded(check)(value, { ...place, path: place.path.slice(0, -1) });
}

/** @throws ValueError */
export function fileMode(text: string): number {
	if (!/^[0-7]+$/.test(text)) throw new ValueError(`strconv.ParseInt: parsing ${goQuote(text)}: invalid syntax`);
	return parseInt(text, 8);
}

export function localPath(value: Yaml, { directory, home }: ReadContext): string {
	return absolutePath(
		directory,
		(value as string).replace(/^~(?=\/|$)/, () => home)
	);
}

export function buildContext(value: Yaml, place: ReadContext): Yaml {
	return isRemote(value as string) ? value : localPath(value, place);
}

export function isRemote(path: string): boolean {
	return /^(\w+:\/\/|git@|github\.com\/)/.test(path);
}

export function ports(value: Yaml): Yaml {
	const all: Yaml[] = [];
	for (const port of value as Yaml[]) {
		for (const long of isMap(port) ? [port] : portsOf(goString(port))) {
			if (all.push(mapOf({ mode: 'ingress', protocol: 'tcp', ...long })) > LIMITS.ports) throw new LimitError('ports');
		}
	}
	return all;
}

function portsOf(text: string): Record<string, Yaml>[] {
	return withCliErrors(() => parsePortMapping(text)).map(({ hostIp, hostPort, containerPort, protocol }) => ({
		...(hostIp === '' ? {} : { host_ip: hostIp }),
		...(hostPort === '' ? {} : { published: hostPort }),
		target: containerPort,
		protocol
	}));
}

export function volume(value: Yaml, place: ReadContext): Yaml {
	const long = typeof value === 'string' ? volumeOf(value) : mapOf(value as YamlMap);
	if (long['type'] === 'bind') {
		if (!long['source']) throw new CliError('invalid mount config for type "bind": field Source must not be empty');
		long['source'] = localPath(long['source'], place);
	}
	const target = long['target'] as string;
	if (target.startsWith('/')) long['target'] = absolutePath('/', target);
	return long;
}

function volumeOf(text: string): YamlMap {
	const long = withCliErrors(() => parseVolume(text)) as YamlMap;
	const options = (long[long['type'] as string] ??= emptyMap()) as YamlMap;
	const label = /:(?:[^:/]*,)?([zZ])(?:,[^:/]*)?$/.exec(text)?.[1];
	if (label !== undefined && long['type'] === 'bind') options['selinux'] = label;
	return long;
}

/** Converts the legacy form `external: {name: x}` to `name: x, external: true`. */
export function resource(value: Yaml, place: ReadContext): Yaml {
	if (!isMap(value) || !isMap(value['external'])) return value;
	const { name } = value['external'];
	if (name === undefined) return mapOf({ ...value, external: true });
	const path = place.path.join('.');
	place.warn(`${path}: external.name is deprecated. Please set name and external: true`);
	if ((value['name'] ?? name) !== name) throw new CliError(`${path}: name and external.name conflict; only use name`);
	return mapOf({ ...value, name, external: true });
}

/** Normalises a named volume. If a local volume binds a host directory, the directory's path is made absolute. */
export function namedVolume(value: Yaml, place: ReadContext): Yaml {
	const long = resource(value, place);
	const options = isMap(long) && long['driver'] === 'local' ? long['driver_opts'] : undefined;
	if (!isMap(options) || options['o'] !== 'bind' || typeof options['device'] !== 'string') return long;
	return mapOf({
		...(long as YamlMap),
		driver_opts: mapOf({ ...options, device: localPath(options['device'], place) })
	});
}

/** Returns a transform that parses string values, and reports failures as Compose's "decoding failed" error. */
export function decoded(parse: (text: string) => Yaml): (value: Yaml, place: ReadContext) => Yaml {
	return (value, { path: [section, name, ...rest] }) => {
		if (typeof value !== 'string') return value;
		const place = `${section}[${name}].${rest.join('.').replaceAll('.[', '[')}`;
		return withCliErrors(() => parse(value), `decoding failed due to the following error(s):\n\n'${place}' `);
	};
}

function withCliErrors<T>(parse: () => T, before = ''): T {
	try {
		return parse();
	} catch (error) {
		if (error instanceof ValueError) throw new CliError(before + error.message);
		throw error;
	}
}
