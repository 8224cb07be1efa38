import { SwarmError } from '../error.ts';
import { DurationError, parseGoDuration } from '../../formats/go-duration.ts';

/**
 * Parses a Go duration into milliseconds. Error messages omit the quotes, as in Go before 1.15.
 * @throws SwarmError
 */
export function parseDuration(text: string): number {
	try {
		return parseGoDuration(text) / 1e6;
	} catch (error) {
		throw error instanceof DurationError ? new SwarmError(error.message.replaceAll('"', '')) : error;
	}
}

/**
 * True if the text is a valid `host:port`. rc1 uses a regular expression, and Swarm 1.2 uses SplitHostPort and checks
 * the port's range. Source: join.go.
 */
export function isAddress(text: string, dialect: 'rc1' | '1.2.5'): boolean {
	if (dialect === 'rc1') return /^[0-9a-zA-Z._-]+:[0-9]{1,5}$/.test(text);
	const match = /^(?:\[[^\]]*\]|[^:[\]]*):(\d+)$/.exec(text);
	const port = Number(match?.[1] ?? 0);
	return port >= 1 && port <= 65535;
}

/** Returns the value for `key` from a list of `key=value` options. */
export function clusterOption(options: readonly string[], key: string): string | undefined {
	return options.find((option) => option.startsWith(`${key}=`))?.slice(key.length + 1);
}

/** Reads a numeric option. An invalid number silently becomes 0. Source: cluster/options.go. */
export function numberOption(options: readonly string[], key: string, type: string): { value: number; ok: boolean } {
	const text = clusterOption(options, key);
	if (text === undefined) return { value: 0, ok: false };
	const value = type === 'int' ? (/^[+-]?\d+$/.test(text) ? Number(text) : 0) : Number(text) || 0;
	return { value, ok: true };
}
