import type { Terminal } from '@xterm/xterm';
import { lastOutput, linesFrom } from './buffer-lines.ts';

/** Returns the selected text, or the last command's output if nothing is selected. */
export function textToCopy(terminal: Terminal): string {
	if (terminal.hasSelection()) return terminal.getSelection();
	return lastOutput(linesFrom(terminal, 0))
		.map(({ text }) => text.trimEnd())
		.join('\n')
		.trim();
}

export const countLines = (text: string): number => (text === '' ? 0 : text.trimEnd().split('\n').length);
