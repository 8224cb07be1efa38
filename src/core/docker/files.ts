import { readerAt } from '../sim/fs/descriptor-path.ts';
import { FileError, type Files } from '../sim/fs/files.ts';
import { absolutePath } from '../sim/fs/paths.ts';
import { appendChecked } from '../sim/limits/limits.ts';
import type { Process } from '../sim/process.ts';
import { pause, Signal } from '../sim/process.ts';
import type { ReadEnd } from '../sim/stream.ts';
import type { CommandContext } from './context.ts';
import { CliError } from './errors.ts';

/**
 * Reads a file or pipe on the client's machine. @throws CliError with a Go-style message, such as 'open x: no such file
 * or directory'
 */
export function* readTextFile(context: CommandContext, path: string): Process<string> {
	yield* pause();
	const pipe = readerAt(context.sys, path);
	if (pipe) return yield* readToEnd(context, pipe);
	return textOnDisk(context.sys.machine.files, context.sys.cwd, path);
}

/** Reads a regular file synchronously. @throws CliError with a Go-style message */
export function textOnDisk(files: Files, cwd: string, path: string): string {
	try {
		return files.read(absolutePath(cwd, path));
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		const verb = error.code === 'EISDIR' ? 'read' : 'open';
		throw new CliError(`${verb} ${path}: ${error.text[0]!.toLowerCase()}${error.text.slice(1)}`);
	}
}

/** Reads a file, or stdin if `path` is '-'. */
export function* readFileOrStdin(context: CommandContext, path: string): Process<string> {
	return yield* path === '-' ? readToEnd(context, context.sys.stdin) : readTextFile(context, path);
}

function* readToEnd(context: CommandContext, from: ReadEnd): Process<string> {
	let text = '';
	for (;;) {
		const chunk = yield* context.interrupts.retry(() => from.read());
		if (chunk === undefined) break;
		text = appendChecked(text, chunk);
	}
	// If Ctrl-C was pressed during the read, abort now instead of using the input.
	if (context.interrupts.wasInterrupted) throw new Signal('SIGINT');
	return text;
}
