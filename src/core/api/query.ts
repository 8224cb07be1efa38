import type { Era } from '../era/era.ts';
import { jsonSyntaxError } from '../formats/json-syntax.ts';
import { compareBytes } from './compact.ts';
import { ApiError } from './error.ts';
import type { Filters } from './wire/filters.ts';
import { percentDecode } from '../formats/lenient.ts';

/** A parsed URL query string. */
export class Query {
	private readonly values = new Map<string, string[]>();

	private readonly capabilities: Era['capabilities'];

	constructor(text: string, era: Era) {
		this.capabilities = era.capabilities;
		for (const pair of text.split('&')) {
			if (pair === '') continue;
			const at = pair.indexOf('=');
			const key = decode(at < 0 ? pair : pair.slice(0, at));
			const list = this.values.get(key);
			const value = at < 0 ? '' : decode(pair.slice(at + 1));
			if (list) list.push(value);
			else this.values.set(key, [value]);
		}
	}

	has(key: string): boolean {
		return this.values.has(key);
	}

	get(key: string): string {
		return this.values.get(key)?.[0] ?? '';
	}

	all(key: string): readonly string[] {
		return this.values.get(key) ?? [];
	}

	/** Source: moby api/server/httputils/form.go, BoolValue. */
	flag(key: string, defaultValue = false): boolean {
		if (!this.has(key)) return defaultValue;
		return !['', '0', 'no', 'false', 'none'].includes(this.get(key).trim().toLowerCase());
	}

	/**
	 * Parses a boolean parameter like Go's strconv.ParseBool.
	 * @throws ApiError
	 */
	strictFlag(key: string, isExplained = false): boolean {
		const text = this.get(key);
		if (text === '') return false;
		if (!/^(1|0|[tTfF]|true|True|TRUE|false|False|FALSE)$/.test(text)) {
			const why = isExplained ? `: strconv.ParseBool: parsing "${text}": invalid syntax` : '';
			throw new ApiError('invalid', `invalid value for ${key}: ${text}${why}`);
		}
		return /^[1tT]/.test(text);
	}

	/**
	 * Parses an integer parameter, or returns undefined if it's missing.
	 * @throws ApiError with the message of Go's strconv.Atoi
	 */
	integer(key: string): number | undefined {
		const text = this.get(key);
		if (text === '') return undefined;
		if (!/^[+-]?\d+$/.test(text)) {
			throw new ApiError(this.capabilities.badValue, `strconv.Atoi: parsing "${text}": invalid syntax`);
		}
		return Number(text);
	}

	/**
	 * Parses the `version` parameter, which is the object version that an update is based on.
	 * @throws ApiError if it isn't a number
	 */
	version(kind: string): number {
		const text = this.get('version');
		if (/^\d+$/.test(text)) return Number(text);
		// For secrets and configs, Docker's message doesn't include the invalid value.
		if (kind === 'secret' || kind === 'config') throw new ApiError('invalid', `invalid ${kind} version`);
		const why = `strconv.ParseUint: parsing "${text}": invalid syntax`;
		throw new ApiError('invalid', `invalid ${kind} version '${text}': ${why}`);
	}

	/**
	 * Parses a Unix timestamp of the form "<seconds>.<nanoseconds>". Source: moby api/types/time/timestamp.go,
	 * ParseTimestamps.
	 */
	seconds(key: string): number | undefined {
		const text = this.get(key);
		if (text === '') return undefined;
		if (!/^-?\d+(\.\d+)?$/.test(text)) {
			throw new ApiError('system', `strconv.ParseInt: parsing "${text}": invalid syntax`);
		}
		return Number(text);
	}

	/**
	 * Parses the JSON in the `filters` parameter (see wire/filters.ts).
	 * @param kind the error kind for invalid filters in Docker 20.10 and older, where it depends on the route
	 * @throws ApiError
	 */
	filters(kind: 'invalid' | 'system' = 'system'): Filters {
		const text = this.get('filters');
		if (text === '') return {};
		const bad = (message: string): ApiError =>
			this.capabilities.strictQueries ? new ApiError('invalid', 'invalid filter') : new ApiError(kind, message);
		const fault = jsonSyntaxError(text);
		if (fault !== undefined) throw bad(fault);
		const parsed = JSON.parse(text) as unknown;
		if (parsed === null && !this.capabilities.strictQueries) return {};
		const wrong = (value: unknown, type: string): ApiError =>
			bad(`json: cannot unmarshal ${kindOf(value)} into Go value of type ${type}`);
		if (typeof parsed !== 'object' || parsed === null || Array.isArray(parsed))
			throw wrong(parsed, 'map[string]map[string]bool');
		const filters: Record<string, readonly string[]> = {};
		for (const [key, values] of Object.entries(parsed) as [string, unknown][]) {
			if (Array.isArray(values)) filters[key] = values.map(String).sort(compareBytes);
			else if (typeof values === 'object' && values !== null) {
				for (const value of Object.values(values)) if (typeof value !== 'boolean') throw wrong(value, 'bool');
				filters[key] = Object.keys(values).sort(compareBytes);
			} else throw wrong(values, 'map[string]bool');
		}
		return filters;
	}
}

function kindOf(value: unknown): string {
	if (Array.isArray(value)) return 'array';
	return typeof value === 'boolean' ? 'bool' : typeof value;
}

function decode(text: string): string {
	return percentDecode(text.replaceAll('+', ' ')) ?? text;
}
