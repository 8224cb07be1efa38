// Evaluates a figure's expressions and builds its result message.
import { compileExpression, type CompiledExpression } from '../expressions/compile.ts';
import type { Snapshot } from '../snapshot/snapshot.ts';
import type { Figure, Outcome } from './figure.ts';

/**
 * The variables available in a figure's expressions: a cluster snapshot, each control's value, and the commands'
 * results. They don't depend on the language.
 */
export interface FigureFacts extends Snapshot {
	[control: string]: unknown;
	before: Snapshot;
	visitors: Snapshot['visitors'] & { sent: number };
	/** The last command's terminal output and exit code. */
	output: string;
	code: number;
	/** The output of every command since `play` began. */
	outputs: string[];
	/** Virtual seconds since `play` began or a button was last pressed. */
	seconds: number;
	/** The value of `seconds` at which each `# until` line finished. Reset when a button is pressed. */
	reached: number[];
}

export const FIGURE_NAMES = ['output', 'code', 'outputs', 'seconds', 'reached'] as const;

export const namesOf = ({ controls }: Pick<Figure, 'controls'>): string[] => [
	...FIGURE_NAMES,
	...controls.map(({ name }) => name)
];

const programs = new Map<string, CompiledExpression>();

/**
 * Evaluates a figure's expression. Returns undefined if evaluation fails, for example because a key doesn't exist.
 * @throws ExpressionLimitError if evaluation exceeds a limit
 */
export function valueOf(expression: string, figure: Figure, facts: FigureFacts): unknown {
	const program = programs.get(expression) ?? compileExpression(expression, namesOf(figure));
	programs.set(expression, program);
	return program(facts);
}

/** Evaluates a condition. A missing condition counts as true. */
export const isTrue = (expression: string | undefined, figure: Figure, facts: FigureFacts): boolean =>
	expression === undefined || valueOf(expression, figure, facts) === true;

/** Formats a value for a result message. Returns undefined for values that can't be shown, such as maps. */
export function formatValue(value: unknown): string | undefined {
	if (Array.isArray(value))
		return value.map(formatValue).includes(undefined) ? undefined : value.map(formatValue).join(', ');
	if (typeof value === 'number')
		return Number.isFinite(value)
			? String(Math.abs(value) < 10 ? Number(value.toPrecision(2)) : Math.round(value))
			: undefined;
	return ['string', 'bigint', 'boolean'].includes(typeof value) ? String(value) : undefined;
}

export function outcomeOf(figure: Figure, facts: FigureFacts): Outcome {
	const say = figure.results.find(({ when }) => isTrue(when, figure, facts))?.say ?? [];
	return {
		result: say.map((part, i) => (i % 2 ? (formatValue(valueOf(part, figure, facts)) ?? '?') : part)).join(''),
		isReached: figure.goal && isTrue(figure.goal.that, figure, facts)
	};
}
