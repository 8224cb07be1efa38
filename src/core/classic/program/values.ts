import { SwarmError } from '../error.ts';
import { DurationFault, parseGoDuration } from '../../formats/go-duration.ts';

/** In milliseconds. @throws SwarmError in the words of Go before 1.15, which had no quotes */
export function parseDuration(text: string): number {
	try {
		return parseGoDuration(text) / 1e6;
	} catch (error) {
		throw error instanceof DurationFault ? new SwarmError(error.message.replaceAll('"', '')) : error;
	}
}

/** 1.2 asks Go's SplitHostPort and for a port from 1 to 65535; rc1 had an expression. Source: join.go of both. */
export function isAddress(text: string, dialect: 'rc1' | '1.2.5'): boolean {
	if (dialect === 'rc1') return /^[0-9a-zA-Z._-]+:[0-9]{1,5}$/.test(text);
	const match = /^(?:\[[^\]]*\]|[^:[\]]*):(\d+)$/.exec(text);
	const port = Number(match?.[1] ?? 0);
	return port >= 1 && port <= 65535;
}

/** `key=value` options of a cluster driver. @returns the value of one, as text */
export function clusterOption(options: readonly string[], key: string): string | undefined {
	return options.find((option) => option.startsWith(`${key}=`))?.slice(key.length + 1);
}

/** What cannot be read as a number is 0, silently. Source: cluster/options.go. */
export function numberOption(options: readonly string[], key: string, type: string): { value: number; ok: boolean } {
	const text = clusterOption(options, key);
	if (text === undefined) return { value: 0, ok: false };
	const value = type === 'int' ? (/^[+-]?\d+$/.test(text) ? Number(text) : 0) : Number(text) || 0;
	return { value, ok: true };
}
