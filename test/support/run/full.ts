// `npm run test:full -- [SUITE…]` runs the named suites, or all of them, with all their lessons, seeds and sizes. It runs as
// much as it can, but only exits with 0 if everything has run and passed.
//   --fixed      for `.ci/run`: the files that `npm test` leaves out, with fixed samples (../tiers.ts). Without ../shared,
//                missing reference data and programs are listed, but aren't a failure. Stops at the first failed suite
//   --failed     skip the suites that `.ci/run` has passed, and only repeat a failed suite's failed files
//   --built      use the site in dist, even if the sources have changed
//   --install    only install what the suites need
//   --shard=1/4  run only that part of each Vitest suite
import { spawn } from 'node:child_process';
import { appendFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { hasShared } from '../../real/reference/paths.ts';
import { provideAll } from './needs.ts';
import { describeGaps, isAcceptable, type Gap } from './not-run.ts';
import { reportOptions } from './results.ts';
import { SUITES, VITEST } from './suites.ts';
import { TAGS, withoutTags } from './tags.ts';

const { values: options, positionals: named } = parseArgs({
	allowPositionals: true,
	options: {
		fixed: { type: 'boolean' },
		failed: { type: 'boolean' },
		built: { type: 'boolean' },
		install: { type: 'boolean' },
		shard: { type: 'string' }
	}
});
const all = Object.keys(SUITES);
const unknown = named.find((name) => !all.includes(name));
if (unknown !== undefined) {
	console.error(`There's no suite called ${unknown}. Choose from: ${all.join(', ')}.`);
	process.exit(2);
}
const chosen = all.filter((name) =>
	named.length > 0 ? named.includes(name) : !(options.fixed && SUITES[name]!.isOnlyInFull)
);
process.env['FULL'] = options.fixed ? '' : '1';

// `.ci/run` prints these two files in its summary.
const STAGES = 'test/output/stages.tsv';
const NOT_RUN = 'test/output/not-run.txt';
/** The names of the stages that have passed, which `.ci/run` clears unless it gets `--failed`. */
const PASSED = 'test/output/passed.txt';
const isCiRun = options.fixed && named.length === 0;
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
const install = (from: string, suite: string): Promise<number> => run([...TSX, 'test/cli/installed.ts', from], suite);

async function packAndInstall(): Promise<number> {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-pack-'));
	try {
		const code = await run([...NPM, 'pack', '--silent', '--pack-destination', folder], 'package', {
			SWARMLAB_DIST: 'dist'
		});
		return code || (await install(join(folder, readdirSync(folder)[0]!), 'package'));
	} finally {
		rmSync(folder, { recursive: true });
	}
}

function runSuite(name: string): Promise<number> {
	const { vitest, inLab, tags = [] } = SUITES[name]!;
	if (vitest) {
		const shard = options.shard ? [`--shard=${options.shard}`] : [];
		const filters = withoutTags(tags.filter((tag) => missing.has(tag)));
		return run(
			[process.execPath, ...VITEST, ...vitest, ...filters, ...shard, ...reportOptions(name, !!options.failed)],
			name
		);
	}
	// The lab only runs on Linux. `timeout` also stops the processes that the lab's script has started.
	if (inLab) return run(['timeout', '30m', ...TSX, 'test/real/lab/main.ts', ...inLab], name);
	if (name === 'package') return packAndInstall();
	if (name === 'package-from-git') return install(`git+${pathToFileURL('.').href}`, name);
	throw new Error(`Nothing runs the suite ${name}.`);
}

function lastErrors(suite: string): string {
	const lines = (errors.get(suite) ?? '').trim().split('\n');
	const earlier = lines.slice(0, -REPEATED_LINES).filter((line) => line.includes('FAIL'));
	return [...earlier, ...lines.slice(-REPEATED_LINES)].map((line) => `\n  ${line.slice(0, 200)}`).join('');
}

const needs = chosen.flatMap((name) => [...SUITES[name]!.needs, ...(SUITES[name]!.tags ?? [])]);
const missing = await provideAll(needs.filter((need) => !(need === 'site' && options.built)));
const runnable = chosen.filter(
	(name) => !passedEarlier.includes(name) && !SUITES[name]!.needs.some((need) => missing.has(need))
);
const gaps = chosen
	.flatMap((name): Gap[] => {
		const { needs, tags = [], title = `the suite ${name}` } = SUITES[name]!;
		return [...needs.map((need) => ({ tests: title, need })), ...tags.map((need) => ({ tests: TAGS[need], need }))];
	})
	.filter(({ need }) => missing.has(need));
if (options.install) {
	process.stdout.write(describeGaps(gaps));
	process.exit(gaps.length > 0 ? 1 : 0);
}

const seconds = (): number => Math.round(process.uptime());
if (isCiRun) appendFileSync(STAGES, `${seconds()}\tinstalling programs\n`);
const started = new Map<string, Promise<number>>();
const passed = chosen.filter((name) => passedEarlier.includes(name)).map((name) => `${name} (earlier)`);
const problems: string[] = [];
for (const name of runnable) {
	if (options.fixed && problems.length > 0 && !started.has(name)) {
		problems.push(`Not started: ${name}`);
		continue;
	}
	const start = seconds();
	console.log(`\n== ${name} (at ${start} s)`);
	for (const other of runnable) if (SUITES[other]!.startsWith === name) started.set(other, runSuite(other));
	const code = await (started.get(name) ?? runSuite(name));
	if (isCiRun) appendFileSync(STAGES, `${seconds() - start}\t${name}${code === 0 ? '' : ' (failed)'}\n`);
	if (isCiRun && code === 0) appendFileSync(PASSED, `${name}\n`);
	if (code === 0) passed.push(`${name} (${seconds() - start} s)`);
	else problems.push(`${SUITES[name]!.inLab && code === NO_LAB ? 'Not run' : 'Failed'}: ${name}${lastErrors(name)}`);
}

console.log(`\n${passed.length} of ${chosen.length} suites passed in ${seconds()} s: ${passed.join(', ') || 'none'}`);
for (const problem of problems) console.log(problem);
process.stdout.write(describeGaps(gaps));
if (isCiRun)
	writeFileSync(
		NOT_RUN,
		`${describeGaps(gaps)}The tests with the tag "full", which are counted as skipped. \`npm run test:full\` runs them.\n`
	);
const tolerance = options.fixed && !hasShared() ? 'references' : 'none';
if (passed.length === 0 || problems.length > 0 || !gaps.every((gap) => isAcceptable(gap, tolerance)))
	process.exitCode = 1;
