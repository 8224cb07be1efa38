import type { Session } from '../../simulation/session/session.svelte.ts';
import { CLEAR_LINE } from '../../simulation/session/terminals.svelte.ts';

/** Runs a command in a machine's terminal as ordinary input, in place of whatever was on its line. */
export function typeCommand(session: Session, machine: string, command: string): void {
	session.terminals.fromButtons.add(command);
	// These are two inputs, because grading takes a single one for a solution that the page has played.
	session.input(machine, CLEAR_LINE);
	session.terminals.screens.type(machine, `${command}\r`);
}
