import { lineBuffered } from '../../sim/stream.ts';
import type { CommandContext } from '../context.ts';
import type { Process } from '../../sim/process.ts';

/** Prompts for a line of input. If `isShown` is false, terminal echo is turned off. */
export function* prompt(context: CommandContext, question: string, isShown: boolean): Process<string> {
	yield* context.print(question);
	const restore = isShown ? undefined : context.sys.terminal(0)?.setNoEcho();
	try {
		const line = yield* readLine(context);
		if (restore) yield* context.print('\n');
		return line;
	} finally {
		restore?.();
	}
}

/** Reads one line from stdin, without the newline. */
export function* readLine(context: CommandContext): Process<string> {
	const text = (yield* lineBuffered(context.sys.stdin).read()) ?? '';
	return text.split('\n', 1)[0]!;
}
