import type { CommandNode, ParsedScript } from 'unbash';
import { FileError } from '../../sim/fs/files.ts';
import { LimitError } from '../../sim/limits/limits.ts';
import { park, type Process } from '../../sim/process.ts';
import { readAll } from '../../sim/stream.ts';
import { openPath, openPipe } from '../process/descriptors.ts';
import { expandText } from './expand.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';
import { parseScript } from '../interpreter/parse.ts';
import { ShellError } from '../interpreter/shell-error.ts';

/** Runs a `$(…)` command substitution in a subshell and returns its output. */
export function* commandOutput(shell: Interpreter, script: ParsedScript, source: string): Process<string> {
	const only = script.commands.length === 1 ? script.commands[0]!.command : undefined;
	if (only?.type === 'Command' && !only.name && only.redirects.length === 1 && only.prefix.length === 1) {
		const file = yield* fileOf(shell, only);
		if (file !== undefined) return file;
	}
	const child = shell.fork();
	child.source = source;
	const pipe = openPipe();
	child.descriptors.get(1)?.release();
	child.descriptors.set(1, pipe.writeEnd);
	if (script.errors?.length) {
		const result = parseScript(`${source.slice(script.pos, script.end)}\n`);
		if (result.status === 'error') throw new ShellError(`command substitution: ${result.message}`, 2);
	}
	const entry = shell.spawnSubshell(child, shell.group, () => child.runStatements(script.commands), `${shell.name}`);
	let output: string;
	try {
		output = yield* readAll(pipe.readEnd.reader!);
	} catch (error) {
		if (error instanceof LimitError) pipe.readEnd.release();
		throw error;
	}
	pipe.readEnd.release();
	while (!entry.proc.isOver) yield* park(entry.proc.exited);
	shell.lastStatus = entry.proc.code ?? 0;
	shell.substitutionStatus = shell.lastStatus;
	return output.replaceAll('\0', '');
}

/** The first descriptor that bash tries for a process substitution. It searches downwards from here. */
const SUBSTITUTED_FD = 63;

/**
 * Starts a subshell for `<(…)` or `>(…)`, connected by a pipe. Returns the pipe's /dev/fd path, which is valid until
 * the command finishes.
 */
export function substituteProcess(shell: Interpreter, script: ParsedScript, operator: '<' | '>'): string {
	const child = shell.fork();
	child.source = script.source ?? shell.source;
	const { readEnd, writeEnd } = openPipe();
	const childFd = operator === '<' ? 1 : 0;
	child.descriptors.get(childFd)?.release();
	child.descriptors.set(childFd, operator === '<' ? writeEnd : readEnd);
	let fd = SUBSTITUTED_FD;
	while (shell.descriptors.has(fd)) fd = fd > 3 && fd <= SUBSTITUTED_FD ? fd - 1 : Math.max(fd, SUBSTITUTED_FD) + 1;
	shell.descriptors.set(fd, operator === '<' ? readEnd : writeEnd);
	shell.substitutedFds = [...shell.substitutedFds, fd];
	const entry = shell.spawnSubshell(child, shell.group, () => child.runStatements(script.commands), shell.name);
	shell.lastBackgroundPid = entry.pid;
	return `/dev/fd/${fd}`;
}

/**
 * Closes the current command's process substitutions. The descriptors in `outer` belong to enclosing commands and stay
 * open.
 */
export function closeSubstituted(shell: Interpreter, outer: readonly number[]): void {
	for (const fd of shell.substitutedFds.slice(outer.length)) {
		shell.descriptors.get(fd)?.release();
		shell.descriptors.delete(fd);
	}
	shell.substitutedFds = outer;
}

/** Reads the file for `$(< file)`. Returns undefined if the command has another form or the file is unreadable. */
function* fileOf(shell: Interpreter, command: Extract<CommandNode, { type: 'Command' }>): Process<string | undefined> {
	const redirect = command.redirects[0]!;
	if (redirect.type !== 'Redirect' || redirect.operator !== '<' || !redirect.target) return undefined;
	const path = yield* expandText(shell, redirect.target);
	try {
		return yield* readAll(openPath(shell.machine, shell.cwd, path, 'read', 0, shell.descriptors).reader!);
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		return undefined;
	}
}
