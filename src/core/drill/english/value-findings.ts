import type { MessageParams } from '../report.ts';

type Sentences = readonly [headline: string, happened: string, advice: string];

const changed = ({ name }: MessageParams): string => `YAML changes the value of \`${name}\`.`;
const QUOTE = 'Put the value in quotes.';
const SYNTAX: Readonly<Record<string, string>> = { '!': 'a tag', '&': 'an anchor', '#': 'a comment' };

/** Returns a character's code point, such as U+00A0. */
export const codeOf = (sign: string): string =>
	`U+${(sign.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`;

function signName(sign: string): string {
	if (sign === '\t') return 'a tab';
	if (sign === '\u00a0') return 'a no-break space';
	if (/\p{Zs}/u.test(sign)) return 'an unusual space';
	return /\p{Default_Ignorable_Code_Point}/u.test(sign) ? 'an invisible character' : `the character \`${sign}\``;
}

/** Texts for the findings about characters and values that aren't what they look like. */
export const valueFindings = {
	lookalike: ({ name, detail, count }: MessageParams): Sentences => [
		`This line has ${signName(name)} (${codeOf(name)}).`,
		`Docker refuses the file: “${detail}”.`,
		`Delete it, and type what you meant.${count === 0 ? '' : ` Such characters are on ${count} other line${count === 1 ? '' : 's'}, too.`}`
	],
	readAsNumber: (facts: MessageParams): Sentences => [
		changed(facts),
		`It's read as a number, so Docker gets \`${facts.detail}\`.`,
		QUOTE
	],
	readAsDate: (facts: MessageParams): Sentences => [
		changed(facts),
		`It's read as a date, so Docker gets \`${facts.detail}\`.`,
		QUOTE
	],
	readAsNull: (facts: MessageParams): Sentences => [
		changed(facts),
		`\`${facts.detail}\` means that there's no value, so Docker doesn't get that text.`,
		"Put it in quotes, or leave it out if you don't want a value."
	],
	readAsSyntax: (facts: MessageParams): Sentences => [
		changed(facts),
		`A word that begins with \`${facts.detail}\` is read as ${SYNTAX[facts.detail] ?? ''}, so Docker doesn't get it.`,
		QUOTE
	],
	readAsEscape: (facts: MessageParams): Sentences => [
		changed(facts),
		'In double quotes, a backslash and the next letter become another character, such as a tab.',
		'Use single quotes.'
	],
	readAsOctal: (facts: MessageParams): Sentences => [
		changed(facts),
		`A number that begins with 0 is octal, so Docker gets ${facts.detail}.`,
		'Remove the leading zeros.'
	],
	readAsDefault: ({ name }: MessageParams): Sentences => [
		`Docker never reads \`${name}\` here.`,
		'It takes the text after the hyphen for a default, and uses that even if the variable is set.',
		'Write the message without a hyphen.'
	],
	decimalMode: ({ detail }: MessageParams): Sentences => [
		`\`mode: ${detail}\` gives the file other permissions.`,
		`Without a leading 0, the number is decimal, so the file gets ${Number(detail).toString(8)}.`,
		`Write \`0${detail}\`.`
	],
	unreadEnvFile: ({ name, count }: MessageParams): Sentences => [
		"`docker stack deploy` doesn't read `.env`.",
		`The drill took \`${name}\`${count === 0 ? '' : ` and ${count} other variable${count === 1 ? '' : 's'}`} from there, but Docker only looks in your shell.`,
		'Export the variables before you deploy, and require them with `${NAME:?}`. If you already do, accept this finding under `x-swarmlab` at the top of the file.'
	]
};
