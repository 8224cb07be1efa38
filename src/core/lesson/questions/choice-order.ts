import { splitChoice } from './choice-text.ts';
import type { ChoiceOrder } from './shown-order.ts';
import type { YamlBlock } from '../yaml/yaml-block.ts';

const NUMBERS = 'none one two three four five six seven eight nine ten eleven twelve'.split(' ');
const SECONDS: Readonly<Record<string, number>> = { ms: 0.001, s: 1, second: 1, minute: 60, hour: 3600, day: 86_400 };
const TIMES = new Map([
	['immediately', 0],
	['never', Infinity]
]);
const AMOUNT =
	/^(?:(?:about|after|all|in|just|only|still) )*([\d.]+|[a-z]+) ?(?:(ms|s|second|minute|hour|day)s?|%|of them)?$/;

/** Parses a choice's text, up to the first comma, as a number or a duration in seconds. Returns NaN for other text. */
function amountOf(choice: string): number {
	const words = splitChoice(choice).say.toLowerCase().replaceAll('`', '').split(/, |，/)[0]!;
	const [, word = '?', unit = ''] = AMOUNT.exec(words) ?? [];
	return TIMES.get(word) ?? (NUMBERS.includes(word) ? NUMBERS.indexOf(word) : Number(word)) * (SECONDS[unit] ?? 1);
}

/**
 * Returns the default order of a question's choices. Numbers and durations are sorted, and other choices are shuffled.
 */
export function naturalOrder(rows: readonly unknown[]): 'shuffled' | number[] {
	const amounts = rows.map((row) => amountOf(String((row as { say?: unknown } | null)?.say ?? row)));
	// Don't sort just two choices, because they're always in ascending or descending order.
	if (amounts.length < 3 || amounts.some(Number.isNaN)) return 'shuffled';
	return [...amounts.keys()].sort((a, b) => amounts[a]! - amounts[b]!).map((index) => index + 1);
}

/** Reads the `order` of a prediction or a quiz. */
export function readOrder(yaml: YamlBlock, rows: readonly unknown[]): { order?: ChoiceOrder } {
	const order = yaml.get('order') ?? naturalOrder(rows);
	if (order === 'shuffled') return {};
	if (order === 'fixed') return { order };
	if (order === 'scale') return { order: [...rows.keys()] };
	if (Array.isArray(order) && order.length === rows.length && rows.every((_, i) => order.includes(i + 1)))
		return { order: order.map((number: number) => number - 1) };
	return yaml.fail(
		'order',
		`\`order\` must be shuffled, scale, fixed, or a list that has each number from 1 to ${rows.length} once.`
	);
}
