import type { ParsedScript, Statement, Word } from 'unbash';
import type { Parsed } from './parse.ts';

/** Words that bash doesn't read as the name of an ordinary command. */
const SPECIAL =
	/^(alias|case|coproc|declare|do|done|elif|else|esac|export|fi|for|function|if|in|local|readonly|select|then|time|typeset|until|while)$/;
const NAME = /^[\w./-]+$/;
const ARGUMENT = /^[\w@%+=:,./-]+$/;
/** Ends the search early: a here-document is tried again with each of its lines. */
const NOT_PLAIN = /[^\w@%+=:,./ \t;\\\n-]/;
/** Between two words, a backslash joins two lines. */
const JOINT = /(?<=[ \t])\\\n/g;

/**
 * What the parser makes of commands of plain words (`docker node ls`), which may have `;` between them and go on in the next
 * line; undefined for anything else. Most of what learners type is so plain that a page never loads the parser.
 */
export function plainCommands(source: string): Parsed | undefined {
	if (NOT_PLAIN.test(source)) return undefined;
	const commands: Statement[] = [];
	let pos = 0;
	for (const text of source.replace(JOINT, '  ').replace(/\n$/, '').split(';')) {
		const statement = plainStatement(text, pos);
		if (!statement) return undefined;
		commands.push(statement);
		pos += text.length + 1;
	}
	if (source.endsWith('\\\n')) return { status: 'incomplete', until: { what: 'line' } };
	const script: ParsedScript = { type: 'Script', pos: 0, end: source.length, shebang: undefined, commands };
	return { status: 'complete', script, source };
}

/** @param from where the text begins in its script */
function plainStatement(source: string, from: number): Statement | undefined {
	const words = [...source.matchAll(/[^ \t]+/g)].map(({ 0: text, index }): Word => {
		const pos = from + index;
		return { type: 'Word', text, value: text, pos, end: pos + text.length };
	});
	const [name, ...args] = words;
	if (!name || !NAME.test(name.text) || SPECIAL.test(name.text)) return undefined;
	if (!args.every(({ text }) => ARGUMENT.test(text))) return undefined;
	const place = { pos: name.pos, end: words.at(-1)!.end };
	const command = { type: 'Command', ...place, name, prefix: [], suffix: args, args, redirects: [] } as const;
	return { type: 'Statement', ...place, command, background: undefined };
}
