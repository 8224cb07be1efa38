import { execFile, execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { DEFAULT_ERA } from '../../../src/core/era/era.ts';
import { ERAS } from '../../../src/core/era/eras.ts';
import { parseOptions, type OptionRow } from '../../../src/cli/arguments.ts';
import { parseEra, UsageError } from '../../../src/cli/usage-error.ts';
import { describeDifference } from './describe.ts';
import { printRecorded, type RecordedCommand } from './recorded-command.ts';
import { runScript, type ScriptResult } from './run-script.ts';
import { dockerClient } from '../../support/install/docker-client.ts';
import { readInput } from '../../../src/cli/read-input.ts';
import { parseScript } from '../../../src/cli/script.ts';

export const CONFORMANCE_OPTIONS: readonly OptionRow[] = [
	{ name: 'docker', value: 'PATH', text: 'the real client (default: docker on your PATH)' },
	{
		name: 'era',
		value: 'ERA',
		text: "Docker version of the engines and our client (default: the real client's version)"
	},
	{ name: 'engines', value: 'ERA', text: 'use older engines than --era, to test how the clients talk to them' },
	{ name: 'seed', value: 'N', text: 'seed for the random numbers (default 1)' },
	{ name: 'jobs', value: 'N', text: 'number of files to run at the same time (default: one per processor)' },
	{
		name: 'record',
		value: 'DIR',
		text: "save the real client's requests, the responses and its output in DIR, one .jsonl file per script"
	},
	{ name: 'json', text: 'print one JSON object per file: {file, commands, skipped, equal, differences, problems}' }
];

type FileResult = ScriptResult & { file: string };

/**
 * Runs scripts with the real docker client and with ours, against the same simulated engines at the same virtual times,
 * and compares every byte.
 * @returns 0 if at least one command ran and there were no differences
 */
export async function conformance(argv: readonly string[]): Promise<number> {
	const options = parseOptions(argv, CONFORMANCE_OPTIONS);
	const files = options.positionals;
	if (files.length === 0)
		throw new UsageError('which scripts? Name at least one file, such as test/real/conformance/scripts/services.txt');
	const client = realClient(options.text('docker', ''));
	const clientVersion = client.version;
	const era = parseEra(options.text('era', eraOfClient(clientVersion)));
	const engines = parseEra(options.text('engines', era));
	const jobs = Math.min(options.count('jobs', availableParallelism(), 1), files.length);
	const settings = {
		client: client.path,
		clientVersion,
		clientCommit: client.commit,
		era,
		engines,
		seed: options.count('seed', 1)
	};
	const results: FileResult[] = [];
	if (jobs > 1) results.push(...(await inParallel(files, jobs, argv)));
	else
		for (const file of files) {
			const kept: RecordedCommand[] = [];
			const recording = options.has('record')
				? { onRecorded: (command: RecordedCommand) => void kept.push(command) }
				: {};
			const steps = parseScript(readInput(file));
			results.push({ file, ...(await runScript(steps, { ...settings, ...recording })) });
			const lines = kept.map(printRecorded).join('');
			if (options.has('record'))
				writeFileSync(join(options.text('record', '.'), `${basename(file, '.txt')}.jsonl`), lines);
		}
	if (options.has('json')) for (const result of results) process.stdout.write(`${JSON.stringify(result)}\n`);
	else
		report(results, `real docker client ${clientVersion}, ours ${era}${engines === era ? '' : `, engines ${engines}`}`);
	const commands = results.reduce((sum, result) => sum + result.commands, 0);
	const isClean = results.every((result) => result.equal === result.commands && result.problems.length === 0);
	return isClean && commands > 0 ? 0 : 1;
}

/**
 * Finds the real docker client and reads its version.
 * @param given the client's path, or '' to search the PATH
 * @throws UsageError
 */
function realClient(given: string): { path: string; version: string; commit: string } {
	if (given !== '') {
		// The file must be named `docker`, because scripts call it by that name.
		const client = basename(given) === 'docker' ? dockerClient(resolve(given)) : undefined;
		if (!client)
			throw new UsageError(`--docker needs the path of a docker client whose name is docker, not \`${given}\``);
		return { ...client, path: resolve(given) };
	}
	const client = dockerClient();
	if (!client)
		throw new UsageError(
			"can't find a docker client on your PATH to compare with. On Debian, install docker-cli or docker.io."
		);
	return { ...client, path: execFileSync('sh', ['-c', 'command -v docker'], { encoding: 'utf8' }).trim() };
}

function eraOfClient(version: string): string {
	return ERAS.find((row) => version === row.client.version || version.startsWith(`${row.id}.`))?.id ?? DEFAULT_ERA;
}

function report(results: readonly FileResult[], against: string): void {
	let commands = 0;
	let equal = 0;
	let skipped = 0;
	for (const result of results) {
		for (const problem of result.problems) process.stdout.write(`${result.file}: ${problem}\n`);
		for (const difference of result.differences) process.stdout.write(describeDifference(result.file, difference));
		process.stdout.write(`${basename(result.file).padEnd(28)} ${result.equal} of ${result.commands} the same\n`);
		commands += result.commands;
		equal += result.equal;
		skipped += result.skipped;
	}
	process.stdout.write(
		`${equal} of ${commands} commands gave the same output (${results.length} files, ${skipped} commands skipped for this client version); ${against}\n`
	);
}

/** Splits the files between processes, by size. @returns the results in the order of the files */
async function inParallel(files: readonly string[], jobs: number, argv: readonly string[]): Promise<FileResult[]> {
	const others = argv.filter((word) => !files.includes(word) && !/^--json(=|$)/.test(word));
	const shares = Array.from({ length: jobs }, () => ({ bytes: 0, files: [] as string[] }));
	const sized = files.map((file) => ({ file, bytes: readInput(file).length }));
	for (const { file, bytes } of sized.sort((a, b) => b.bytes - a.bytes)) {
		const least = shares.reduce((a, b) => (b.bytes < a.bytes ? b : a));
		least.bytes += bytes;
		least.files.push(file);
	}
	const results = await Promise.all(
		shares.map(({ files: share }) => inProcess([...others, '--jobs=1', '--json', ...share]))
	);
	return results.flat().sort((a, b) => files.indexOf(a.file) - files.indexOf(b.file));
}

/** Runs this program again in a process of its own, for some of the files. */
function inProcess(argv: readonly string[]): Promise<FileResult[]> {
	const command = process.argv[1]!;
	return new Promise((done, reject) => {
		execFile(
			process.execPath,
			[command, 'conformance', ...argv],
			{ encoding: 'utf8', maxBuffer: 1 << 28 },
			(error, stdout, stderr) => {
				if (stdout === '') reject(new Error(stderr || String(error)));
				else
					done(
						stdout
							.trimEnd()
							.split('\n')
							.map((line) => JSON.parse(line) as FileResult)
					);
			}
		);
	});
}
