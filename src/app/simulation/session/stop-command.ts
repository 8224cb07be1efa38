import type { Session } from './session.svelte.ts';

/** Programs that take Ctrl-C for themselves, and what ends them. */
const QUITS = new Map([
	['telnet', '\x1d\r'],
	['nano', '\x18']
]);
/** Milliseconds that a program gets to end after Ctrl-C. A shell stays, and needs Ctrl-D. */
const REACTS_MS = 400;

/** Presses the keys that end what's running in a machine's terminal. */
export function stopCommand(session: Session, machine: string): void {
	const { terminals } = session;
	const command = terminals.running(machine);
	const quit = QUITS.get(terminals.reader(machine) ?? '');
	session.input(machine, quit ?? '\x03');
	if (quit) return;
	setTimeout(() => {
		if (terminals.running(machine) === command && terminals.reader(machine)) session.input(machine, '\x04');
	}, REACTS_MS);
}
