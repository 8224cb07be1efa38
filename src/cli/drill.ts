import { statSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { DRILL_LIMITS } from '../core/drill/limits.ts';
import { CannotDrill, emptySwarm, type DrillInput } from '../core/drill/input.ts';
import { finalStateOf } from '../core/drill/output/final-state.ts';
import { reportText } from '../core/drill/output/terminal-report.ts';
import { DEFAULT_ERA } from '../core/era/era.ts';
import { LessonError } from '../core/lesson/lesson-error.ts';
import { drill as words } from '../languages/en/drill.ts';
import { InputError } from '../site/input-error.ts';
import { parseOptions, type OptionRow, type Options } from './arguments.ts';
import { failsOn } from './drill/fail-on.ts';
import { asJson } from './drill/json.ts';
import { runDrill } from './drill/run.ts';
import { asSarif } from './drill/sarif.ts';
import { diffOf, readStackFiles, writeStackFiles, type SavedSource } from './drill/stack-files.ts';
import { outputStyleOf, ProgressLine } from './drill/terminal.ts';
import { parseEra, UsageError } from './usage-error.ts';
import { loadRecording } from './lessons/record.ts';
import { readInput } from './read-input.ts';
import { formedShape } from './script.ts';

export const DRILL_OPTIONS: readonly OptionRow[] = [
	{
		name: 'cluster',
		value: 'SIZE',
		text: 'size of the swarm: 3m2w means three managers and two workers (default 3m2w)'
	},
	{ name: 'from', value: 'FILE', text: 'use a copy of your own swarm, from "swarmlab import"' },
	{ name: 'name', value: 'STACK', text: "the stack's name, if the file or the swarm depends on it" },
	{ name: 'era', value: 'ERA', text: `Docker version (default ${DEFAULT_ERA})` },
	{ name: 'seed', value: 'N', text: 'seed for the random numbers; the same seed gives the same report (default 1)' },
	{
		name: 'env-file',
		value: 'FILE',
		text: 'take variables from this file instead of .env; if you repeat it, later files win'
	},
	{
		name: 'fail-on',
		value: 'LIST',
		text: 'when to exit with 1: error (default), warning, never, or a list such as error,update-stuck'
	},
	{ name: 'fix', text: "write the tested patches to the stack files, and report what's left" },
	{ name: 'diff', text: 'print the tested patches for "git apply"; the report goes to standard error' },
	{ name: 'no-patches', text: "don't look for patches, which is quicker" },
	{ name: 'verbose', text: 'also list the accepted findings, the tests and all assumptions' },
	{
		name: 'json',
		text: 'print one JSON object: {findings: [{kind, level, service, file, line, message}], assumptions, …}'
	},
	{ name: 'sarif', text: "print SARIF for GitHub's code scanning; the report goes to standard error" }
];

/** Groups of mutually exclusive options. */
const EXCLUSIVE = [
	['json', 'sarif', 'diff'],
	['no-patches', 'fix'],
	['no-patches', 'diff']
];

/**
 * Runs `swarmlab drill`, which tests a stack on a simulated swarm.
 * @returns 1 if a finding matches `--fail-on`, otherwise 0
 * @throws UsageError for bad options and for file errors, so that exit code 1 always means a problem in the stack
 */
export async function drillCommand(argv: readonly string[]): Promise<number> {
	const options = parseOptions(argv, DRILL_OPTIONS);
	for (const group of EXCLUSIVE) {
		const [one, other] = group.filter((name) => options.has(name));
		if (other !== undefined) throw new UsageError(`use either --${one!} or --${other}`);
	}
	try {
		return await drillFiles(options);
	} catch (error) {
		if (error instanceof CannotDrill) throw new UsageError(words.cannot[error.why](DRILL_LIMITS));
		throw error instanceof InputError || error instanceof LessonError ? new UsageError(error.message) : error;
	}
}

async function drillFiles(options: Options): Promise<number> {
	const { stdout, stderr } = process;
	const fails = failsOn(options.all('fail-on'));
	const isFixed = options.has('fix');
	if (isFixed && options.positionals.includes('-'))
		throw new UsageError("--fix can't change standard input. Name the file, or use --diff");
	const files = readStackFiles(options.positionals);
	const pipe = files.find(({ path }) => path === undefined);
	if (isFixed && pipe) throw new UsageError(`--fix can't change ${pipe.name}, which isn't a regular file. Use --diff`);
	// Hide progress when --json is piped, because a script may parse stdout and stderr together.
	const line = options.has('json') && !stderr.isTTY ? undefined : new ProgressLine(stderr);
	const report = await runDrill(buildDrillOptions(files, options), (progress) => line?.show(progress)).finally(() =>
		line?.end()
	);
	if (isFixed && report.patched) writeStackFiles(files, report.patched.sources);
	const now = finalStateOf(report, files, isFixed);
	if (options.has('json')) printJson(asJson(report, files, now));
	else {
		const stream = options.has('sarif') || options.has('diff') ? stderr : stdout;
		stream.write(reportText(report, files, { ...outputStyleOf(stream), isVerbose: options.has('verbose'), isFixed }));
	}
	if (options.has('sarif')) printJson(asSarif(files, now));
	if (options.has('diff') && report.patched) {
		const { diff, notes } = diffOf(files, report.patched.sources);
		stdout.write(diff);
		for (const note of notes) stderr.write(`swarmlab drill: ${note}\n`);
	}
	return now.findings.some(fails) ? 1 : 0;
}

function printJson(value: object): void {
	process.stdout.write(`${JSON.stringify(value, undefined, 2)}\n`);
}

function buildDrillOptions(files: readonly SavedSource[], options: Options): DrillInput {
	const isOwnSwarm = options.has('from');
	const other = ['cluster', 'era', 'seed'].find((option) => options.has(option));
	if (isOwnSwarm && other !== undefined)
		throw new UsageError(`the recording already says what --${other} does. Use --from without it`);
	const swarm = isOwnSwarm
		? loadRecording(options.text('from', ''))
		: emptySwarm(
				parseEra(options.text('era', DEFAULT_ERA)),
				formedShape(options.text('cluster', '3m2w')),
				options.count('seed', 1)
			);
	const stack = options.text('name', '');
	if (options.has('name') && !/^[a-z0-9][\w-]*$/i.test(stack))
		throw new UsageError(`"${stack}" isn't a stack's name. Use letters, digits, - and _`);
	const [first, ...overrides] = files.map(({ name, text }) => ({ name: basename(name), text }));
	const envFiles = options.all('env-file').map((path) => [resolve(path), readInput(path)] as const);
	return {
		...first!,
		overrides,
		envFiles: envFiles.map(([path]) => path),
		skipsPatches: options.has('no-patches'),
		// Like Docker, resolve all paths relative to the first stack file.
		read: (name) => new Map(envFiles).get(name) ?? readReferencedFile(resolve(dirname(files[0]!.name), name)),
		variable: (name) => (Object.hasOwn(process.env, name) ? process.env[name] : undefined),
		swarm,
		isOwnSwarm,
		isOwnCount: options.has('cluster'),
		...(stack !== '' && { stack })
	};
}

/**
 * Reads a file that the stack refers to. Returns undefined if it's missing, too large or binary; the drill then uses a
 * placeholder and reports that.
 */
function readReferencedFile(path: string): string | undefined {
	try {
		const stat = statSync(path);
		return stat.isFile() && stat.size <= DRILL_LIMITS.characters ? readInput(path) : undefined;
	} catch (error) {
		// Only warn about env files and Dockerfiles, which must be text. Secrets and mounted files may be binary.
		if (error instanceof InputError && /\.env\b|Dockerfile/.test(basename(path)))
			process.stderr.write(`swarmlab drill: going on without a file: ${error.message}\n`);
		return undefined;
	}
}
