/** Hue and pattern of a service, by order of creation: five of each, then the same patterns in grey. */
export interface ServiceLook {
	/** CSS colour of its bar, and the soft one of its running tasks. */
	fill: string;
	soft: string;
	/** Name of the pattern over the bar; '' for plain. */
	pattern: '' | 'slanted' | 'upright' | 'dots' | 'rising';
}

const PATTERNS = ['', 'slanted', 'upright', 'dots', 'rising'] as const;
/** The second blue comes late, because it's close to the first. */
const HUES = ['--d1', '--d2', '--d4', '--d3', '--d5'] as const;

export function serviceLook(order: number): ServiceLook {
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
		pattern: PATTERNS[place]!
	};
}
