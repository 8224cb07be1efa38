// Detects authoring errors that only appear when a figure is played.
import { formatAction } from '../lesson-types.ts';
import { TIMED_OUT } from '../run/player.ts';
import type { FigureRun, PlayedLine } from './figure-run.ts';
import type { Figure, RunMistake } from './figure.ts';
import { isTrue, valueOf, formatValue, type FigureFacts } from './outcome.ts';

/** Number of output lines to show for a failed command. */
const LINES_SHOWN = 8;

export function mistakesOf(run: FigureRun, facts: FigureFacts): RunMistake[] {
	const { figure, played } = run;
	const broken = figure.claims.filter(({ when, that }) => isTrue(when, figure, facts) && !isTrue(that, figure, facts));
	return [
		...played.filter((one) => isUnexpected(one, run)).map(failureOf),
		...broken.map(({ line, that }) => ({ line, that, problem: "this claim isn't true." })),
		...resultMistakes(figure, facts)
	];
}

export function resultMistakes(figure: Figure, facts: FigureFacts): RunMistake[] {
	const result = figure.results.find(({ when }) => isTrue(when, figure, facts));
	if (!result)
		return figure.results
			.slice(0, 1)
			.map(({ line }) => ({ line, problem: 'no result applies. End the list with one that has no `when`.' }));
	return result.say
		.filter((part, i) => i % 2 === 1 && formatValue(valueOf(part, figure, facts)) === undefined)
		.map((part) => ({ line: result.line, problem: `\`{{${part}}}\` in the result gives no text or number.` }));
}

/**
 * Returns true if an action failed unexpectedly. A failure is expected if the figure's expressions read the command's
 * output or exit code.
 */
function isUnexpected({ action, result, isSetup }: PlayedLine, { figure, script }: FigureRun): boolean {
	if (result.code === 0) return false;
	if (isSetup || action.type !== 'command' || result.code === TIMED_OUT) return true;
	const read = [
		figure.goal?.that,
		...figure.results.flatMap(({ when, say }) => [when, ...say.filter((_, i) => i % 2 === 1)]),
		...figure.claims.flatMap(({ when, that }) => [when, that])
	].join();
	const isLast = [script.play, ...Object.values(script.buttons)].some(
		(lines) => lines.findLast(({ type }) => type === 'command') === action
	);
	return !/\b(outputs|commands|requests)\b/.test(read) && !(isLast && /\b(code|output)\b/.test(read));
}

function failureOf({ action, result: { code, stdout, stderr } }: PlayedLine): RunMistake {
	const { line } = action;
	if (action.type === 'wait' && action.until !== undefined)
		return { line, that: action.until, problem: `${stderr}. If that's intended, add \`within\` and a duration.` };
	if (stderr) return { line, problem: `\`${formatAction(action)}\`: ${stderr}` };
	const printed = stdout.split('\n').filter(Boolean).slice(-LINES_SHOWN);
	return {
		line,
		problem: [`\`${formatAction(action)}\` failed with exit code ${code}${stdout ? ':' : '.'}`, ...printed].join('\n  ')
	};
}
