// Finds the passwords that a parser misses because the shell reads the command differently than the learner meant it.
import { PROGRAMS } from '../redaction/harmless.ts';
import type { Excerpt } from '../redaction/setup/excerpt.ts';
import { namesSecret } from './secret-words.ts';

/** A password, or a part of one, and the text that announced it. */
export type Labelled = readonly [value: Excerpt, label: string];

/** Matches what's printed into a secret or a login, also with a wrong pipe or a misspelled command. */
const PIPED =
	/\b(echo|printf)(?: -[ne]{1,2}| ['"]?%s(?:\\n)?['"]?)? (.{1,200}?) ?[|｜>] ?(?:d\w{4,6} (?:create )?se(?:cr|cer|rc|cet)|docker login\b)/dg;
/** Matches a secret's contents where the name of a file belongs. */
const NO_FILE = /\bsecret create \S{1,80} ['"]?([^\s'"./$;|&<-][^\s'"/;|<]{5,200})(?<!\.[a-z]{2,4})['"]?$/dgm;
/** Matches a variable whose `=` is followed by a space, is another sign, or is missing. */
const SPACED = /(?:-e|--env(?:-add)?|export) ['"]?(\w{1,80})(＝ ?|[=:：] | )['"]?([^\s'"$-][^\s'"]{0,200})/dg;
/** Matches the name of an image, which follows a variable that's passed on without a value. */
const IMAGE = /^(?:[a-z][a-z_-]*\d?|[a-z\d._-]+[/:][\w./:-]+)$/;
/** Matches what can follow a password and still belong to it: an operator, or a `#` that begins a comment. */
const GLUED = /^(?:[&;|<>()]| #)\S+/;
/** Matches the further words of a passphrase after `export`. */
const WORDS = /^(?: [^\s=;&|#-][^\s=;&|]*)+(?=$|\n)/;
const MAX_REST_LENGTH = 200;

/** Splits a password at the signs that the shell reads itself. They stay, so that the command fails as it did. */
const runsIn = (text: Excerpt): Excerpt[] =>
	text
		.matches(/[^&;|<>()'"]+/g)
		.map((run) => run.trimmed())
		.filter(({ text: run }) => run !== '' && !PROGRAMS.has(run.split(' ')[0]!));

/** @param names the names of the cluster's objects and of files */
export function inMistypedCommand(line: Excerpt, names: ReadonlySet<string>): Labelled[] {
	const group = ({ indices }: RegExpExecArray, i: number): Excerpt => line.slice(...indices![i]!);
	const piped = [...line.text.matchAll(PIPED)]
		.filter(([, , text]) => !/\$[({A-Z_]|^\$|`| \| /.test(text!))
		.flatMap((match) => runsIn(group(match, 2)).map((run): Labelled => [run, match[1]!]));
	const misplaced = [...line.text.matchAll(NO_FILE)]
		.filter(([, text]) => /[A-Z\d]/.test(text!) && !names.has(text!))
		.map((match): Labelled => [group(match, 1), 'secret create']);
	const spaced = [...line.text.matchAll(SPACED)]
		.filter(
			([, name, sign, text]) =>
				namesSecret(name!) && (/[＝:：]/.test(sign!) || !(IMAGE.test(text!) || /^[A-Z_]+$/.test(text!)))
		)
		.map((match): Labelled => [group(match, 3), match[1]!]);
	return [...piped, ...misplaced, ...spaced];
}

/**
 * Returns the rest of an unquoted password, such as `dor3` in `Tr0ub&dor3`.
 * @param end where the parser has ended the password
 */
export function restAfter(text: Excerpt, end: number): Excerpt[] {
	const after = text.text.slice(end, end + MAX_REST_LENGTH);
	const isExported = /^\s*export \w+=\S+$/.test(text.text.slice(Math.max(0, end - MAX_REST_LENGTH), end));
	const rest = GLUED.exec(after)?.[0] ?? (isExported ? WORDS.exec(after)?.[0] : undefined) ?? '';
	const start = end + (rest.startsWith(' #') ? 2 : 0);
	return runsIn(text.slice(start, end + rest.length)).filter(({ text: run }) => run.length > 1 && !run.includes('/'));
}
