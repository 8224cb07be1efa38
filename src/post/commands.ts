import { normalizeText } from './plain-text.ts';
import { readTranscript } from './transcript.ts';

export interface PostedCommand {
	/** The machine in the command's prompt, or ''. */
	node: string;
	text: string;
	/** Lines of input for the running command, such as an interactive shell in a container. */
	typed?: string[];
}

/** Extracts the commands from a block that the author has marked as runnable, for example with `for="prev"`. */
export const commandsIn = (code: string): PostedCommand[] =>
	readTranscript(normalizeText(code), { isScript: true })
		.filter((entry) => entry.type === 'command')
		.map(({ node, text, typed }) => ({ node, text, ...(typed && { typed }) }));
