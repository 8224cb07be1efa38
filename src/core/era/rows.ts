import { isOlder, type ApiVersion } from './api-version.ts';
import { API_VERSIONS, atLeast, ERA_IDS, type EraId } from './era.ts';

/** The inclusive range of Docker versions that have a feature. An omitted bound means no limit. */
export interface VersionRange {
	readonly since?: EraId;
	readonly until?: EraId;
	/** The API version that introduced the feature. Docker versions with an older API don't have it. */
	readonly api?: ApiVersion;
}

/** A table row, such as a command or flag, whose availability and fields depend on the Docker version. */
export interface Versioned<Row> extends VersionRange {
	/**
	 * Field overrides for older Docker versions. Each entry applies to its version and all earlier ones. If entries
	 * conflict, the oldest applicable entry wins.
	 */
	readonly was?: Readonly<Partial<Record<EraId, Partial<Row>>>>;
}

const NEWEST_FIRST = [...ERA_IDS].reverse();

/** Returns true if Docker version `era` is within the range. */
export function isInEra(era: EraId, { since, until, api }: VersionRange): boolean {
	if (api !== undefined && isOlder(API_VERSIONS[era], api)) return false;
	return (since === undefined || atLeast(era, since)) && (until === undefined || atLeast(until, era));
}

/**
 * Returns the row with the overrides for Docker version `era` applied, or undefined if that version doesn't have the
 * row.
 */
export function rowForEra<Row extends Versioned<Row>>(era: EraId, row: Row): Row | undefined {
	if (!isInEra(era, row)) return undefined;
	const { was } = row;
	if (!was) return row;
	return NEWEST_FIRST.reduce((known, last) => (atLeast(last, era) ? { ...known, ...was[last] } : known), row);
}

/** Returns the rows that exist in Docker version `era`, with that version's overrides applied. */
export function rowsForEra<Row extends Versioned<Row>>(era: EraId, rows: readonly Row[]): Row[] {
	return rows.map((row) => rowForEra(era, row)).filter((row) => row !== undefined);
}

/**
 * A rule that rewrites an error message for a range of Docker versions. `today` matches the default version's wording,
 * and `then` is the replacement.
 */
export interface ErrorRewrite extends VersionRange {
	readonly today: RegExp;
	readonly then: string | ((found: string, group: string) => string);
}

/**
 * Rewrites an error message for Docker version `era`. Rules are applied in sequence, so each rule must match the
 * output of the earlier ones.
 */
export function rewriteError(era: EraId, text: string, messages: readonly ErrorRewrite[]): string {
	return messages
		.filter((message) => isInEra(era, message))
		.reduce((result, { today, then }) => result.replace(today, then as string), text);
}
