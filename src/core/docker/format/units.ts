import { significant } from './go-values.ts';

export { humanDuration } from '../../formats/go-units.ts';

/** '1.98MB': powers of 1000. */
export function humanSize(bytes: number, digits = 4): string {
	return scaled(bytes, 1000, ['B', 'kB', 'MB', 'GB', 'TB', 'PB'], digits);
}

/** '23.54GiB': powers of 1024. */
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

/** As the clients of 1.12 worded them. Source: docker/go-units as vendored by docker/docker v1.12.3. */
export function spacedUnits(text: string): string {
	return text.replace(/^1 second\b/, '1 seconds').replace(/(\d)([kMGTP]?B)\b/g, '$1 $2');
}

/** The first twelve characters of an ID; what follows `sha256:` for digests. */
export function shortId(id: string): string {
	const colon = id.indexOf(':');
	return (colon < 0 ? id : id.slice(colon + 1)).slice(0, 12);
}

/** Cut to `width` characters, the last one being '…'. */
export function ellipsis(text: string, width: number): string {
	const runes = [...text];
	return runes.length <= width ? text : runes.slice(0, width - 1).join('') + '…';
}
