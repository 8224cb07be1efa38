import type { Step } from '../../../core/lesson/lesson-types.ts';
import { isPrompt, type PrintedLine } from './buffer-lines.ts';

const CODE = /<code>([^<]{2,60})<\/code>/g;
const OUTCOME = /^(?:\S+: )?(?:error|failed)\b|^verify: |\bupdate paused\b/i;
const ENTITIES: Readonly<Record<string, string>> = { '&lt;': '<', '&gt;': '>', '&quot;': '"', '&amp;': '&' };

/** What a step quotes from terminals, such as "Swarm: active". */
export function quotesOf(step: Step): string[] {
	const html = step.blocks
		.flatMap((block) => (block.type === 'html' || block.type === 'note' ? [block.html] : []))
		.join(' ');
	return [...html.matchAll(CODE)].map(([, code]) => code!.replace(/&\w+;/g, (sign) => ENTITIES[sign] ?? sign));
}

/**
 * Where to scroll to when the output of a command doesn't fit on the screen: to its beginning, or to the first line that the
 * step quotes if that's further down. An error or the outcome at its end comes before both.
 * @returns a row of the buffer; undefined if all of it can be seen
 */
export function rowToShow(lines: readonly PrintedLine[], rows: number, quotes: readonly string[]): number | undefined {
	const end = lines.at(-1)!.row;
	const command = lines.slice(0, -1).findLast(isPrompt);
	if (!command || end - command.row < rows) return undefined;
	const outcome = lines.slice(-3, -1).find(({ text, row }) => row > command.row && OUTCOME.test(text));
	if (outcome) return Math.min(outcome.row, end - rows + 1);
	// The last line is the next prompt, which has the machine's name in it.
	const quoted = lines
		.slice(0, -1)
		.find(({ text, row }) => row > command.row && quotes.some((quote) => quote.length > 2 && text.includes(quote)));
	if (!quoted || quoted.row < command.row + rows - 1) return command.row;
	return Math.min(quoted.row - 2, end - rows + 1);
}
