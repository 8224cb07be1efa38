import { isFatal, self, Signal, type Proc, type Process, type SignalName } from '../sim/process.ts';
import type { Interpreter } from './interpreter.ts';
import { SIGNALS } from './processes.ts';

/**
 * Tells the kernel which signals the shell has handlers for; call it when its traps have changed. A script only runs a
 * trap once the command in the foreground has ended, so `sleep 100` holds it up and `sleep 100 & wait` doesn't.
 * Source: POSIX, Shell Command Language, "Signals and Error Handling".
 */
export function* installHandlers(shell: Interpreter): Process<void> {
	const proc = yield* self();
	if (shell.machine.isFirst?.(proc))
		for (const signal of SIGNALS) shell.machine.handles?.(proc, signal, hasHandler(shell, signal));
	// At a prompt, and for commands that come from outside, a signal has to get through.
	if (!shell.isProcess) return;
	proc.intercept = (signal) => {
		const commands = shell.traps.get(signal);
		if (commands === '') return true;
		if (shell.isWaiting || (commands === undefined && !endsOnInterrupt(shell, signal))) return false;
		shell.pendingSignals.add(signal);
		return true;
	};
}

function hasHandler(shell: Interpreter, signal: SignalName): boolean {
	return shell.traps.has(signal) || endsOnInterrupt(shell, signal) || runsExitTrapOn(shell, signal);
}

/** As the first process of a container, it would be spared otherwise. */
function endsOnInterrupt(shell: Interpreter, signal: SignalName): boolean {
	return signal === 'SIGINT' && shell.pid === 1 && shell.ownPid === 1 && shell.dialect !== 'bash' && shell.isProcess;
}

/** Only bash runs its EXIT trap when a signal ends it. */
export function runsExitTrapOn(shell: Interpreter, signal: SignalName): boolean {
	const isCaught = isFatal(signal) && signal !== 'SIGKILL' && signal !== 'SIGQUIT';
	return shell.dialect === 'bash' && shell.traps.has('EXIT') && isCaught;
}

/** Between two commands. */
export function* runPendingTraps(shell: Interpreter): Process<void> {
	for (const signal of shell.pendingSignals) {
		shell.pendingSignals.delete(signal);
		if (!(yield* shell.handleTrap(signal))) throw new Signal(signal);
	}
}

/** For `wait` and `read`, which a signal with a trap cuts short. */
export function* untilSignal(shell: Interpreter, builtin: Process<number>): Process<number> {
	shell.isWaiting = true;
	try {
		return yield* builtin;
	} catch (error) {
		if (!(error instanceof Signal) || !shell.isProcess || !shell.traps.has(error.signal)) throw error;
		shell.pendingSignals.add(error.signal);
		return 129 + SIGNALS.indexOf(error.signal);
	} finally {
		shell.isWaiting = false;
	}
}

/** The shell becomes another program. Only the signals that it ignores stay as they are. */
export function dropHandlers(shell: Interpreter, proc: Proc, argv: readonly string[]): void {
	for (const [name, commands] of shell.traps) if (commands !== '' || name === 'EXIT') shell.traps.delete(name);
	proc.intercept = (signal) => shell.traps.has(signal);
	shell.machine.replaced?.(proc, argv);
	for (const signal of SIGNALS) if (shell.traps.has(signal)) shell.machine.handles?.(proc, signal, true);
}
