/** Matches strings that could be enum values. */
const WORD = /^[a-z][a-z_-]{0,23}$/i;
const TIME = /^\d{4}-\d\d-\d\dT/;
/** Longer strings can't be enum values or timestamps, so they skip the regexes on this hot path. */
const LONG = 40;

/**
 * Reduces a value to the features that matter for validation. Values with the same shape are either all valid or all invalid,
 * except for out-of-range numbers and malformed timestamps.
 */
export function shapeOf(value: unknown): string {
	switch (typeof value) {
		case 'string':
			if (value.length > LONG) return 's';
			return value === '' ? 'e' : WORD.test(value) ? `'${value}'` : TIME.test(value) ? `t${value.length}` : 's';
		case 'number':
			return Number.isInteger(value) ? (value < 0 ? '-' : 'i') : 'f';
		case 'object': {
			if (value === null) return 'n';
			if (Array.isArray(value)) return `[${[...new Set(value.map(shapeOf))].join()}]`;
			let shape = '{';
			for (const key in value) shape += `${key}:${shapeOf((value as Record<string, unknown>)[key])},`;
			return `${shape}}`;
		}
		default:
			return typeof value;
	}
}
