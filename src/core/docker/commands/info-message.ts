import type { CommandContext } from '../context.ts';

/** The lines of an "Info" message. Each line may end with a URL. */
export type InfoMessage = readonly (readonly [text: string, address?: string])[];

/** Returns the prefix of an "Info" message. */
export function infoPrefix(isTerminal: boolean): string {
	return isTerminal ? '\x1b[1m\x1b[106m\x1b[30mi\x1b[0m\x1b[0m \x1b[96mInfo → \x1b[0m\x1b[0m' : ' Info -> ';
}

/** Formats an "Info" message like client 28.2.2. Source: docker/cli internal/tui/note.go. */
export function formatInfo(context: CommandContext, lines: InfoMessage): string {
	const isPlain = !context.sys.terminal(1);
	const head = infoPrefix(!isPlain);
	const indent = ' '.repeat(9);
	const shown = ([text, address]: InfoMessage[number]): string => {
		if (isPlain) return text + (address ?? '');
		return `\x1b[3m${text.replaceAll('--platform', '\x1b[1m--platform\x1b[0m')}${address === undefined ? '' : `\x1b[4m${address}\x1b[0m`}\x1b[0m`;
	};
	return lines.map((line, i) => `${i === 0 ? head : indent}${shown(line)}\n`).join('');
}
