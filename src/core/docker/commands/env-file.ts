import type { CommandContext } from '../context.ts';
import { CliError } from '../errors.ts';
import { readTextFile } from '../files.ts';
import { cutPair } from '../values/csv.ts';
import type { Process } from '../../sim/process.ts';

/**
 * Reads `--env-file` files, which have one KEY=value per line. A KEY without `=` takes its value from the environment.
 */
export function* readEnvFiles(context: CommandContext, paths: readonly string[]): Process<string[]> {
	return yield* readKeyValueFiles(context, paths, (key) => context.sys.env.get(key));
}

/**
 * Reads KEY=value files for `--env-file` and `--label-file`. Source: docker/cli pkg/kvfile.
 * @param valueOf supplies the value for a KEY without `=`, or returns undefined to skip the key
 */
export function* readKeyValueFiles(
	context: CommandContext,
	paths: readonly string[],
	valueOf: (key: string) => string | undefined
): Process<string[]> {
	const variables: string[] = [];
	for (const path of paths)
		for (const pair of parseKeyValueFile(yield* readPairs(context, path), path, valueOf)) variables.push(pair);
	return variables;
}

/** Parses the text of one file into KEY=value strings. @throws CliError */
export function parseKeyValueFile(text: string, path: string, valueOf: (key: string) => string | undefined): string[] {
	const variables: string[] = [];
	for (const raw of text.split('\n')) {
		const line = raw.replace(/\r$/, '').replace(/^[\s\ufeff]+/, '');
		if (line === '' || line.startsWith('#')) continue;
		const { key, value } = cutPair(line);
		if (key === '') throw new CliError(`invalid env file (${path}): no variable name on line '${line}'`);
		if (/[ \t]/.test(key)) throw new CliError(`invalid env file (${path}): variable '${key}' contains whitespaces`);
		const found = value === undefined ? valueOf(key) : value;
		if (found !== undefined) variables.push(`${key}=${found}`);
	}
	return variables;
}

/** Reads an env file. Like Docker, adds the prefix "invalid env file" to read errors, but not to open errors. */
function* readPairs(context: CommandContext, path: string): Process<string> {
	if (path === '') throw new CliError('open : no such file or directory');
	try {
		return yield* readTextFile(context, path);
	} catch (error) {
		if (!(error instanceof CliError) || !error.message.startsWith('read ')) throw error;
		throw new CliError(`invalid env file (${path}): ${error.message}`);
	}
}
