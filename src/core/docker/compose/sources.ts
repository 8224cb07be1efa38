import type { CommandContext } from '../context.ts';
import { CliError } from '../errors.ts';
import { readFileOrStdin } from '../files.ts';
import { readEnvFiles } from '../commands/env-file.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import type { Process } from '../../sim/process.ts';
import { parseCompose, type ComposeSources } from './load.ts';
import type { StackDeploy } from './last-deploy.ts';

/** Reads and parses the files given with `--compose-file`. @throws CliError */
export function* composeSources(context: CommandContext): Process<ComposeSources & { texts: StackDeploy['sources'] }> {
	const names = context.flags.all<string[]>('compose-file').flat();
	const { compose } = context.era.capabilities;
	if (names.length === 0) throw new CliError('Specify a Compose file (with --compose-file)');
	const files: { name: string; content: ReturnType<typeof parseCompose> }[] = [];
	const texts: StackDeploy['sources'][number][] = [];
	for (const name of names) {
		const text = yield* readFileOrStdin(context, name);
		files.push({ name, content: parseCompose(text, compose) });
		texts.push({ path: name === '-' ? undefined : absolutePath(context.sys.cwd, name), text });
	}
	const isStdin = names.length === 1 && names[0] === '-';
	return {
		files,
		texts,
		dialect: compose,
		workingDirectory: isStdin ? context.sys.cwd : directoryOf(absolutePath(context.sys.cwd, names[0]!)),
		environment: context.sys.env,
		envFile: (path) => readEnvFiles(context, [path]),
		warn: (text) => context.warn(`time="${rfc3339(context.nowMs)}" ${text}`)
	};
}

function directoryOf(path: string): string {
	return path.slice(0, path.lastIndexOf('/')) || '/';
}

function rfc3339(ms: number): string {
	return new Date(ms).toISOString().replace(/\.\d+Z$/, 'Z');
}
