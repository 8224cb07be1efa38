import type { Play } from '../../core/lesson/run/player.ts';
import type { ClusterView } from '../../core/view/cluster.ts';
import type { ActionResult, PostMemory, Question } from '../post-types.ts';

/** The terminals in which a post is played, either in the browser or in Node. All times are virtual. */
export interface PostTerminals {
	readonly cluster: ClusterView;
	readonly memory: PostMemory;
	ask(question: Question): Play<number | undefined>;
	/** Returns the output of a machine's last command as plain text. */
	outputOf(machine: string): string;
	/** Brings a machine's terminal to the front. */
	show?(machine: string): void;
	/** Sends keys, and returns once the simulation has received them. */
	input(machine: string, keys: string): Play;
	/**
	 * Runs the simulation until the condition is true or `ms` have passed.
	 * @param isIdle true if there's no output worth watching, so the page may fast-forward
	 */
	until(isTrue: () => boolean, ms: number, isIdle: boolean): Play<unknown>;
	/** Returns true if a program other than the machine's shell is waiting for input. */
	isReadingInput(machine: string): boolean;
	/** The current directory of the terminal's shell. */
	folderOf(machine: string): Play<string>;
	/** Writes a file. Returns an error message on failure. */
	writeFile(machine: string, path: string, text: string): Play<string | undefined>;
	/** Injects a fault, given as the words after `fault`. */
	fault(text: string): Play<unknown>;
}

export interface PlayedAction extends ActionResult {
	/**
	 * Why the command has no real exit code:
	 * - `off`: the machine isn't running.
	 * - `busy`: the previous program couldn't be stopped.
	 * - `syntax`: the shell didn't accept the command.
	 * - `input`: the command is waiting for input.
	 * - `endless`: the command runs until interrupted.
	 * - `stuck`: the command is waiting for a service that can't start.
	 * - `slow`: the command timed out.
	 */
	reason?: 'off' | 'busy' | 'syntax' | 'input' | 'endless' | 'stuck' | 'slow';
	/** The error message if a file couldn't be saved. */
	problem?: string;
}
