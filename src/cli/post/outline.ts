// What the check's suggestions are made from: a post's blocks with their hints, and the commands in its sentences.
import { HintReader, splitHintComments, type BlockHints } from '../../post/hints.ts';
import { isKnownCommand } from '../../post/line-kinds.ts';
import type { PostMachine, PostPart } from '../../post/post-types.ts';
import type { CheckedAction, CheckedBlock } from './check.ts';

export interface ReportedBlock extends Pick<CheckedBlock, 'mayFail' | 'broken'> {
	line: number | undefined;
	firstLine: string;
	/** The block's commands and files. Empty if the block isn't runnable. */
	actions: (CheckedAction & { line: number | undefined })[];
}

/** A code block, and what stands between it and the previous one. */
export interface Section {
	block: ReportedBlock;
	code: Extract<PostPart, { type: 'code' }>;
	hints: BlockHints;
	prose: PostPart[];
	/** The line above which a hint for the block belongs. */
	start: number | undefined;
}

export interface Outline {
	sections: Section[];
	/** All paragraphs, including those after the last block. */
	prose: PostPart[];
	machines: PostMachine[];
	hasMachinesHint: boolean;
	isInSeries: boolean;
}

export interface Suggestion {
	hint: string;
	/** The line above which to paste the hint. */
	line: number | undefined;
	paste: string;
}

interface InlineCommand {
	line: number | undefined;
	text: string;
	/** True if the command ends its line. Elsewhere, a sentence often only mentions it. */
	isInstruction: boolean;
}

/** Matches the line that opens a code block in Markdown: a fence, or a generator's tag. */
const OPENING = /```|~~~|\{%|\{\{[<%]/;

/**
 * @param blocks one for each code block in `parts`
 * @param markdown the lines of the file, unless it's a built page
 */
export function outlineOf(
	parts: readonly PostPart[],
	blocks: readonly ReportedBlock[],
	markdown: readonly string[] | undefined
): Omit<Outline, 'machines' | 'isInSeries'> {
	const reader = new HintReader();
	const sections: Section[] = [];
	const prose: PostPart[] = [];
	for (const [i, part] of parts.entries())
		if (part.type === 'text') prose.push(part);
		else if (part.type === 'hint') reader.read(part.text, i);
		else {
			for (const hint of splitHintComments(part.text).hints) reader.read(hint, i);
			const { line } = part;
			const start = line && OPENING.test(markdown?.[line - 2] ?? '') ? line - 1 : line;
			sections.push({
				block: blocks[sections.length]!,
				code: part,
				hints: reader.take(),
				prose: prose.splice(0),
				start
			});
		}
	return { sections, prose: parts.filter(({ type }) => type === 'text'), hasMachinesHint: reader.machines.size > 0 };
}

export function suggest(hint: string, { start }: Section): Suggestion {
	const value = hint.replace(/&(?=[\w#])|["<]/g, (sign) => ({ '"': '&quot;', '<': '&lt;' })[sign] ?? '&amp;');
	return { hint, line: start, paste: `<div data-swarmlab="${value}"></div>` };
}

export function inlineCommands(prose: readonly PostPart[]): InlineCommand[] {
	const commands: InlineCommand[] = [];
	for (const { text, line } of prose)
		for (const [i, row] of text.split('\n').entries())
			for (const [, command = '', end] of row.matchAll(/`(?:\$ )?([^`]*)(?:(`[.。]?$)|`)/g))
				if (command.includes(' ') && isKnownCommand(command))
					commands.push({ line: line && line + i, text: command, isInstruction: end !== undefined });
	return commands;
}
