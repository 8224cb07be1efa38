import type { KeyPath } from '../../docker/compose/key-path.ts';
import { isMap, type Yaml } from '../../docker/compose/yaml/read.ts';
import { DurationError, parseGoDuration } from '../../formats/go-duration.ts';
import { nearestWord } from '../../lesson/lesson-error.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import type { Hints } from './hints.ts';
import { lineFinder, valueAt, type ParsedSource } from './parsed-sources.ts';
import { finding, KINDS, type DrillFinding } from '../report.ts';

export const HINTS_KEY = 'x-swarmlab';
/** Maximum value of the `starts` hint. The drill would time out on a service that takes much longer to start. */
const MAX_START_MS = 600_000;

/** The parser for each hint. A parser returns undefined if the value is invalid. */
const READERS: Readonly<Record<string, (value: Yaml | undefined) => Hints | undefined>> = {
	job: (value) => ifBoolean(value, (job) => ({ job })),
	alone: (value) => ifBoolean(value, (alone) => ({ alone })),
	rollback: (value) => ifBoolean(value, (rollback) => ({ rollback })),
	healthcheck: (value) => ifBoolean(value, (has) => ({ healthcheck: has && {} })),
	starts(value) {
		if (typeof value !== 'string') return undefined;
		try {
			const startsMs = Math.round(parseGoDuration(value) / 1e6);
			return startsMs >= 0 && startsMs <= MAX_START_MS ? { startsMs } : undefined;
		} catch (error) {
			if (error instanceof DurationError) return undefined;
			throw error;
		}
	},
	data(value) {
		const paths = [value].flat();
		if (!paths.every((path): path is string => typeof path === 'string' && path.startsWith('/'))) return undefined;
		return { data: paths.map((path) => absolutePath('/', path)) };
	}
};

/**
 * Parses a boolean hint. Also accepts the strings 'true' and 'false', because interpolated variables are always
 * strings.
 */
function ifBoolean(value: Yaml | undefined, make: (isOn: boolean) => Hints): Hints | undefined {
	if (value === true || value === 'true') return make(true);
	return value === false || value === 'false' ? make(false) : undefined;
}

/**
 * Adds a stack file's `x-swarmlab` settings to `hints`. A service's own block overrides the top-level block.
 * @param services the names of the services in all stack files
 * @returns a warning for each invalid hint
 */
export function readHints(part: ParsedSource, services: readonly string[], hints: Map<string, Hints>): DrillFinding[] {
	const reader = new HintReader(part, hints);
	reader.checkSpelling('', []);
	for (const key of reader.keysAt('', [HINTS_KEY], ['services', 'accept'])) {
		const place = [HINTS_KEY, key];
		if (key === 'accept') reader.readAccept('', place);
		else for (const name of reader.keysAt('', place, services)) reader.readService(name, [...place, name]);
	}
	for (const name of services) {
		reader.checkSpelling(name, ['services', name]);
		reader.readService(name, ['services', name, HINTS_KEY]);
	}
	return [...reader.findings.values()];
}

class HintReader {
	/** Warnings keyed by line and name, so that a mistake in a shared YAML anchor is reported only once. */
	readonly findings = new Map<string, DrillFinding>();
	private readonly lineOf: (place: KeyPath) => number;

	constructor(
		private readonly part: ParsedSource,
		private readonly hints: Map<string, Hints>
	) {
		this.lineOf = lineFinder([part]);
	}

	checkSpelling(service: string, place: KeyPath): void {
		for (const key of Object.keys(valueAt(this.part.content, place) ?? {}))
			if (key !== HINTS_KEY && nearestWord(key.toLowerCase(), [HINTS_KEY], 2))
				this.warn('unknownHint', service, [...place, key], [HINTS_KEY]);
	}

	/** Returns the allowed keys of the mapping at `place`, and warns about any other keys. */
	keysAt(service: string, place: KeyPath, allowed: readonly string[]): string[] {
		const value = valueAt(this.part.content, place) ?? null;
		if (value !== null && !isMap(value)) this.warn('hintValue', service, place, allowed);
		const keys = isMap(value) ? Object.keys(value) : [];
		for (const key of keys) if (!allowed.includes(key)) this.warn('unknownHint', service, [...place, key], allowed);
		return keys.filter((key) => allowed.includes(key));
	}

	readService(service: string, block: KeyPath): void {
		for (const key of this.keysAt(service, block, [...Object.keys(READERS), 'accept'])) {
			const place = [...block, key];
			const hint = READERS[key]?.(valueAt(this.part.filled, place));
			if (hint) this.add(service, hint);
			else if (key === 'accept') this.readAccept(service, place);
			else this.warn('hintValue', service, place);
		}
	}

	/**
	 * Reads the `accept` hint. Variables in its reasons aren't interpolated, because the reasons are printed in the
	 * report.
	 */
	readAccept(service: string, place: KeyPath): void {
		// `invalid-file` can't be accepted, because no tests can run on a file that Docker rejects.
		const allowed = KINDS.filter((kind) => kind !== 'invalid-file');
		const accept = new Map(this.hints.get(service)?.accept);
		const value = valueAt(this.part.content, place);
		for (const [i, item] of [value].flat().entries()) {
			const outer = Array.isArray(value) ? [...place, String(i)] : place;
			for (const [name, reason] of isMap(item) ? Object.entries(item) : [[item, null]]) {
				const kind = allowed.find((one) => one === name);
				if (typeof name !== 'string') this.warn('hintValue', service, outer, [], 'accept');
				else if (!kind) this.warn('unknownHint', service, [...outer, name], allowed);
				else if (typeof reason === 'string') accept.set(kind, reason.trim());
				else if (reason === null || reason === true) accept.set(kind, '');
				else this.warn('hintValue', service, [...outer, name], [], 'accept');
			}
		}
		this.add(service, { accept });
	}

	private add(service: string, hint: Hints): void {
		const before = this.hints.get(service);
		// Don't let `healthcheck: true` overwrite the more detailed health check from the Dockerfile.
		if (!hint.healthcheck || !before?.healthcheck) this.hints.set(service, { ...before, ...hint });
	}

	private warn(
		cause: 'unknownHint' | 'hintValue',
		service: string,
		place: KeyPath,
		allowed: readonly string[] = [],
		name = place.at(-1)!
	): void {
		const line = this.lineOf(place);
		this.findings.set(`${line} ${name}`, finding(cause, 'warning', line, { service, name, detail: allowed.join(' ') }));
	}
}
