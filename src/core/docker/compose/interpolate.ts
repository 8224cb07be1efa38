import { CliError } from '../errors.ts';
import { goQuote } from '../../formats/go-quote.ts';
import { atPath, type KeyPath } from './key-path.ts';
import { substitute, InterpolationError, type Lookup } from './template.ts';
import { Float } from './yaml/scalar.ts';
import { emptyMap, isMap, type Yaml, type YamlMap } from './yaml/read.ts';

/** Expands the variables in every string value of a file. @throws CliError with the path of the invalid value */
export function interpolate(file: YamlMap, lookup: Lookup): YamlMap {
	return mapStrings(file, (value, path, place) => atPath(place, () => interpolateString(value, path, lookup)));
}

type StringMapper = (text: string, path: readonly string[], place: KeyPath) => Yaml;

/**
 * Returns a copy of the file with `change` applied to every string value. The callback gets two key paths: one with
 * `[]` for list items, and one with their indexes.
 */
export function mapStrings(file: YamlMap, change: StringMapper): YamlMap {
	return walk(file, [], [], change) as YamlMap;
}

function walk(value: Yaml, path: readonly string[], place: KeyPath, change: StringMapper): Yaml {
	if (typeof value === 'string') return change(value, path, place);
	if (Array.isArray(value)) return value.map((item, i) => walk(item, [...path, '[]'], [...place, `${i}`], change));
	if (!isMap(value)) return value;
	const result = emptyMap();
	for (const key of Object.keys(value).sort()) result[key] = walk(value[key]!, [...path, key], [...place, key], change);
	return result;
}

function interpolateString(value: string, path: readonly string[], lookup: Lookup): Yaml {
	let replaced: string;
	try {
		replaced = substitute(value, lookup);
	} catch (error) {
		if (!(error instanceof InterpolationError)) throw error;
		throw new CliError(
			`invalid interpolation format for ${path.join('.')}: ${goQuote(error.message)}; you may need to escape any $ with another $`
		);
	}
	if (replaced === value) return value;
	const cast = CASTS.find(([pattern]) => matches(pattern.split('.'), path))?.[1];
	return cast ? castAt(path, cast, replaced) : replaced;
}

/** Casts an interpolated string to its field's type. @throws CliError with the field's path */
export function castAt(path: readonly string[], cast: Cast, text: string): Yaml {
	try {
		return cast(text);
	} catch (error) {
		if (!(error instanceof CliError)) throw error;
		throw new CliError(
			`error while interpolating ${path.join('.')}: failed to cast to expected type: ${error.message}`
		);
	}
}

function matches(pattern: readonly string[], path: readonly string[]): boolean {
	// Like Docker, join and re-split the path, so a key that contains dots counts as several segments.
	const parts = path.join('.').split('.');
	return pattern.length === parts.length && pattern.every((part, i) => part === '*' || part === parts[i]);
}

export type Cast = (text: string) => Yaml;

export const toInt: Cast = (value) => {
	if (!/^[-+]?\d+$/.test(value)) throw new CliError(`strconv.Atoi: parsing ${goQuote(value)}: invalid syntax`);
	if (Math.abs(Number(value)) > 2 ** 63) {
		throw new CliError(`strconv.Atoi: parsing ${goQuote(value)}: value out of range`);
	}
	return Number(value);
};

export const toFloat: Cast = (value) => {
	if (!/^[-+]?(\.\d+|\d+(\.\d*)?)([eE][-+]?\d+)?$/.test(value)) {
		throw new CliError(`strconv.ParseFloat: parsing ${goQuote(value)}: invalid syntax`);
	}
	return new Float(Number(value));
};

export const toBoolean: Cast = (value) => {
	if (['y', 'yes', 'true', 'on'].includes(value.toLowerCase())) return true;
	if (['n', 'no', 'false', 'off'].includes(value.toLowerCase())) return false;
	throw new CliError(`invalid boolean: ${value}`);
};

/**
 * The fields whose interpolated strings are cast to numbers or booleans. Source: docker/cli
 * cli/compose/loader/interpolate.go.
 */
const CASTS: readonly (readonly [string, Cast])[] = [
	['services.*.configs.[].mode', toInt],
	['services.*.secrets.[].mode', toInt],
	['services.*.healthcheck.retries', toInt],
	['services.*.healthcheck.disable', toBoolean],
	['services.*.deploy.replicas', toInt],
	['services.*.deploy.update_config.parallelism', toInt],
	['services.*.deploy.update_config.max_failure_ratio', toFloat],
	['services.*.deploy.rollback_config.parallelism', toInt],
	['services.*.deploy.rollback_config.max_failure_ratio', toFloat],
	['services.*.deploy.restart_policy.max_attempts', toInt],
	['services.*.deploy.placement.max_replicas_per_node', toInt],
	['services.*.ports.[].target', toInt],
	['services.*.ports.[].published', toInt],
	['services.*.ulimits.*', toInt],
	['services.*.ulimits.*.hard', toInt],
	['services.*.ulimits.*.soft', toInt],
	['services.*.privileged', toBoolean],
	['services.*.oom_score_adj', toInt],
	['services.*.read_only', toBoolean],
	['services.*.stdin_open', toBoolean],
	['services.*.tty', toBoolean],
	['services.*.volumes.[].read_only', toBoolean],
	['services.*.volumes.[].volume.nocopy', toBoolean],
	['networks.*.external', toBoolean],
	['networks.*.internal', toBoolean],
	['networks.*.attachable', toBoolean],
	['volumes.*.external', toBoolean],
	['secrets.*.external', toBoolean],
	['configs.*.external', toBoolean]
];
