import { isOlder } from '../../era/api-version.ts';

/** Identifies a MySQL or MariaDB server version. */
export interface Release {
	isMaria: boolean;
	version: string;
}

export type Conflict =
	/**
	 * From 8.0.35, MySQL allows downgrades within a release series, and reports other downgrades with a different error.
	 */
	'downgrade' | 'downgrade before 8.0.35' | 'downgrade to 5' | 'skipped version' | 'redo log' | 'other';

/** The only supported upgrade paths between major versions of MySQL. */
const UPGRADE_PATHS: readonly (readonly [from: string, to: RegExp])[] = [
	['5.7', /^8\.0$/],
	['8.4', /^9\./],
	['9.7', /^26\./]
];
const LONG_TERM = ['5.5', '5.6', '5.7', '8.0', '8.4', '9.7'];
/** MariaDB versions that introduced a redo log format that older versions can't read. */
const REDO_FORMATS = ['10.2', '10.3', '10.5', '10.8'];

/**
 * Returns why `server` can't open a data directory written by version `data`, or undefined if it can. Source: tests
 * with MySQL 8.0.33 and 9.6, and the MySQL and MariaDB upgrade manuals.
 */
export function conflictOf(data: Release, server: Release): Conflict | undefined {
	const [from, to] = [data.version, server.version].map(seriesOf) as [string, string];
	if (data.isMaria && !server.isMaria) return to === '5.7' ? 'redo log' : 'other';
	if (server.isMaria && !data.isMaria) return isOlder(from, '8.0') ? undefined : 'other';
	if (server.isMaria)
		return REDO_FORMATS.some((since) => isOlder(to, since) && !isOlder(from, since)) ? 'redo log' : undefined;
	// A tag without a patch number, such as 8.0-bookworm, is the latest release of its series, so it's not a downgrade.
	if (server.version === from) return undefined;
	if (versionId(server.version) < versionId(data.version)) {
		if (isOlder(to, '8.0')) return from === to ? undefined : isOlder(from, '8.0') ? 'other' : 'downgrade to 5';
		if (versionId(server.version) < 80035) return 'downgrade before 8.0.35';
		return from === to && LONG_TERM.includes(to) ? undefined : 'downgrade';
	}
	if (Number.parseInt(from) === Number.parseInt(to)) return undefined;
	if (UPGRADE_PATHS.some(([last, next]) => from === last && next.test(to))) return undefined;
	return isOlder(from, '5.7') ? 'other' : 'skipped version';
}

/** Converts a version to MySQL's numeric version ID, such as 80411 for 8.4.11. */
export function versionId(version: string): number {
	const [major = 0, minor = 0, patch = 0] = version.split('.').map(Number);
	return major * 10_000 + minor * 100 + patch;
}

function seriesOf(version: string): string {
	const [major, minor = '0'] = version.split('.');
	return `${major}.${minor}`;
}
