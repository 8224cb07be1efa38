import type { Process } from '../../sim/process.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import { Bottomless } from '../descriptors.ts';

/** Takes the place of a command that the real machine or image has and we don't, so that it doesn't look uninstalled. */
export class MissingProgram implements Program {
	constructor(readonly name: string) {}

	*run(sys: Sys): Process<number> {
		if (!isWatched(sys))
			sys.machine.sim.notes.tell(`Swarmlab doesn't have ${this.name}, so whatever runs it gets exit code 127.`);
		yield* sys.stderr.write(`${this.name}: swarmlab does not simulate this command\n`);
		return 127;
	}
}

/** Whether the learner gets to see its standard error. A container's may only go to a log. */
function isWatched(sys: Sys): boolean {
	if (sys.machine.processes) return false;
	const writer = sys.descriptor?.(2)?.writer;
	return sys.terminal(2) !== undefined || (writer instanceof Bottomless && writer.behind !== undefined);
}
