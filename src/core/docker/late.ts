import { Late } from '../sim/late.ts';
import type { Process } from '../sim/process.ts';
import type { Program } from '../sim/sys.ts';
import type { DockerOptions } from './connection.ts';
import type { CommandContext } from './context.ts';
import type { OldGroup } from './v1.12/first-groups.ts';
import type { oldDockerProgram } from './v1.12/main.ts';
import type { complete, groupNamed, topCommand } from './v1.12/tree.ts';

/** The client itself, with the commands of a first swarm: `main.ts`. */
export const dockerClient = new Late<(options: DockerOptions) => Program>('the docker client');

/** What reads Compose files: `compose`. */
export interface ComposeSoftware {
	deploy(context: CommandContext): Process<number>;
	printConfig(context: CommandContext): Process<number>;
}
export const composeSoftware = new Late<ComposeSoftware>('the part that reads Compose files');

/** The command line before cobra, with the commands of a first swarm: `v1.12/main.ts`. */
export const oldClient = new Late<typeof oldDockerProgram>('the docker client of 1.12');

/** Its other commands for nodes and services: `v1.12/swarm-groups.ts`. */
export const oldSwarmCommands = new Late<readonly OldGroup[]>('this docker command');

/** All other commands that it had: `v1.12/tree.ts`. */
export interface OldCommands {
	readonly complete: typeof complete;
	readonly groupNamed: typeof groupNamed;
	readonly topCommand: typeof topCommand;
}
export const oldCommands = new Late<OldCommands>('this docker command');

/** The `docker` program of one machine. */
export function dockerProgram(options: DockerOptions): Program {
	const client = options.era.commandLine === 'mflag' ? oldClient : dockerClient;
	return {
		name: 'docker',
		*run(sys) {
			return yield* (yield* client.load())(options).run(sys);
		},
		*complete(machine, words, word) {
			return yield* (yield* client.load())(options).complete!(machine, words, word);
		}
	};
}
