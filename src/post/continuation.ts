// Finds the end of a multi-line command by tracking unclosed quotes, brackets and heredocs. The full bash parser is too
// large for this bundle, and would reparse the command for every line.
import { POST_LIMITS } from './post-limits.ts';

const TOKEN = /\\.?|<<<|<<-? ?\\?(?:'[\w-]+'|"[\w-]+"|[A-Za-z_][\w-]*)|\$\(|&&|\s+|[^\s\\'"`()<;&|$]+|./g;
const CLOSERS: ReadonlyMap<string, string> = new Map(
	Object.entries({ for: 'done', while: 'done', until: 'done', if: 'fi', case: 'esac', '{': '}' })
);
const BEFORE_COMMAND = /^(?:[;&|(){!]|&&|\$\(|do|then|else|)$/;

class ShellScanner {
	/** A stack of the expected closing quotes, brackets and keywords. */
	private readonly expected: string[] = [];
	private readonly heredocs: string[] = [];
	private lastToken = '';
	private hasBackslash = false;

	get isInHeredoc(): boolean {
		return this.heredocs.length > 0 && !this.hasBackslash;
	}

	get isComplete(): boolean {
		const isJoined = this.hasBackslash || this.lastToken === '|' || this.lastToken === '&&';
		return !isJoined && this.expected.length + this.heredocs.length === 0;
	}

	/**
	 * Scans one line. Returns it with trailing spaces removed, and Windows line continuations converted to backslashes.
	 */
	read(written: string): string {
		if (this.isInHeredoc) {
			if (written.trim() !== this.heredocs[0]) return written;
			return this.heredocs.shift()!;
		}
		const trimmed = written.trimEnd();
		const line = this.expected.length === 0 ? trimmed.replace(/^([^`]* )[`^]$/, '$1\\') : trimmed;
		if (!this.hasBackslash) this.lastToken = '';
		this.hasBackslash = false;
		for (const { 0: token, index } of line.matchAll(TOKEN)) {
			const innermost = this.expected.at(-1);
			if (innermost === "'") {
				if (token.split("'").length === 2) this.expected.pop();
			} else if (innermost === '"' || innermost === '`') {
				if (token === innermost) this.expected.pop();
				else if (token === '$(') this.expected.push(')');
			} else if (token.startsWith('#') && !line[index - 1]?.trim()) break;
			else if (token === '\\') this.hasBackslash = true;
			else if (token.trim()) this.readUnquoted(token);
		}
		return line;
	}

	private readUnquoted(token: string): void {
		const isKeyword = BEFORE_COMMAND.test(this.lastToken);
		if (token === this.expected.at(-1) && (isKeyword || token === ')')) this.expected.pop();
		else if (/^['"`]$/.test(token)) this.expected.push(token);
		else if (token === '(' || token === '$(') this.expected.push(')');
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
