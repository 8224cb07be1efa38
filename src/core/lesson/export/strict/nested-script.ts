import type { Command, HereDoc, Word, WordPart } from 'unbash';
import { singleQuoted } from '../../../formats/shell-quote.ts';

/** Text to add to a script, at an offset. */
export interface Insertion {
	at: number;
	text: string;
	/** True if the insertion belongs to the code after it, as an opening brace does. */
	isPrefix?: boolean;
}

/** A script that a command hands to another shell. */
export interface NestedScript {
	/** The script that the nested shell receives, with `EXPANDED` in place of what the outer shell expands. */
	text: string;
	/** The word that names the shell. Undefined for the login shell of ssh, which is bash. */
	shell: Word | undefined;
	/** The host that ssh connects to. */
	destination: Word | undefined;
	/** Converts an insertion into `text` to an insertion into the outer command. */
	outer(insertion: Insertion): Insertion;
}

/** A command that starts a shell. */
export interface ShellCall {
	/** The word that names the shell, or the destination of an ssh without a command. */
	word: Word;
	isLoginShell: boolean;
	/** The words that follow the shell's name. */
	args: Word[];
}

export const EXPANDED = '__EXPANDED__';
const WRAPPERS = /^(?:sudo|env|timeout|nice|nohup|xargs|docker)$/;
const SHELLS = /^(?:\/usr)?(?:\/bin\/)?(?:ba|da)?sh$/;
const SSH_OPTION_WITH_VALUE = /^-[46AaCfGgKkMNnqsTtVvXxYy]*[BbcDEeFIiJLlmOoPpQRSWw]$/;

/** A character of a nested script, and where it is in the outer command. */
interface Character {
	value: string;
	pos: number;
	end: number;
	quote: (text: string) => string;
}

