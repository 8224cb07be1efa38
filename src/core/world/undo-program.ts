import type { Process } from '../sim/process.ts';
import type { Program } from '../sim/sys.ts';

const USAGE = `undo: goes back to just before the last command, fault or edit. Everything that came after it is kept as a branch.
`;

/**
 * Creates the `undo` command. The simulation can't rewind itself, so the command calls `requestUndo` and leaves the
 * rewind to the host application.
 */
export function undoProgram(canUndo: () => boolean, requestUndo: (machine: string) => void): Program {
	return {
		name: 'undo',
		*run(sys): Process<number> {
			if (sys.argv.length > 1) {
				yield* sys.stdout.write(USAGE);
				return sys.argv[1] === '--help' ? 0 : 2;
			}
			if (canUndo()) {
				requestUndo(sys.machine.hostname);
				return 0;
			}
			yield* sys.stderr.write("undo: there's nothing to undo yet\n");
			return 1;
		}
	};
}
