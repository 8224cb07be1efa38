import { Late } from '../../sim/late.ts';
import type { Process } from '../../sim/process.ts';
import type { Command } from '../command.ts';

type Commands = Late<readonly Command[]>;
const commands = (): Commands => new Late('this docker command');

/** Commands that are used together, so a page loads them together. Each is named like its file. */
export const serviceCommands = commands();
export const swarmCommands = commands();
export const containerCommands = commands();
export const imageCommands = commands();
export const engineCommands = commands();

/** These and all others: `tree.ts`. */
export const allCommands = commands();

/** The words after `docker` for which each of them is tried. */
export const FIRST_WORDS: ReadonlyMap<Commands, readonly string[]> = new Map([
	[serviceCommands, ['service']],
	[swarmCommands, ['config', 'network', 'node', 'secret', 'service', 'stack', 'swarm']],
	[
		containerCommands,
		['container', 'create', 'exec', 'inspect', 'kill', 'logs', 'ps', 'restart', 'rm', 'run', 'start', 'stop']
	],
	[imageCommands, ['image', 'images', 'login', 'logout', 'pull', 'push', 'rmi', 'tag']],
	[engineCommands, ['info', 'system', 'version']]
]);

/** As few commands as possible that are enough for a command line, or else all. */
export function* commandsFor(
	firstWord: string,
	areEnough: (some: readonly Command[]) => boolean
): Process<readonly Command[]> {
	for (const [part, words] of FIRST_WORDS) {
		if (!words.includes(firstWord)) continue;
		const some = yield* part.load();
		if (areEnough(some)) return some;
	}
	return yield* allCommands.load();
}
