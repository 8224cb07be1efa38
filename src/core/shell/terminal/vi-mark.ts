// A request from `vi` to open the page's editor. It is sent as a private escape sequence in the output, so it also
// works over ssh.

export interface ViRequest {
	machine: string;
	path: string;
	/** The working directory, used to resolve `:w NAME`. */
	folder: string;
	/** The 1-based line to put the cursor on. */
	line: number;
}

const START = '\x1b]7771;';
/**
 * The bracketed paste sequence, which shells print at every prompt. Seeing it means that `vi` has exited, even if it
 * was killed.
 */
const PASTE_MODE = '\x1b[?2004';

/** The escape sequence that `vi` prints when it stops waiting for the editor. */
export const VI_END = `${START}\x07`;
/** The input that the page sends to make `vi` exit. */
export const VI_QUIT = ':q';

export const viMark = ({ machine, line, folder, path }: ViRequest): string =>
	`${START}${machine};${line};${folder.length};${folder}${path}\x07`;

/**
 * Returns the editor request that is pending after `output`, if any. `before` is the request that was pending until
 * now.
 */
export function viRequestAfter(output: string, before: ViRequest | undefined): ViRequest | undefined {
	const at = output.lastIndexOf(START);
	if (at < 0 && !before) return undefined;
	if (output.includes(PASTE_MODE, at)) return undefined;
	if (at < 0) return before;
	const [, machine, line, length, paths = ''] =
		/^([\w.-]+);(\d+);(\d+);(\/.*?)\x07/.exec(output.slice(at + START.length)) ?? [];
	if (!machine) return undefined;
	return { machine, line: Number(line), folder: paths.slice(0, Number(length)), path: paths.slice(Number(length)) };
}
