// Remembers each world's last `docker stack deploy` for the fire drill's page. The trace has no events for files.
import type { Files } from '../../sim/fs/files.ts';
import type { Sim } from '../../sim/sim.ts';

export interface StackDeploy {
	/** The disk of the machine that ran the command. */
	files: Files;
	/** The stack files as they were read. `path` is absolute, or undefined for standard input. */
	sources: readonly { path: string | undefined; text: string }[];
	/** The folder that relative paths in the stack files start from. */
	folder: string;
	environment: ReadonlyMap<string, string>;
}

/** The key is the world's trace, because each machine has a `Sim` with a clock of its own. */
export const lastDeploys = new WeakMap<Sim['trace'], StackDeploy>();
