/**
 * Limits on the text that regexes run on, so that parsing a post can't freeze the host page.
 * docs/reference/posts.md lists them.
 */
export const POST_LIMITS = {
	/** How many leading characters are used to classify a line as prompt, command or output. */
	lineStart: 300,
	/**
	 * How many leading characters of a command are searched for machines, tokens and files. The command still runs in
	 * full.
	 */
	commandStart: 1000,
	/** How many characters at the end of a paragraph are searched for the next block's file or machine. */
	lead: 400,
	/** How many leading characters of a command's sample output are compared with a real error. */
	shown: 2000,
	commandLines: 1000,
	machines: 20
} as const;

/** Names that a post's machines can't have, because the simulation's own clients use them. */
export const RESERVED_NAMES: readonly string[] = ['browser', 'visitors'];

export const lineStart = (line: string): string => line.slice(0, POST_LIMITS.lineStart);
