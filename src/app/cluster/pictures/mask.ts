import { escapeRegExp } from '../../../core/formats/regex/escape.ts';
import { CONTEXTS, HASH, NO_PASSWORD, passwordsIn, withoutLineEnd } from '../../../core/lesson/export/passwords.ts';

export type Mask = (text: string) => string;

/** Every secret gets the same mask, so that its length stays hidden too. */
const MASK = '••••••';
/** Secrets that are recognized by their own form. The first group is the part that stays. */
const SECRETS = [
	/(SWMTKN-\d-)[\w-]+/g,
	/(SWMKEY-\d-)[\w+/=]+/g,
	/(token:\/\/)\w+/g,
	/(\b(?:Bearer|Authorization: Basic) +)[\w.+/=~-]+/gi,
	/("auth": *")[^"]+/g,
	/(\b(?:gh[pousr]_|github_pat_|glpat-|dckr_pat_))[\w-]+/g,
	/(PRIVATE KEY-----\s+)[\w+/=\s]+/g
];
/** Matches all that's piped into a command that reads a secret, which can be several words without quotes. */
const PIPED =
	/(\b(?:echo(?: -[neE]+)?|printf(?: ["']?%s(?:\\n)?["']?)?) )((?:'[^'\n]{0,1000}'|"[^"\n]{0,1000}"|[^|;&\n"']){1,1000})(?=\|[^\n;&]{0,200}(?:secret create|--password-stdin|swarm unlock))/g;
/** Matches a value that's quoted together with its name, as in `-e "DB_PASSWORD=two words"`. */
const QUOTED_PAIR = /(["']\w{0,80}(?:password|passwd|secret|token)=)([^\n"']{1,1000})(?=["'])/gi;
/** Secrets that can have spaces. The groups are the text before the secret, and the secret. */
const PHRASES = [PIPED, QUOTED_PAIR];
const ASSIGNMENT = /(?:^|[\s;])(\w{1,80})=["']?([^\s"';]+)/g;
/** Shorter passwords are only masked where their context shows what they are. */
const MIN_LENGTH = 4;

/**
 * Returns a function that masks tokens and passwords in a text.
 * @param commands the commands that have run. Their passwords are also masked where they turn up without a context.
 */
export function maskFor(commands: readonly string[]): Mask {
	const passwords = [...new Set([...commands.flatMap(secretsIn), ...pipedVariables(commands)])];
	const rest = commands.map(maskInContext).join('\n');
	// A password such as `postgres` can also be an image's name. Masking that name would give the password away.
	const isOrdinaryWord = (password: string): boolean =>
		/^[a-z]+$/.test(password) && wholeWord(password).test(rest.replace(ASSIGNMENT, ''));
	const everywhere = passwords
		.filter((password) => password.length >= MIN_LENGTH && !isOrdinaryWord(password))
		.sort((a, b) => b.length - a.length)
		.map(wholeWord);
	return (text) =>
		passwords.includes(text.trim()) && !isOrdinaryWord(text.trim())
			? MASK
			: everywhere.reduce((masked, pattern) => masked.replace(pattern, MASK), maskInContext(text));
}

function maskInContext(text: string): string {
	let masked = text.replace(HASH, MASK);
	for (const pattern of SECRETS) masked = masked.replace(pattern, `$1${MASK}`);
	for (const pattern of PHRASES)
		masked = masked.replace(pattern, (whole, before: string, value: string) =>
			isLiteral(unquoted(value)) ? before + value.replace(unquoted(value), MASK) : whole
		);
	const found = new Set(passwordsIn(masked));
	for (const context of CONTEXTS)
		masked = masked.replace(context, (whole, before: string, value: string) =>
			found.has(withoutLineEnd(value)) ? before + MASK : whole
		);
	return masked;
}

function secretsIn(command: string): string[] {
	const phrases = PHRASES.flatMap((pattern) => [...command.matchAll(pattern)]).map(([, , value]) => unquoted(value!));
	return [...passwordsIn(command), ...phrases.filter(isLiteral)];
}

/** Returns the values of the shell variables that are piped into a command that reads a secret. */
function pipedVariables(commands: readonly string[]): string[] {
	const script = commands.join('\n');
	const names = [...script.matchAll(PIPED)].flatMap(([, , value]) => value!.match(/(?<=\$\{?)\w+/g) ?? []);
	return [...script.matchAll(ASSIGNMENT)].flatMap(([, name, value]) =>
		names.includes(name!) && !NO_PASSWORD.test(value!) ? value! : []
	);
}

const unquoted = (value: string): string => withoutLineEnd(value.trim().replace(/^(["'])(.*)\1$/, '$2'));

/** Returns false for a variable or a substitution, which doesn't show the secret. */
const isLiteral = (value: string): boolean => value !== '' && !/^\$(?:[A-Z_]+|\{\w+\}|\(.*\))$/.test(value);

const wholeWord = (word: string): RegExp => new RegExp(`(?<![A-Za-z\\d])${escapeRegExp(word)}(?![A-Za-z\\d])`, 'g');
