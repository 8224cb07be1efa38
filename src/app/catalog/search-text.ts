import type { Block } from '../../core/lesson/lesson-types.ts';

/** Returns a block's searchable text, in the line format of `SearchStep.text`. */
export function linesOf(block: Block): string[] {
	if ('html' in block && block.type !== 'hint') return plainText(block.html);
	if (block.type === 'simulation') return [block.figure.caption];
	if (block.type === 'file') return block.file.lines.map((line) => line.trim()).filter(Boolean);
	if (block.type === 'change') return block.change.lines.flatMap((line) => /^\+\s*(\S.*)/.exec(line)?.[1] ?? []);
	if (block.type !== 'command') return [];
	// Replace placeholders such as {{worker-token}} with an ellipsis, because users wouldn't search for them.
	const line = block.command.text.replace(/\\\n\s*/g, '').replace(/\{\{[^{}]*\}\}/g, '…');
	return line.split('\n').map((one) => `$ ${one}`);
}

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', '#39': "'" };

/** Converts HTML to plain text, with one line per paragraph, list item or table row. */
export function plainText(html: string): string[] {
	return html
		.replace(/<\/t[dh]>/g, ' ')
		.replace(/<\/(p|li|tr|h\d)>/g, '\u0000')
		.replace(/<[^<>]+>/g, '')
		.replace(/&(\w+|#39);/g, (whole, name: string) => ENTITIES[name] ?? whole)
		.split('\u0000')
		.map((line) => line.replace(/\s+/g, ' ').trim())
		.filter((line) => line !== '');
}
