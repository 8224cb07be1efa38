import { isOlder } from '../../era/api-version.ts';

/** Who has last used a data directory, or wants to. */
export interface Release {
	isMaria: boolean;
	version: string;
}

export type Conflict =
	/** MySQL 8.0.35 and later go back within their series. */
	'downgrade' | 'downgrade before 8.0.35' | 'downgrade to 5' | 'skipped version' | 'redo log' | 'other';

/** Each of these is the only way from one major version of MySQL to the next. */
const STEPS: readonly (readonly [from: string, to: RegExp])[] = [
	['5.7', /^8\.0$/],
	['8.4', /^9\./],
	['9.7', /^26\./]
];
const LONG_TERM = ['5.5', '5.6', '5.7', '8.0', '8.4', '9.7'];
/** Versions of MariaDB that began to write a redo log that older ones can't read. */
const REDO_FORMATS = ['10.2', '10.3', '10.5', '10.8'];

/** Why a server can't open data. Source: MySQL 8.0.33 and 9.6 with each other's data, and both projects' manuals on upgrades. */
export function conflictOf(data: Release, server: Release): Conflict | undefined {
	const [from, to] = [data.version, server.version].map(seriesOf) as [string, string];
	if (data.isMaria && !server.isMaria) return to === '5.7' ? 'redo log' : 'other';
	if (server.isMaria && !data.isMaria) return isOlder(from, '8.0') ? undefined : 'other';
	if (server.isMaria)
		return REDO_FORMATS.some((since) => isOlder(to, since) && !isOlder(from, since)) ? 'redo log' : undefined;
	// A tag such as 8.0-bookworm means the latest of its series.
	if (server.version === from) return undefined;
	if (numberOf(server.version) < numberOf(data.version)) {
		if (isOlder(to, '8.0')) return from === to ? undefined : isOlder(from, '8.0') ? 'other' : 'downgrade to 5';
		if (numberOf(server.version) < 80035) return 'downgrade before 8.0.35';
		return from === to && LONG_TERM.includes(to) ? undefined : 'downgrade';
	}
	if (Number.parseInt(from) === Number.parseInt(to)) return undefined;
	if (STEPS.some(([last, next]) => from === last && next.test(to))) return undefined;
	return isOlder(from, '5.7') ? 'other' : 'skipped version';
}

/** 80411 for 8.4.11 */
export function numberOf(version: string): number {
	const [major = 0, minor = 0, patch = 0] = version.split('.').map(Number);
	return major * 10_000 + minor * 100 + patch;
}

function seriesOf(version: string): string {
	const [major, minor = '0'] = version.split('.');
	return `${major}.${minor}`;
}
