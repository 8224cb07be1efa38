import { isOlder, type ApiVersion } from './api-version.ts';
import { API_VERSIONS, atLeast, ERA_IDS, type EraId } from './era.ts';

/** The first and the last version of Docker that have something; without them, all versions do. */
export interface Dates {
	readonly since?: EraId;
	readonly until?: EraId;
	/** The API version that brought it. Docker versions that only know older ones don't have it. */
	readonly api?: ApiVersion;
}

/** A row of a table: when Docker had it, and what was different about it up to some version. */
export interface Dated<Row> extends Dates {
	/** By the last version that had it so. Versions before that had it so, too, unless they say otherwise. */
	readonly was?: Readonly<Partial<Record<EraId, Partial<Row>>>>;
}

const NEWEST_FIRST = [...ERA_IDS].reverse();

/** Whether a row is part of an era. */
export function isIn(era: EraId, { since, until, api }: Dates): boolean {
	if (api !== undefined && isOlder(API_VERSIONS[era], api)) return false;
	return (since === undefined || atLeast(era, since)) && (until === undefined || atLeast(until, era));
}

/** A row as an era has it; undefined when it doesn't. */
export function asOf<Row extends Dated<Row>>(era: EraId, row: Row): Row | undefined {
	if (!isIn(era, row)) return undefined;
	const { was } = row;
	if (!was) return row;
	return NEWEST_FIRST.reduce((known, last) => (atLeast(last, era) ? { ...known, ...was[last] } : known), row);
}

/** What an era has of a table. */
export function rowsOf<Row extends Dated<Row>>(era: EraId, rows: readonly Row[]): Row[] {
	return rows.map((row) => asOf(era, row)).filter((row) => row !== undefined);
}

/** What the default version says in an error (`today`), and what the versions of this row say instead. */
export interface Message extends Dates {
	readonly today: RegExp;
	readonly then: string | ((found: string, group: string) => string);
}

/** An error in the words of an era. Newest rows come first, as each begins with what the one before made of it. */
export function reworded(era: EraId, text: string, messages: readonly Message[]): string {
	return messages
		.filter((message) => isIn(era, message))
		.reduce((said, { today, then }) => said.replace(today, then as string), text);
}
