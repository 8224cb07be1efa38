// Runs the named suites, or all of them, for `.ci/run` and `npm run test:full`. It only exits with 0 if everything has run and
// passed. There's one exception: without ../shared, missing references are only listed (not-run.ts).
//   --full       add seeds, lessons and browsers (../tiers.ts), and go on after a failed suite
//   --ci         note the results for `.ci/run`
//   --failed     skip the suites that have passed, and only repeat a failed suite's failed files
//   --install    only install what the suites need
//   --shard=1/4  run only that part of each Vitest suite
import { spawn } from 'node:child_process';
import { appendFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { hasShared } from '../../real/reference/paths.ts';
import { provideAll } from './needs.ts';
import { describeGaps, isAcceptable } from './not-run.ts';
import { reportOptions } from './results.ts';
import { LAB_CHECKS, needsOf, SUITES, VITEST, vitestOptions, type SuiteName } from './suites.ts';

const { values: options, positionals: named } = parseArgs({
	allowPositionals: true,
	options: {
		full: { type: 'boolean' },
		ci: { type: 'boolean' },
		failed: { type: 'boolean' },
		install: { type: 'boolean' },
		shard: { type: 'string' }
	}
});
const all = Object.keys(SUITES) as SuiteName[];
const unknown = named.find((name) => !(name in SUITES));
if (unknown !== undefined) {
	console.error(`There's no suite called ${unknown}. Choose from: ${all.join(', ')}.`);
	process.exit(2);
}
const chosen = all.filter((name) => named.length === 0 || named.includes(name));
if (options.full) process.env['FULL'] = '1';

// `.ci/run` prints these two files in its summary.
const STAGES = 'test/output/stages.tsv';
const NOT_RUN = 'test/output/not-run.txt';
/** The names of the stages that have passed, which `.ci/run` clears unless it gets `--failed`. */
const PASSED = 'test/output/passed.txt';
mkdirSync('test/output', { recursive: true });
const passedEarlier = options.failed ? readFileSync(PASSED, { encoding: 'utf8', flag: 'a+' }).split('\n') : [];

/** Each suite's standard error. Its last lines are repeated after a failure, because CI often only shows the end of a log. */
const errors = new Map<string, string>();
const REPEATED_LINES = 50;
/** The lab's exit code on a computer where it can't run. */
const NO_LAB = 3;

const TSX = [process.execPath, '--import=tsx'];
/** Prefer npm's script to its launcher, which on Windows is a batch file that `spawn` can't run. */
const NPM = process.env['npm_execpath'] ? [process.execPath, process.env['npm_execpath']] : ['npm'];

/** @returns the program's exit code */
function run([program = '', ...words]: readonly string[], suite: string, env: NodeJS.ProcessEnv = {}): Promise<number> {
	const child = spawn(program, words, { stdio: ['ignore', 'inherit', 'pipe'], env: { ...process.env, ...env } });
	child.stderr
		.on('data', (data) => errors.set(suite, (errors.get(suite) ?? '') + String(data)))
		.pipe(process.stderr, { end: false });
	return new Promise((resolve) => {
		child.on('error', () => resolve(1));
		child.on('close', (code) => resolve(code ?? 1));
	});
}

/** Installs Swarmlab in an empty folder, as people do. */
async function packAndInstall(): Promise<number> {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-pack-'));
	try {
		const code = await run([...NPM, 'pack', '--silent', '--pack-destination', folder], 'package', {
			SWARMLAB_DIST: 'dist'
		});
		return code || (await run([...TSX, 'test/cli/installed.ts', join(folder, readdirSync(folder)[0]!)], 'package'));
	} finally {
		rmSync(folder, { recursive: true });
	}
}

/** @returns the exit code of the last check that failed */
async function checkInLab(): Promise<number> {
	let failure = 0;
	// The lab only runs on Linux. `timeout` also stops the processes that the lab's script has started.
	for (const words of LAB_CHECKS)
		if (failure !== NO_LAB)
			failure = (await run(['timeout', '30m', ...TSX, 'test/real/lab/main.ts', ...words], 'lab')) || failure;
	return failure;
}

function runSuite(name: SuiteName): Promise<number> {
	if (name === 'package') return packAndInstall();
	if (name === 'lab') return checkInLab();
	const shard = options.shard ? [`--shard=${options.shard}`] : [];
	const reports = reportOptions(name, !!options.failed);
	return run([process.execPath, ...VITEST, ...vitestOptions(name, missing), ...shard, ...reports], name);
}

function lastErrors(suite: string): string {
	const lines = (errors.get(suite) ?? '').trim().split('\n');
	const earlier = lines.slice(0, -REPEATED_LINES).filter((line) => line.includes('FAIL'));
	return [...earlier, ...lines.slice(-REPEATED_LINES)].map((line) => `\n  ${line.slice(0, 200)}`).join('');
}

const needs = chosen.flatMap(needsOf);
const missing = await provideAll(needs.map(({ need }) => need));
const runnable = chosen.filter(
	(name) => !passedEarlier.includes(name) && !SUITES[name].needs.some((need) => missing.has(need))
);
const gaps = needs.filter(({ need }) => missing.has(need));
if (options.install) {
	process.stdout.write(describeGaps(gaps));
	process.exit(gaps.length > 0 ? 1 : 0);
}

const seconds = (): number => Math.round(process.uptime());
if (options.ci) appendFileSync(STAGES, `${seconds()}\tinstalling programs\n`);
const passed = chosen.filter((name) => passedEarlier.includes(name)).map((name) => `${name} (earlier)`);
const problems: string[] = [];
for (const name of runnable) {
	if (!options.full && problems.length > 0) {
		problems.push(`Not started: ${name}`);
		continue;
	}
	const start = seconds();
	console.log(`\n== ${name} (at ${start} s)`);
	const code = await runSuite(name);
	if (options.ci) appendFileSync(STAGES, `${seconds() - start}\t${name}${code === 0 ? '' : ' (failed)'}\n`);
	if (options.ci && code === 0) appendFileSync(PASSED, `${name}\n`);
	if (code === 0) passed.push(`${name} (${seconds() - start} s)`);
	else problems.push(`${name === 'lab' && code === NO_LAB ? 'Not run' : 'Failed'}: ${name}${lastErrors(name)}`);
}

console.log(`\n${passed.length} of ${chosen.length} suites passed in ${seconds()} s: ${passed.join(', ') || 'none'}`);
for (const problem of problems) console.log(problem);
process.stdout.write(describeGaps(gaps));
if (options.ci) writeFileSync(NOT_RUN, describeGaps(gaps));
const tolerance = hasShared() ? 'none' : options.full ? 'unavailable' : 'references';
if (passed.length === 0 || problems.length > 0 || !gaps.every((gap) => isAcceptable(gap, tolerance)))
	process.exitCode = 1;
