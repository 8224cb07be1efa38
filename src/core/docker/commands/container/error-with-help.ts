import type { CommandContext } from '../../context.ts';
import { CliError } from '../../errors.ts';

/**
 * Creates an error for `docker run` or `docker create` that ends with a hint to use `--help`. Up to Docker 20.10, start
 * failures have no hint.
 * The wording was recorded from clients 28.2.2, 20.10.24, 19.03, 1.12.3 and 1.12.0-rc1.
 */
export function errorWithHelp(
	{ era, path }: Pick<CommandContext, 'era' | 'path'>,
	text: string,
	code = 125,
	isStarting = false
): CliError {
	// Docker 1.12 appends a full stop even if the message already ends with one.
	const sentence = `${era.commandLine === 'mflag' ? text : text.replace(/\.$/, '')}.`;
	if (isStarting && !era.capabilities.problemFirst) return new CliError(`docker: ${sentence}`, code);
	const help = `'docker ${path.replace(/^container /, '')} --help'`;
	return new CliError(
		era.capabilities.problemFirst
			? `docker: ${text}\n\nRun ${help} for more information`
			: `docker: ${sentence}\nSee ${help}.`,
		code
	);
}
