/** Formats a time as mm:ss.d, or as h:mm:ss.d from one hour on. If `tenths` is false, the fraction is omitted. */
export function formatClock(ms: number, tenths = true): string {
	const two = (n: number): string => String(n).padStart(2, '0');
	const all = Math.floor(ms / 100);
	const seconds = Math.floor(all / 10);
	const minutes = Math.floor(seconds / 60);
	const head = minutes < 60 ? two(minutes) : `${Math.floor(minutes / 60)}:${two(minutes % 60)}`;
	return `${head}:${two(seconds % 60)}${tenths ? `.${all % 10}` : ''}`;
}
