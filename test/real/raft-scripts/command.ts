import { existsSync } from 'node:fs';
import { parseOptions, type OptionRow } from '../../../src/cli/arguments.ts';
import { UsageError } from '../../../src/cli/usage-error.ts';
import { renderResults, runDirectory } from './run-directory.ts';

export const RAFT_OPTIONS: readonly OptionRow[] = [{ name: 'json', text: 'print the results as JSON' }];

/** Runs `swarmlab raft DIR`. Returns 0 if at least one script ran and none failed. */
export function raftScripts(argv: readonly string[]): number {
	const options = parseOptions(argv, RAFT_OPTIONS);
	const directory = options.positionals[0];
	if (!directory) throw new UsageError('which folder? Name one with Raft test scripts');
	if (!existsSync(directory)) throw new UsageError(`there's no folder ${directory}`);
	const results = runDirectory(directory);
	process.stdout.write(options.has('json') ? `${JSON.stringify(results)}\n` : renderResults(results));
	return results.some((result) => result.status === 'failed') ||
		results.every((result) => result.status === 'not modelled')
		? 1
		: 0;
}