const inSingleQuotes = (text: string): string => singleQuoted(text).slice(1, -1);
const inDoubleQuotes = (text: string): string => text.replace(/["$`\\]/g, '\\$&');
const inHereDocument = (text: string): string => text.replace(/[$`\\]/g, '\\$&');
/** Plain words need no quotes in the arguments of ssh, because it joins them with spaces. */
const inSshArguments = (text: string): string => (/^[\w -]*$/.test(text) ? text : singleQuoted(text));

/** Returns the command's words from the first one that matches, if it's the command's name or run by sudo or the like. */
function wordsFrom({ name, args }: Command, program: RegExp): Word[] {
	const words = [...(name ? [name] : []), ...args.filter((one) => one.type === 'Word')];
	const index = words.findIndex(({ value }) => program.test(value));
	return index === 0 || (index > 0 && WRAPPERS.test(name!.value)) ? words.slice(index) : [];
}

/** Splits an ssh command into the last word of its own, and the remote command. */
function sshCall(command: Command): { destination: Word; last: Word; remote: Word[] } | undefined {
	const words = wordsFrom(command, /^ssh$/);
	let destination: Word | undefined;
	let i = 1;
	for (; i < words.length; i++) {
		const { value, text } = words[i]!;
		if (SSH_OPTION_WITH_VALUE.test(value)) i++;
		else if (value.startsWith('-') || /^\$\{?\w*(?:opt|flag|arg)/i.test(text)) continue;
		else if (destination && !/^\w+@/.test(value)) break;
		else destination = words[i];
	}
	return destination && { destination, last: words.slice(0, i).at(-1)!, remote: words.slice(i) };
}

/** Returns the shell that a command starts, here or over SSH, unless the call is in quotes. */
export function shellCall(command: Command): ShellCall | undefined {
	const ssh = sshCall(command);
	if (ssh?.remote.length === 0) return { word: ssh.last, isLoginShell: true, args: [] };
	const [word, ...args] = ssh ? ssh.remote.slice(ssh.remote[0]!.value === 'sudo' ? 1 : 0) : wordsFrom(command, SHELLS);
	return word && SHELLS.test(word.value) ? { word, isLoginShell: false, args } : undefined;
}

/**
 * Returns true if the command gives a container its own program, which outlives the command. A step of the setup only
 * runs in a container with `docker exec` or `docker run --rm`, and without `--detach`.
 */
export function startsOwnProgram(command: Command): boolean {
	const words = wordsFrom(command, /^docker$/).map(({ value }) => value);
	const shell = words.findIndex((word) => SHELLS.test(word));
	if (shell < 0) return false;
	const own = words.slice(1, shell);
	const verb = own.find((word) => /^(?:exec|run|create|update)$/.test(word));
	const isDetached = own.some((word) => /^(?:--detach(?:=true)?|-[it]*d[a-zA-Z]*)$/.test(word));
	return isDetached || !(verb === 'exec' || (verb === 'run' && own.includes('--rm')));
}

/** Returns true if the shell reads its script from its standard input. */
export const readsInput = ({ args }: ShellCall): boolean =>
	args.every(({ value }) => /^-[^c]*$/.test(value)) || args.some(({ value }) => value === '-s');

/** Returns the script in `ssh HOST SCRIPT` or `sh -c SCRIPT`, or in the here-document of either. */
export function nestedScript(command: Command): NestedScript | undefined {
	const [call, ssh] = [shellCall(command), sshCall(command)];
	const input = command.redirects.findLast(({ type }) => type !== 'Redirect');
	if (call && input && readsInput(call)) {
		const characters = input.type === 'HereDoc' ? ofHereDocument(input) : ofWord(input.target!, singleQuoted);
		return scriptOf(characters, call.isLoginShell ? undefined : call.word, ssh?.destination);
	}
	if (ssh)
		return scriptOf(
			ssh.remote.flatMap((word, i) => [
				...(i > 0 ? [{ value: ' ', pos: word.pos, end: word.pos, quote: inSshArguments }] : []),
				...ofWord(word, inSshArguments)
			]),
			undefined,
			ssh.destination
		);
	const script = call?.args.find((_, i) => /^-[a-z]*c$/.test(call.args[i - 1]?.value ?? ''));
	return script && scriptOf(ofWord(script, singleQuoted), call!.word);
}

function scriptOf(
	characters: readonly Character[],
	shell: Word | undefined,
	destination?: Word
): NestedScript | undefined {
	if (characters.length === 0) return undefined;
	return {
		text: characters.map(({ value }) => value).join(''),
		shell,
		destination,
		outer({ at, text, isPrefix = false }) {
			const { pos, end, quote } = characters[isPrefix ? at : at - 1]!;
			return { at: isPrefix ? pos : end, text: quote(text), isPrefix };
		}
	};
}

function ofWord({ parts, text, pos }: Word, quote: Character['quote']): Character[] {
	return parts ? ofParts(parts, quote, /./) : ofText(text, pos, quote, /./);
}

function ofHereDocument({ body: { parts, text, pos }, delimiter }: HereDoc): Character[] {
	if (delimiter?.quoted) return ofText(text, pos, (added) => added);
	return parts ? ofParts(parts, inHereDocument, /[$`\\]/) : ofText(text, pos, inHereDocument, /[$`\\]/);
}

function ofParts(parts: readonly WordPart[], quote: Character['quote'], escapable: RegExp): Character[] {
	return parts.flatMap((part) => {
		if (part.type === 'Literal' || part.type === 'Glob') return ofText(part.text, part.pos, quote, escapable);
		if (part.type === 'SingleQuoted') return ofText(part.value, part.pos + 1, inSingleQuotes);
		if (part.type === 'DoubleQuoted') return ofParts(part.parts, inDoubleQuotes, /["$`\\]/);
		return [...EXPANDED].map((value) => ({ value, pos: part.pos, end: part.end, quote }));
	});
}

/** @param escapable the characters that a backslash escapes here, if it's special at all */
function ofText(text: string, start: number, quote: Character['quote'], escapable?: RegExp): Character[] {
	const characters: Character[] = [];
	for (let i = 0; i < text.length; i++) {
		const pos = start + i;
		const next = text[i] === '\\' && escapable ? (text[i + 1] ?? '') : '';
		if (next === '\n' || escapable?.test(next)) i++;
		if (next !== '\n') characters.push({ value: text[i]!, pos, end: start + i + 1, quote });
	}
	return characters;
}
