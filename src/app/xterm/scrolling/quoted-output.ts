import type { Step } from '../../../core/lesson/lesson-types.ts';
import { isPrompt, type PrintedLine } from '../buffer-lines.ts';

const CODE = /<code>([^<]{2,60})<\/code>/g;
const OUTCOME = /^(?:\S+: )?(?:error|failed)\b|^verify: |\bupdate paused\b/i;
const ENTITIES: Readonly<Record<string, string>> = { '&lt;': '<', '&gt;': '>', '&quot;': '"', '&amp;': '&' };

/** Returns the inline code spans in a step's text, which often quote output such as "Swarm: active". */
export function quotesOf(step: Step): string[] {
	const html = step.blocks
		.flatMap((block) => (block.type === 'html' || block.type === 'note' ? [block.html] : []))
		.join(' ');
	return [...html.matchAll(CODE)].map(([, code]) => code!.replace(/&\w+;/g, (sign) => ENTITIES[sign] ?? sign));
}

/**
 * Chooses where to scroll when a command's output is taller than the screen. Prefers a final error or result, then the
 * first line quoted by the lesson, then the start of the output.
 * @returns a buffer row, or undefined if the output fits
 */
export function rowToShow(lines: readonly PrintedLine[], rows: number, quotes: readonly string[]): number | undefined {
	const end = lines.at(-1)!.row;
	const command = lines.slice(0, -1).findLast(isPrompt);
	if (!command || end - command.row < rows) return undefined;
	const outcome = lines.slice(-3, -1).find(({ text, row }) => row > command.row && OUTCOME.test(text));
	if (outcome) return Math.min(outcome.row, end - rows + 1);
	// Skip the final prompt, whose machine name could match a quote.
	const quoted = lines
		.slice(0, -1)
		.find(({ text, row }) => row > command.row && quotes.some((quote) => quote.length > 2 && text.includes(quote)));
	if (!quoted || quoted.row < command.row + rows - 1) return command.row;
	return Math.min(quoted.row - 2, end - rows + 1);
}
