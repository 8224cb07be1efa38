import { significant } from './go-values.ts';

export { humanDuration } from '../../formats/go-units.ts';

/** Formats a size in decimal units, such as '1.98MB'. */
export function humanSize(bytes: number, digits = 4): string {
	return scaled(bytes, 1000, ['B', 'kB', 'MB', 'GB', 'TB', 'PB'], digits);
}

/** Formats a size in binary units, such as '23.54GiB'. */
export function bytesSize(bytes: number, space = ''): string {
	return scaled(bytes, 1024, ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'], 4, space);
}

function scaled(bytes: number, base: number, units: readonly string[], digits: number, space = ''): string {
	let size = bytes;
	let unit = 0;
	while (size >= base && unit < units.length - 1) {
		size /= base;
		unit++;
	}
	return significant(size, digits) + space + units[unit]!;
}

/**
 * Rewrites sizes and durations in the style of Docker 1.12, such as '5 MB' and '1 seconds'. Source: docker/go-units in
 * docker/docker v1.12.3.
 */
export function spacedUnits(text: string): string {
	return text.replace(/^1 second\b/, '1 seconds').replace(/(\d)([kMGTP]?B)\b/g, '$1 $2');
}

/** Returns the first 12 characters of an ID, without any `sha256:` prefix. */
export function shortId(id: string): string {
	const colon = id.indexOf(':');
	return (colon < 0 ? id : id.slice(colon + 1)).slice(0, 12);
}

/** Truncates text to `width` characters, including the trailing '…'. */
export function ellipsis(text: string, width: number): string {
	const runes = [...text];
	return runes.length <= width ? text : runes.slice(0, width - 1).join('') + '…';
}
