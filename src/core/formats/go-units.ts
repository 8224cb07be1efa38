/** Formats durations and sizes the way Docker does. Source: docker/go-units. */

/**
 * Formats an approximate duration, such as 'About a minute' or '6 minutes'.
 * @param roundsHours false to round hours down, as Docker did in 2015
 */
export function humanDuration(ms: number, roundsHours = true): string {
	const seconds = Math.trunc(ms / 1000);
	if (seconds < 1) return 'Less than a second';
	if (seconds === 1) return '1 second';
	if (seconds < 60) return `${seconds} seconds`;
	const minutes = Math.trunc(seconds / 60);
	if (minutes === 1) return 'About a minute';
	if (minutes < 60) return `${minutes} minutes`;
	const hours = Math.trunc(ms / 3_600_000 + (roundsHours ? 0.5 : 0));
	if (hours === 1) return 'About an hour';
	if (hours < 48) return `${hours} hours`;
	if (hours < 24 * 7 * 2) return `${Math.trunc(hours / 24)} days`;
	if (hours < 24 * 30 * 2) return `${Math.trunc(hours / 24 / 7)} weeks`;
	if (hours < 24 * 365 * 2) return `${Math.trunc(hours / 24 / 30)} months`;
	return `${Math.trunc(ms / 3_600_000 / 24 / 365)} years`;
}

/** Formats a size in decimal units, such as '16.2kB'. */
export function humanSize(bytes: number): string {
	return scaled(bytes, 1000, ['B', 'kB', 'MB', 'GB', 'TB', 'PB']);
}

/** Formats a size in binary units, such as '2.1 GiB'. */
export function bytesSize(bytes: number): string {
	return scaled(bytes, 1024, [' B', ' KiB', ' MiB', ' GiB', ' TiB', ' PiB']);
}

function scaled(bytes: number, base: number, units: readonly string[]): string {
	let size = bytes;
	let unit = 0;
	while (size >= base && unit < units.length - 1) {
		size /= base;
		unit++;
	}
	return `${Number(size.toPrecision(4))}${units[unit]!}`;
}
