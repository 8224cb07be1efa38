// Splits shell code into tokens, and tracks its unclosed quotes, brackets and heredocs. The full bash parser is too large
// for this bundle, and would reparse a command for every line.
import { POST_LIMITS } from './post-limits.ts';

const TOKEN =
	/\\.?|<<<|<<-? ?\\?(?:'[\w-]+'|"[\w-]+"|[A-Za-z_][\w-]*)|\$\(|&&|\|\||[<>]&|&>|\s+|[^\s\\'"`()<>;&|$]+|./g;
const CLOSERS: ReadonlyMap<string, string> = new Map(
	Object.entries({ for: 'done', while: 'done', until: 'done', if: 'fi', case: 'esac', '{': '}' })
);
const BEFORE_COMMAND = /^(?:[;&|(){!]|&&|\|\||\$\(|do|then|else|)$/;
/** Stands for the `)` of a command substitution, which is part of a word, unlike that of a subshell. */
const END_OF_SUBSTITUTION = '$)';
const QUOTE = /^['"`]$/;

export class ShellScanner {
	/** A stack of the expected closing quotes, brackets and keywords. */
	private readonly expected: string[] = [];
	private readonly heredocs: string[] = [];
	private lastToken = '';
	/** True if the last line has ended with a backslash. */
	hasBackslash = false;

	get isInHeredoc(): boolean {
		return this.heredocs.length > 0 && !this.hasBackslash;
	}

	/** True inside quotes or a command substitution, where spaces and operators don't end the word. */
	get isInWord(): boolean {
		return this.expected.some((closer) => closer === END_OF_SUBSTITUTION || QUOTE.test(closer));
	}

	get isComplete(): boolean {
		const isJoined = this.hasBackslash || ['|', '||', '&&'].includes(this.lastToken);
		return !isJoined && this.expected.length + this.heredocs.length === 0;
	}

	/**
	 * Scans one line. Returns it with trailing spaces removed, and Windows line continuations converted to backslashes.
	 */
	read(written: string): string {
		if (this.isInHeredoc) return [...this.tokens(written)].join('');
		const trimmed = written.trimEnd();
		const line = this.expected.length === 0 ? trimmed.replace(/^([^`]* )[`^]$/, '$1\\') : trimmed;
		Array.from(this.tokens(line));
		return line;
	}

	/** Scans one line up to its comment, and yields each token once it has taken effect. A heredoc's line is one token. */
	*tokens(line: string): Generator<string> {
		if (this.isInHeredoc) {
			yield line.trim() === this.heredocs[0] ? this.heredocs.shift()! : line;
			return;
		}
		if (!this.hasBackslash) this.lastToken = '';
		this.hasBackslash = false;
		for (const { 0: token, index } of line.matchAll(TOKEN)) {
			const innermost = this.expected.at(-1);
			if (innermost === "'") {
				if (token.split("'").length === 2) this.expected.pop();
			} else if (innermost === '"' || innermost === '`') {
				if (token === innermost) this.expected.pop();
				else if (token === '$(') this.expected.push(END_OF_SUBSTITUTION);
			} else if (token.startsWith('#') && !line[index - 1]?.trim()) return;
			else if (token === '\\') this.hasBackslash = true;
			else if (token.trim()) this.readUnquoted(token);
			yield token;
		}
	}

	private readUnquoted(token: string): void {
		const isKeyword = BEFORE_COMMAND.test(this.lastToken);
		const innermost = this.expected.at(-1);
		if (token === ')' ? innermost?.endsWith(')') : isKeyword && token === innermost) this.expected.pop();
		else if (QUOTE.test(token)) this.expected.push(token);
		else if (token === '(') this.expected.push(')');
		else if (token === '$(') this.expected.push(END_OF_SUBSTITUTION);
		else if (/^<<[^<]/.test(token)) this.heredocs.push(token.replace(/^<<-?|[ \\'"]/g, ''));
		else if (isKeyword && CLOSERS.has(token)) this.expected.push(CLOSERS.get(token)!);
		this.lastToken = token;
	}
}

/** Matches continuation prompts, such as bash's `> `, PowerShell's `>> ` and zsh's `heredoc> `. */
const CONTINUATION_PROMPT = /^(?:>|heredoc|d?quote|for|pipe)?> ?/;

/**
 * Returns all lines of the command that begins with `start` and may continue at `lines[next]`. Returns undefined if the
 * command is incomplete.
 */
export function commandLines(
	start: string,
	lines: readonly string[],
	next: number,
	hasPrompts: boolean
): string[] | undefined {
	const scanner = new ShellScanner();
	const command = [scanner.read(start)];
	const hasSecondPrompts = (hasPrompts ? CONTINUATION_PROMPT : /^> +-/).test(lines[next] ?? '');
	for (let i = next; !scanner.isComplete; i++) {
		const line = lines[i];
		if (line === undefined || command.length >= POST_LIMITS.commandLines) return undefined;
		command.push(scanner.read(hasSecondPrompts ? line.replace(CONTINUATION_PROMPT, '') : line));
	}
	return command;
}
