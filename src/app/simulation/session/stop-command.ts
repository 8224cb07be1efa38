import type { Session } from './session.svelte.ts';

/** The keys that quit programs which don't exit on Ctrl+C. */
const QUIT_KEYS = new Map([
	['telnet', '\x1d\r'],
	['nano', '\x18']
]);
/** How long to wait after Ctrl+C before sending Ctrl+D, which a nested shell needs in order to exit. */
const EXIT_GRACE_MS = 400;

/** Sends the keys that stop the command running in a machine's terminal. */
export function stopCommand(session: Session, machine: string): void {
	const { terminals } = session;
	const command = terminals.running(machine);
	const quit = QUIT_KEYS.get(terminals.reader(machine) ?? '');
	session.input(machine, quit ?? '\x03');
	if (quit) return;
	setTimeout(() => {
		if (terminals.running(machine) === command && terminals.reader(machine)) session.input(machine, '\x04');
	}, EXIT_GRACE_MS);
}
