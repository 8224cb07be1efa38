import { PROMPT } from './buffer-lines.ts';

/**
 * Something that one machine prints and another one needs: a token or key, with the command to join a swarm if there's one.
 */
export interface Token {
	token: string;
	/** The whole command, or the same as `token`. */
	text: string;
	/** It stands in a line that was typed here, so it has arrived. */
	isTyped: boolean;
	/** Whoever uses it joins as a manager. */
	isForManagers?: true;
}

const TOKEN = /\b(?:SWMTKN-1-[\w-]+|SWMKEY-1-[\w+/]+)|\btoken:\/\/[0-9a-f]{32}\b|^[0-9a-f]{32}$/;

/**
 * The last token among the lines of a terminal. Docker 1.12 prints the command over several lines, with a backslash at the
 * end of each.
 */
export function findToken(lines: readonly string[]): Token | undefined {
	const at = lines.findLastIndex((line) => TOKEN.test(line));
	if (at < 0) return undefined;
	const token = TOKEN.exec(lines[at]!)![0];
	const goesOn = (line: string | undefined): boolean => /\\\s*$/.test(line ?? '');
	let first = at;
	while (goesOn(lines[first - 1])) first--;
	let last = at;
	while (goesOn(lines[last]) && last < lines.length - 1) last++;
	const whole = lines.slice(first, last + 1).map((line) => line.replace(/\\?\s*$/, '').trim());
	const command = /^docker swarm join .*/.exec(whole.join(' '))?.[0];
	const purpose = lines.slice(Math.max(0, first - 2), first).join(' ');
	return {
		token,
		text: command ?? token,
		isTyped: PROMPT.test(lines[first]!),
		...(purpose.startsWith('To add a manager') && { isForManagers: true })
	};
}

/** Tokens by machine: the last one that its terminal showed, and in which order they came. */
export type Tokens = Readonly<Record<string, Token & { at: number }>>;

/**
 * What another terminal has printed last and this machine doesn't know yet.
 * @param isRead a program waits for what is typed there: only then has an unlock key a place
 */
export function tokenFor(machine: string, tokens: Tokens, isRead: boolean): (Token & { from: string }) | undefined {
	const printed = Object.entries(tokens).filter(([, { isTyped }]) => !isTyped);
	const last = printed.sort(([, a], [, b]) => b.at - a.at)[0];
	if (!last || last[0] === machine || tokens[machine]?.token === last[1].token) return undefined;
	if (last[1].token.startsWith('SWMKEY') && !isRead) return undefined;
	return { ...last[1], from: last[0] };
}

/** Goes into an empty line as a whole command, and into one that has been begun as the token alone. */
export const textToInsert = ({ text, token }: Token, line: string): string =>
	/^\S+@\S+ [$#] *$/.test(line) ? text : token;
