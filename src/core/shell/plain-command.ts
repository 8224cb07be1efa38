import type { Command, For, HereDoc, ParsedScript, Redirect, Statement, Word } from 'unbash';
import type { Parsed } from './parse.ts';
import { plainHereDocument } from './plain-heredoc.ts';
import { plainWord } from './plain-word.ts';

/** Words that bash doesn't read as the name of an ordinary command. */
const SPECIAL =
	/^(alias|case|coproc|declare|do|done|elif|else|esac|export|fi|for|function|if|in|local|readonly|select|then|time|typeset|until|while)$/;
const NAME = /^[\w./-]+$/;
/** Between two words, a backslash joins two lines. */
const GAP = /(?:[ \t]|(?<=[ \t])\\\n)*/y;
/** One that a word touches may be a part of something else, as in `2>` or `a&>b`. */
const OPERATOR = /[;&|]|(?<=[ \t])(?:>>?|<<)/y;

/**
 * What the parser makes of a line of plain commands (`docker node ls`), which may have `;`, `&`, `|`, `>`, `for` loops and one
 * here-document, and go on in the next line; undefined for anything else. Most of what learners type is so plain that a page
 * never loads the parser.
 */
export function plainCommands(source: string): Parsed | undefined {
	const reader = new Reader(source);
	const commands = reader.statements();
	if (!commands || !reader.isAtEnd()) return undefined;
	if (source.endsWith('\\\n')) return { status: 'incomplete', until: { what: 'line' } };
	const { hereDocument } = reader;
	if (hereDocument && !hereDocument.closing)
		return { status: 'incomplete', until: { what: 'heredoc', word: hereDocument.delimiter!.value } };
	const script: ParsedScript = { type: 'Script', pos: 0, end: source.length, shebang: undefined, commands };
	return { status: 'complete', script, source };
}

/** Each of its methods gives up with undefined. */
class Reader {
	hereDocument: HereDoc | undefined;
	private at = 0;
	/** undefined: the end, or something that isn't plain. */
	private next: Word | { type: 'Operator'; text: string; pos: number; end: number } | undefined;
	/** Where the last token ended. */
	private end = 0;

	constructor(private readonly source: string) {
		this.advance();
	}

	isAtEnd(): boolean {
		if (this.next) return false;
		const rest = this.source.length - this.at;
		if (this.hereDocument) return rest === 0 ? !this.source.includes('\n') : this.at === this.source.indexOf('\n');
		return rest === 0 || (rest === 1 && this.source.endsWith('\n'));
	}

	statements(isInLoop = false): Statement[] | undefined {
		const statements: Statement[] = [];
		do {
			const command = this.pipeline(isInLoop);
			if (!command) return undefined;
			const background = this.skips('&') || undefined;
			statements.push({ type: 'Statement', pos: command.pos, end: this.end, command, background });
			if (!background && !this.skips(';')) return isInLoop ? undefined : statements;
		} while (this.next && !(isInLoop && this.next.text === 'done'));
		return statements;
	}

	private pipeline(isInLoop: boolean): Statement['command'] | undefined {
		const commands: (Command | For)[] = [];
		do {
			const command = !isInLoop && this.next?.text === 'for' ? this.loop() : this.command();
			if (!command) return undefined;
			commands.push(command);
		} while (this.skips('|'));
		const [first, ...others] = commands as [Command | For, ...(Command | For)[]];
		if (others.length === 0) return first;
		return {
			type: 'Pipeline',
			pos: first.pos,
			end: this.end,
			prefixes: [],
			commands,
			operators: others.map(() => '|')
		};
	}

	private loop(): For | undefined {
		const { pos } = this.word()!;
		const name = this.word();
		if (!name || !/^[a-z_]\w*$/i.test(name.text) || SPECIAL.test(name.text) || !this.skips('in')) return undefined;
		const wordlist: Word[] = [];
		for (let word = this.word(); word; word = this.word()) wordlist.push(word);
		const commands = wordlist.length > 0 && this.skips(';') && this.skips('do') ? this.statements(true) : undefined;
		if (!commands || !this.skips('done')) return undefined;
		const body = { type: 'CompoundList', pos: commands[0]!.pos, end: commands.at(-1)!.end, commands } as const;
		return { type: 'For', pos, end: this.end, name, wordlist, body };
	}

	private command(): Command | undefined {
		const name = this.word();
		if (!name || !NAME.test(name.text) || SPECIAL.test(name.text)) return undefined;
		const suffix: (Word | Redirect | HereDoc)[] = [];
		while (this.next?.type === 'Word' || /^[<>]/.test(this.next?.text ?? '')) {
			const one = this.word() ?? this.redirect();
			if (!one) return undefined;
			suffix.push(one);
		}
		const args = suffix.filter((one) => one.type === 'Word');
		const redirects = suffix.filter((one) => one.type !== 'Word');
		return { type: 'Command', pos: name.pos, end: this.end, name, prefix: [], suffix, args, redirects };
	}

	private redirect(): Redirect | HereDoc | undefined {
		const { pos, text } = this.next!;
		this.advance();
		const target = this.word();
		if (!target) return undefined;
		if (text === '>' || text === '>>')
			return { type: 'Redirect', pos, end: this.end, operator: text, descriptor: undefined, target };
		return this.hereDocument ? undefined : (this.hereDocument = plainHereDocument(this.source, pos, target));
	}

	private word(): Word | undefined {
		const { next } = this;
		if (next?.type !== 'Word') return undefined;
		this.advance();
		return next;
	}

	private skips(text: string): boolean {
		if (this.next?.text !== text) return false;
		this.advance();
		return true;
	}

	private advance(): void {
		this.end = GAP.lastIndex = this.next?.end ?? 0;
		const pos = (this.at = OPERATOR.lastIndex = this.end + GAP.exec(this.source)![0].length);
		const text = OPERATOR.exec(this.source)?.[0];
		this.next = text ? { type: 'Operator', text, pos, end: pos + text.length } : plainWord(this.source, pos);
	}
}
