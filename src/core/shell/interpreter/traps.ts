import { isFatal, self, Signal, type Proc, type Process, type SignalName } from '../../sim/process.ts';
import type { Interpreter } from './interpreter.ts';
import { SIGNALS } from '../process/processes.ts';

/**
 * Registers the shell's signal handlers. Call it whenever the traps change.
 * A trap only runs after the foreground command ends, so `sleep 100` delays it but `sleep 100 & wait` doesn't. Source:
 * POSIX, Shell Command Language, "Signals and Error Handling".
 */
export function* installHandlers(shell: Interpreter): Process<void> {
	const proc = yield* self();
	if (shell.machine.isFirst?.(proc))
		for (const signal of SIGNALS) shell.machine.handles?.(proc, signal, hasHandler(shell, signal));
	// Only defer signals if the shell owns its process. A headless shell must receive them immediately.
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

/**
 * Returns true for SIGINT if dash or ash is a container's PID 1. They need a handler to exit, because PID 1 ignores
 * unhandled signals.
 */
function endsOnInterrupt(shell: Interpreter, signal: SignalName): boolean {
	return signal === 'SIGINT' && shell.pid === 1 && shell.ownPid === 1 && shell.dialect !== 'bash' && shell.isProcess;
}

/** Returns true if the shell runs its EXIT trap when this signal kills it. Bash does, but dash and ash don't. */
export function runsExitTrapOn(shell: Interpreter, signal: SignalName): boolean {
	const isCaught = isFatal(signal) && signal !== 'SIGKILL' && signal !== 'SIGQUIT';
	return shell.dialect === 'bash' && shell.traps.has('EXIT') && isCaught;
}

/** Runs the traps for signals that arrived during the last command. */
export function* runPendingTraps(shell: Interpreter): Process<void> {
	for (const signal of shell.pendingSignals) {
		shell.pendingSignals.delete(signal);
		if (!(yield* shell.handleTrap(signal))) throw new Signal(signal);
	}
}

/** Runs the `wait` or `read` builtin, which a trapped signal interrupts with status 128 plus the signal number. */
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

/** Resets the signal handlers when the shell execs a program. As with execve(2), ignored signals stay ignored. */
export function dropHandlers(shell: Interpreter, proc: Proc, argv: readonly string[]): void {
	for (const [name, commands] of shell.traps) if (commands !== '' || name === 'EXIT') shell.traps.delete(name);
	proc.intercept = (signal) => shell.traps.has(signal);
	shell.machine.replaced?.(proc, argv);
	for (const signal of SIGNALS) if (shell.traps.has(signal)) shell.machine.handles?.(proc, signal, true);
}
