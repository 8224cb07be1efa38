import type { Era } from '../era/era.ts';
import { LazyModule } from '../sim/lazy.ts';
import type { Process } from '../sim/process.ts';
import type { Program, Sys } from '../sim/sys.ts';
import type { Command } from './command.ts';
import type { DockerOptions } from './connection.ts';
import type { CommandTree } from './help.ts';
import type { ParsedCommand } from './parsed-command.ts';

interface Client {
	clientProgram: (options: DockerOptions) => Required<Program>;
	parseCommand: (era: Era, words: readonly string[]) => ParsedCommand | undefined;
	wholeTree: (era: Era) => Process<CommandTree>;
}

/** The client for Docker 1.13 and later (main.ts). It only includes the commands in first-commands.ts. */
export const dockerClient = new LazyModule<Client>('the docker client');
/** The client for Docker 1.12 (v1.12/main.ts). */
export const oldClient = new LazyModule<Client>('the docker client of 1.12');
/** The `node ls` and `service ls` commands (commands/first-lists.ts). */
export const firstLists = new LazyModule<{ FIRST_LISTS: readonly Command[] }>("docker's first lists");
/** The full command tree (commands/tree.ts). */
export const allCommands = new LazyModule<{ COMMAND_TREE: CommandTree }>("docker's commands");

const clientOf = (era: Era): LazyModule<Client> => (era.commandLine === 'mflag' ? oldClient : dockerClient);

/**
 * Parses the words after `docker`. Returns undefined if they aren't a command, or if its code hasn't been loaded. Running
 * a command loads its code, so the result is repeatable for every command that has run.
 */
export function parseDockerCommand(era: Era, words: readonly string[]): ParsedCommand | undefined {
	const client = clientOf(era);
	return client.isLoaded ? client.loaded.parseCommand(era, words) : undefined;
}

/** Returns all commands of a version's client. */
export function* dockerCommands(era: Era): Process<CommandTree> {
	return yield* (yield* clientOf(era).load()).wholeTree(era);
}

/** Creates a machine's `docker` program. The client's code is loaded on first use. */
export function dockerProgram(options: DockerOptions): Program {
	const client = clientOf(options.era);
	return {
		name: 'docker',
		*run(sys) {
			return yield* (yield* client.load()).clientProgram(options).run(sys);
		},
		*complete(machine, words, word) {
			return yield* (yield* client.load()).clientProgram(options).complete(machine, words, word);
		}
	};
}

/** Creates the `docker-compose` program, an alias for `docker compose` that older guides use. */
export function composeProgram(options: DockerOptions): Program {
	return {
		name: 'docker-compose',
		run(sys) {
			const argv = ['docker', 'compose', ...sys.argv.slice(1)];
			return dockerProgram(options).run(Object.create(sys, { argv: { value: argv } }) as Sys);
		}
	};
}
