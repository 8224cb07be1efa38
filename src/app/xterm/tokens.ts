import type { LessonCommand } from '../../core/lesson/lesson-types.ts';
import type { ClusterSummary } from '../../core/trace-events.ts';
import { PROMPT } from './buffer-lines.ts';

/** A join token or unlock key that was found in a terminal, and can be inserted into another terminal. */
export interface Token {
	token: string;
	/** The full `docker swarm join` command if one was printed, otherwise the same as `token`. */
	text: string;
	/** True if the token was typed in this terminal, rather than printed by a command. */
	isTyped: boolean;
	/** True for a manager join token. */
	isForManagers?: true;
}

const ROLE_PLACEHOLDER = /\{\{ *(worker|manager)-token *\}\}/;
const TOKEN = /\b(?:SWMTKN-1-[\w-]+|SWMKEY-1-[\w+/]+)|\btoken:\/\/[0-9a-f]{32}\b|^[0-9a-f]{32}$/;

/**
 * Finds the last token in a terminal's lines. Handles Docker 1.12, which prints the join command over several
 * backslash-continued lines.
 */
export function findToken(lines: readonly string[]): Token | undefined {
	const at = lines.findLastIndex((line) => TOKEN.test(line));
	if (at < 0) return undefined;
	const token = TOKEN.exec(lines[at]!)![0];
	const isContinued = (line: string | undefined): boolean => /\\\s*$/.test(line ?? '');
	let first = at;
	while (isContinued(lines[first - 1])) first--;
	let last = at;
	while (isContinued(lines[last]) && last < lines.length - 1) last++;
	const whole = lines.slice(first, last + 1).map((line) => line.replace(/(?:\\|(?<!\s))\s*$/, '').trim());
	const command = /^docker swarm join .*/.exec(whole.join(' '))?.[0];
	const purpose = lines.slice(Math.max(0, first - 2), first).join(' ');
	return {
		token,
		text: command ?? token,
		isTyped: PROMPT.test(lines[first]!),
		...(purpose.startsWith('To add a manager') && { isForManagers: true })
	};
}

/** The latest token in each machine's terminal. A higher `at` is more recent. */
export type Tokens = Readonly<Record<string, Token & { at: number }>>;

/**
 * Returns the most recently printed token, unless this machine's terminal already has it.
 * @param isReadingInput true if a program on the machine is waiting for input. Unlock keys are only offered then.
 */
export function tokenFor(
	machine: string,
	tokens: Tokens,
	isReadingInput: boolean
): (Token & { from: string }) | undefined {
	const printed = Object.entries(tokens).filter(([, { isTyped }]) => !isTyped);
	const last = printed.sort(([, a], [, b]) => b.at - a.at)[0];
	if (!last || last[0] === machine || tokens[machine]?.token === last[1].token) return undefined;
	if (last[1].token.startsWith('SWMKEY') && !isReadingInput) return undefined;
	return { ...last[1], from: last[0] };
}

/** Returns the full command if the command line is empty, and otherwise only the token. */
export const textToInsert = ({ text, token }: Token, line: string): string =>
	/^\S[^\s@]*@\S+ [$#] *$/.test(line) ? text : token;

/** Returns true if a step's commands only join `machine` in the role that `token` isn't for. */
export function isForOtherRole(
	token: string,
	machine: string,
	commands: readonly Pick<LessonCommand, 'node' | 'text'>[],
	swarm: Pick<ClusterSummary, 'workerToken' | 'managerToken'> | undefined
): boolean {
	const role = token === swarm?.managerToken ? 'manager' : token === swarm?.workerToken ? 'worker' : undefined;
	const wanted = commands.flatMap(({ node, text }) => (node === machine && ROLE_PLACEHOLDER.exec(text)?.[1]) || []);
	return role !== undefined && wanted.length > 0 && !wanted.includes(role);
}
