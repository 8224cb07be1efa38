import type { AndOr, PipelineNode } from 'unbash';
import type { Process } from '../../sim/process.ts';
import { runCommand } from './command.ts';
import { runCompound } from './compound.ts';
import type { Interpreter } from './interpreter.ts';
import { Jump } from './shell-error.ts';
import { runPendingTraps } from './traps.ts';
import { closeSubstituted } from '../expansion/substitution.ts';

export interface RunOptions {
	/** True if this is the process's last command, so a program can run without forking. */
	isLast?: boolean;
	/** True if the program replaces the shell, as with `exec`. */
	replaces?: boolean;
}

/** Runs one node of the syntax tree and returns its status. */
export function* runNode(shell: Interpreter, node: PipelineNode | AndOr, options: RunOptions = {}): Process<number> {
	const outer = shell.substitutedFds;
	const { tracedLine, machine } = shell;
	const line = tracedLine?.parts.get(node);
	if (line) machine.sim.trace.emit({ type: 'command.part', where: machine.hostname, id: tracedLine!.id, line });
	const ended = machine.sim.observer?.interpreting?.(shell, node);
	let status = 130;
	try {
		status = yield* runAny(shell, node, options);
	} finally {
		ended?.(status);
		if (shell.substitutedFds !== outer) closeSubstituted(shell, outer);
	}
	shell.lastStatus = status;
	if (shell.pendingSignals.size > 0) yield* runPendingTraps(shell);
	if (status !== 0 && shell.conditionDepth === 0 && shell.options.has('errexit') && endsOnError(node))
		throw new Jump('exit', status);
	return status;
}

function endsOnError(node: PipelineNode | AndOr): boolean {
	if (node.type === 'Pipeline') return !node.prefixes.some((prefix) => prefix.type === 'Negation');
	return ['Command', 'Subshell', 'ArithmeticCommand', 'TestCommand', 'Redirected'].includes(node.type);
}

function* runAny(shell: Interpreter, node: PipelineNode | AndOr, options: RunOptions): Process<number> {
	if (node.type !== 'Command') return yield* runCompound(shell, node);
	shell.position = node.pos;
	return yield* runCommand(shell, node, options);
}
