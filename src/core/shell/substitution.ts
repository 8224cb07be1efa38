import type { CommandNode, ParsedScript } from 'unbash';
import { park, type Process } from '../sim/process.ts';
import { joinBytes } from '../sim/utf8.ts';
import { openPath, openPipe } from './descriptors.ts';
import { expandText } from './expand.ts';
import type { Interpreter } from './interpreter.ts';
import { parsed } from './parse.ts';
import { Jump, ShellError } from './shell-error.ts';

/** Characters that $(…) may hold: bash ends where its memory does (bash 5.2 under `ulimit -v`), which is far from endless here. */
const LARGEST_OUTPUT = 1 << 26;

/** $(…): what a subshell writes. */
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
		const result = parsed(`${source.slice(script.pos, script.end)}\n`);
		if (result.status === 'error') throw new ShellError(`command substitution: ${result.message}`, 2);
	}
	const entry = shell.spawnSubshell(child, shell.group, () => child.runStatements(script.commands), `${shell.name}`);
	let output = '';
	for (;;) {
		const text = yield* pipe.readEnd.reader!.read();
		if (text === undefined) break;
		output += text;
		if (output.length > LARGEST_OUTPUT) {
			pipe.readEnd.release();
			yield* shell.write(2, `bash: xrealloc: cannot allocate ${LARGEST_OUTPUT} bytes\n`);
			throw new Jump('exit', 2);
		}
	}
	pipe.readEnd.release();
	while (!entry.proc.isOver) yield* park(entry.proc.exited);
	shell.lastStatus = entry.proc.code ?? 0;
	shell.substitutionStatus = shell.lastStatus;
	return joinBytes(output.replace(/\0/g, ''));
}

/** $(< file) */
function* fileOf(shell: Interpreter, command: Extract<CommandNode, { type: 'Command' }>): Process<string | undefined> {
	const redirect = command.redirects[0]!;
	if (redirect.type !== 'Redirect' || redirect.operator !== '<' || !redirect.target) return undefined;
	const path = yield* expandText(shell, redirect.target);
	try {
		const file = openPath(shell.machine, shell.cwd, path, 'read', 0, shell.descriptors);
		let text = '';
		for (;;) {
			const chunk = yield* file.reader!.read();
			if (chunk === undefined) return text;
			text += chunk;
		}
	} catch {
		return undefined;
	}
}
