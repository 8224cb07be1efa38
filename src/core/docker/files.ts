import { readerAt } from '../sim/fs/descriptor-path.ts';
import { FileError, type Files } from '../sim/fs/files.ts';
import { absolutePath } from '../sim/fs/paths.ts';
import { appendChecked } from '../sim/limits/limits.ts';
import type { Process } from '../sim/process.ts';
import { pause, Signal } from '../sim/process.ts';
import type { ReadEnd } from '../sim/stream.ts';
import type { CommandContext } from './context.ts';
import { CliError } from './errors.ts';

/** A file of the machine the client runs on. @throws CliError with Go's text: 'open x: no such file or directory' */
export function* readTextFile(context: CommandContext, path: string): Process<string> {
	yield* pause();
	const pipe = readerAt(context.sys, path);
	if (pipe) return yield* readToEnd(context, pipe);
	return textOnDisk(context.sys.machine.files, context.sys.cwd, path);
}

/** The same for a file that's no pipe. */
export function textOnDisk(files: Files, cwd: string, path: string): string {
	try {
		return files.read(absolutePath(cwd, path));
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		const verb = error.code === 'EISDIR' ? 'read' : 'open';
		throw new CliError(`${verb} ${path}: ${error.text[0]!.toLowerCase()}${error.text.slice(1)}`);
	}
}

/** A file, or standard input for '-'. */
export function* readFileOrStdin(context: CommandContext, path: string): Process<string> {
	return yield* path === '-' ? readToEnd(context, context.sys.stdin) : readTextFile(context, path);
}

function* readToEnd(context: CommandContext, from: ReadEnd): Process<string> {
	let text = '';
	for (;;) {
		const chunk = yield* context.patience.through(() => from.read());
		if (chunk === undefined) break;
		text = appendChecked(text, chunk);
	}
	// What was interrupted while it read does nothing with it.
	if (context.patience.isTried) throw new Signal('SIGINT');
	return text;
}
