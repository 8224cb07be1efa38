import { ApiError } from './error.ts';
import { matchLabels } from './filters.ts';
import type { Filters } from './wire/filters.ts';
import type { Era } from '../era/era.ts';
import { DurationError, parseGoDuration } from '../formats/go-duration.ts';

export type PruneFilter = (labels: Readonly<Record<string, string>> | null | undefined, createdMs: number) => boolean;

/**
 * Returns a predicate that selects the objects to prune, using the `until`, `label` and `label!` filters. Source: moby
 * daemon/prune.go, getUntilFromPruneFilters and matchLabels (v20.10.24 and v28.2.2).
 * @throws ApiError
 */
export function pruneFilter(era: Era, filters: Filters, nowMs: number): PruneFilter {
	const until = filters['until'];
	const kind = era.capabilities.badValue;
	if (until && until.length > 1) throw new ApiError(kind, 'more than one until filter specified');
	const text = until?.[0];
	const untilMs = text === undefined ? Infinity : parseTimestampMs(text, nowMs);
	if (untilMs === undefined) throw new ApiError(kind, `failed to parse value as time or duration: "${text ?? ''}"`);
	const unwanted = filters['label!'] ?? [];
	return (given, createdMs) => {
		const labels = given ?? {};
		if (createdMs > untilMs || !matchLabels(filters, 'label', labels)) return false;
		return unwanted.length === 0 || !matchLabels(filters, 'label!', labels);
	};
}

/**
 * Parses a date, a Unix timestamp or a duration before now, and returns Unix time in ms. Source: moby
 * api/types/time/timestamp.go, GetTimestamp.
 */
function parseTimestampMs(text: string, nowMs: number): number | undefined {
	if (/^-?\d+(\.\d+)?$/.test(text)) return Number(text) * 1000;
	try {
		return Math.floor((nowMs - parseGoDuration(text) / 1e6) / 1000) * 1000;
	} catch (error) {
		if (!(error instanceof DurationError)) throw error;
	}
	const date = /^(\d{4}-\d\d-\d\d)(?:T(\d\d)(:\d\d)?(:\d\d(?:\.\d+)?)?)?(Z|[-+]\d\d:\d\d)?$/.exec(text);
	if (!date) return undefined;
	const [, day, hour = '00', minute = ':00', second = ':00', zone = 'Z'] = date;
	const ms = Date.parse(`${day}T${hour}${minute}${second.slice(0, 7)}${zone}`);
	return Number.isNaN(ms) ? undefined : ms;
}
