// Finds what a failed command has looked for in vain, or has found in its way.
import { isOneEditAway } from '../../post/plain-text.ts';
import { summaryOf } from '../../post/swarm-commands.ts';

export interface MissingThing {
	/** Docker's noun, such as 'service', or 'file'. */
	kind: string;
	name: string;
}

const NOUN = '(?<kind>service|network|secret|config|container|volume|node|image|object|stack)';
const NAME = String.raw`["']?(?<name>[\w./~@-]{1,200}(?::[\w./-]{1,200})?)["']?`;
const MISSING = [
	`(?:no such (?:task or )?|nothing found in )${NOUN}: ${NAME}`,
	`${NOUN} not found: ${NAME}`,
	`${NOUN} ${NAME} (?:not found|is declared as external|could not be accessed)`,
	`(?:unable to find |an )(?<kind>image) (?:does not exist locally with the tag: )?${NAME}(?![^]*Downloaded newer)`,
	`${NAME}: no such file or directory`,
	`(?:path does not exist:|unable to prepare context: path) ${NAME}`
].map((pattern) => new RegExp(pattern, 'i'));
const TAKEN = [
	`in use by (?<kind>service) ${NAME}`,
	`${NOUN} (?:with name )?${NAME} already exists`,
	`(?<kind>container) name "/${NAME} is already in use`
].map((pattern) => new RegExp(pattern));

const CREATING_WORDS = 'create run deploy build tag pull commit clone wget curl mkdir touch tee openssl'.split(' ');

export function missingIn(output: string): MissingThing | undefined {
	const text = output.slice(-2000);
	if (text.includes('no configuration file provided')) return { kind: 'file', name: 'docker-compose.yml' };
	const { kind = 'file', name } = MISSING.map((pattern) => pattern.exec(text)).find(Boolean)?.groups ?? {};
	return name ? { kind: kind.toLowerCase(), name: name.replace(/:latest$|(?<=\w)\.$/, '') } : undefined;
}

/** Returns the existing thing whose name or port a command wanted. */
export function takenIn(output: string): MissingThing | undefined {
	const { kind, name } = TAKEN.map((pattern) => pattern.exec(output.slice(-2000))).find(Boolean)?.groups ?? {};
	return kind && name ? { kind, name } : undefined;
}

export const wordsOf = (command: string): string[] => summaryOf(command).split(/[\s=,"'<>|;&()`]+/);

/** True if a command has the word, even if it's misspelt there. */
export const hasWord = (command: string, wanted: string): boolean =>
	wordsOf(command).some((word) => word === wanted || (wanted.length > 3 && isOneEditAway(word, wanted)));

/** True if the command is meant to create the thing. */
export function creates(command: string, { kind, name }: MissingThing): boolean {
	if (!CREATING_WORDS.some((verb) => hasWord(command, verb)) && !/>|\b(?:cp|mv) /.test(command)) return false;
	const words = wordsOf(command).map((word) => word.replace(/:latest$|\.git$/, ''));
	const last = (path: string): string | undefined => path.split('/').findLast(Boolean);
	if (kind === 'file') return !hasWord(command, 'docker') && words.some((word) => last(word) === last(name));
	if (hasWord(command, 'deploy'))
		return words.some((word) => (kind === 'stack' ? word === name : name.startsWith(`${word}_`)));
	if (/^(?:service|container|object)$/.test(kind))
		return words.some(
			(word, i) => /^(?:[-–—]+n|name$)/.test(words[i - 1] ?? '') && (word === name || name.startsWith(`${word}.`))
		);
	return words.includes(name) && (kind === 'image' || hasWord(command, kind));
}

/** Returns the name that the post has probably meant, if one of the commands creates it or is that file's name. */
export function similarName(thing: MissingThing, commands: readonly { text: string }[]): string | undefined {
	// `web1` and `web2` are two names, not a typo.
	const isTypo = (name: string): boolean =>
		isOneEditAway(name, thing.name) && name.replace(/\d/g, '') !== thing.name.replace(/\d/g, '');
	return commands.flatMap(({ text: command }) =>
		wordsOf(command).filter((name) => isTypo(name) && (command === name || creates(command, { ...thing, name })))
	)[0];
}
