/**
 * The colour and pattern of a service, assigned in order of creation. While five other services have the
 * colours, the patterns repeat in grey.
 */
export interface ServiceStyle {
	/** CSS colour of the service's bar. `soft` is a paler shade for the background of running tasks. */
	fill: string;
	soft: string;
	/** CSS colour of text on `fill`. */
	onFill: string;
	/** Name of the pattern drawn over the service's bar, or '' for a solid colour. */
	pattern: '' | 'slanted' | 'upright' | 'dots' | 'rising';
}

const PATTERNS = ['', 'slanted', 'upright', 'dots', 'rising'] as const;
/** --d4 comes before --d3, because --d3 is a blue that is easy to confuse with --d1. */
const HUES = ['--d1', '--d2', '--d4', '--d3', '--d5'] as const;

export function serviceStyle(order: number): ServiceStyle {
	const place = ((order % 5) + 5) % 5;
	const hue = order < 5 ? HUES[place]! : '--d6';
	const soft =
		order === 0
			? 'var(--d1-soft)'
			: order === 1
				? 'var(--d2-soft)'
				: `color-mix(in srgb, var(${hue}) 15%, var(--panel))`;
	return {
		fill: `var(${hue})`,
		soft,
		onFill: hue === '--d1' ? 'var(--on-solid)' : 'var(--on-honey)',
		pattern: PATTERNS[place]!
	};
}
