import type { MachineInfo } from '../../../common/machine-info.ts';
import { commandsIn } from '../../../post/commands.ts';
import type { PostCommand } from '../../../post/post-types.ts';
import { machineNamed } from '../machine-names.ts';

/**
 * Parses a code block into commands, and maps the host names in its prompts to the lab's machines.
 * @param shown the machine whose terminal is visible, used when no other machine matches
 */
export function actionsIn(code: string, machines: readonly MachineInfo[], shown: string): PostCommand[] {
	return commandsIn(code).map(({ node, ...command }) => ({
		type: 'command',
		machine: (machineNamed(machines, node) ?? workerLike(machines, node))?.name ?? shown,
		...command
	}));
}

/** Maps a name such as 'swarm-worker-02' to the worker with that number, or to the last worker if there are too few. */
function workerLike(machines: readonly MachineInfo[], name: string): MachineInfo | undefined {
	const number = /worker[-_]?(\d*)/i.exec(name)?.[1];
	const workers = machines.filter(({ role }) => role === 'worker');
	return number === undefined ? undefined : (workers[Math.max(0, Number(number) - 1)] ?? workers.at(-1));
}
