import { isKnownCommand } from './line-kinds.ts';
import { lineStart } from './post-limits.ts';

export interface PromptedLine {
	prompt: string;
	/** The machine in the prompt, or ''. */
	node: string;
	text: string;
}

/** Patterns for shell prompts. The first capture group is the host name. */
const PROMPTS: readonly RegExp[] = [
	/^\[[\w.-]+@([\w-]+)(?![\w-])[^\]]*\] ?[$#]\s*/, // [root@host ~]#
	/^[\w.-]+@([\w-]+)(?:\.[\w.-]*)?(?:[: ] ?[^\s$#]*)?(?: \([\w/-]+\))? ?[$#%>](?:\s+|$|(?=docker|sudo ))/, // me@host:~$
	/^([a-z][\w-]*)(?::[~/][^\s$#]* ?[$#]| ?\$|#| [~/]\S* [$#])(?:\s+|$)/i, // host:~#
	/^(?:[\w.-]+@)?(\w[\w-]*)(?:\.[\w.-]*)?(?::\S*(?: \w+)?)?\s*\$\s+/, // host.local:folder me$
	/^[\w.-]+@([\w-]+) +(?=docker [a-z])/, // root@host
	/^(?!PS)([a-z][\w-]*)[>%] +(?=(?:sudo )?docker )/i, // host>
	/^[[(](?!v?env\)|base\))([\w-]+)(?: [~/][^\]]*)?[\])] ?[$#>] +/, // (host) $
	/^(?:[~/]\S* ?|└─)?[$❯λ]>?(?:\s+|$|(?=(?:docker|docker-\w+|sudo|curl) ))/, // ~/app $
	/^➜(?: +~\S*| {2}(?!sudo )\S+(?: git:\S+(?: ✗)?)?(?= (?:sudo|docker|curl))| {2}(?!sudo |docker )\S+(?: git:\S+(?: ✗)?)?)?(?: +|$)/, // Oh My Zsh
	/^(?:PS(?: [^>]*)?|[A-Z]:\\[^>]*)> */, // PowerShell and cmd
	/^(?:\S+ +[>$❯»]|[~/]\S* ?[#%]) +(?=docker[ -])/
];
/** Python's virtual environments put their name before the prompt. */
const ENVIRONMENT = /^\([\w.-]+\) (?=\[?[\w.-]+@)/;
const AMBIGUOUS_PROMPT = /^[#%>](?: +|(?=docker ))/;
const INNER_PROMPT =
	/^(?:\/\S* [#$]|\w+@[\da-f]{12}:\S*[#$]|\[\w+@[\da-f]{12} \S+\][#$]|(?:ba)?sh-[\d.]+[#$]|[\w.]+:\d+>|\w+=[#>]|mysql>|MariaDB \S+>)(?: +|$)/;
const PLAY_WITH_DOCKER = /^\[([\w-]+)\] \(local\) \w+@([\d.]+) /;

/** Splits a line into its prompt and command. Returns undefined unless the line starts with an unambiguous prompt. */
export function splitPrompt(written: string): PromptedLine | undefined {
	const line = written.trimStart().replace(ENVIRONMENT, '');
	const start = lineStart(line);
	if (innerPromptInput(line) !== undefined) return undefined;
	for (const pattern of [INNER_PROMPT, ...PROMPTS]) {
		const [prompt, node = ''] = pattern.exec(start) ?? [];
		if (prompt) return { prompt: prompt.trim(), node, text: line.slice(prompt.length) };
	}
	return undefined;
}

/**
 * Splits a line at a `#`, `%` or `>` prompt. These also start comments and output, so they only count before a known
 * command.
 */
export function splitAmbiguousPrompt(line: string): PromptedLine | undefined {
	const text = line.replace(AMBIGUOUS_PROMPT, '');
	return text !== line && isKnownCommand(text) ? { prompt: line[0]!, node: '', text } : undefined;
}

/**
 * Returns the text after the prompt of a container's shell or a database client. Returns undefined for `docker`
 * commands, which are assumed to run on the host.
 */
export function innerPromptInput(line: string): string | undefined {
	const prompt = INNER_PROMPT.exec(lineStart(line))?.[0];
	return prompt && !line.startsWith('docker', prompt.length) ? line.slice(prompt.length) : undefined;
}

export const startsWithInnerPrompt = (code: string): boolean => innerPromptInput(code.trimStart()) !== undefined;

/** Parses the first line of Play with Docker's two-line prompt, such as `[node1] (local) root@192.168.0.8 ~`. */
export function promptHeading(line: string): { name: string; address: string } | undefined {
	const [, name, address = ''] = PLAY_WITH_DOCKER.exec(line) ?? [];
	return name ? { name, address } : undefined;
}
