// `npm run test:full -- [SUITE…]`: everything that `npm test` leaves out, or the suites that are named. It runs what it can,
// and only exits with 0 if all of them have run and passed.
//   --fixed      only the fixed set (fixed-set.ts)
//   --built      the site has been built already
//   --shard=1/4  only that part of the files of each suite that Vitest runs
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { LEFT_TO_GITHUB, SAMPLES } from './fixed-set.ts';
import { lackOfClient28 } from './harness/install/docker-client.ts';
import { NEEDS, SUITES, type Need } from './suites.ts';

const { values: options, positionals: named } = parseArgs({
	allowPositionals: true,
	options: { fixed: { type: 'boolean' }, built: { type: 'boolean' }, shard: { type: 'string' } }
});
const all = Object.keys(SUITES);
const unknown = named.find((name) => !all.includes(name));
if (unknown !== undefined) {
	console.error(`There's no suite called ${unknown}. Choose from: ${all.join(', ')}.`);
	process.exit(2);
}
const chosen = all.filter((name) =>
	named.length > 0 ? named.includes(name) : !(options.fixed && SUITES[name]!.isLeftToGitHub)
);
process.env['FIXED_SET'] = options.fixed ? '1' : '';

/** What the running suite has written to standard error. The end of it is repeated if it fails: that's all one sees of a long log. */
let errors = '';
const REPEATED_LINES = 50;
/** The lab's exit code on a computer where it can't run. */
const NO_LAB = 3;

/**
 * @param log takes what it prints, which otherwise is shown at once
 * @returns its exit code
 */
function run(line: readonly string[], log?: string[]): Promise<number> {
	const [program = '', ...words] = line;
	const child = spawn(program, words, { stdio: ['ignore', log ? 'pipe' : 'inherit', 'pipe'] });
	if (log) for (const stream of [child.stdout, child.stderr]) stream?.on('data', (data) => log.push(String(data)));
	else child.stderr?.on('data', (data) => (errors += String(data))).pipe(process.stderr, { end: false });
	return new Promise((resolve) => {
		child.on('error', () => resolve(1));
		child.on('close', (code) => resolve(code ?? 1));
	});
}

async function provide(need: Need): Promise<boolean> {
	if (need === 'shared') return existsSync('../shared');
	if (need === 'docker-28') return lackOfClient28() === undefined;
	if (need === 'site') return options.built ?? (await run(['npx', 'vite', 'build', '--logLevel', 'warn'])) === 0;
	return (await run(['npx', 'tsx', `test/harness/install/${need}.ts`])) === 0;
}

/** Installs Swarmlab in an empty folder, as people do. */
const install = (from: string): Promise<number> => run(['npx', 'tsx', 'test/cli/installed.ts', from]);

async function packAndInstall(): Promise<number> {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-pack-'));
	try {
		const code = await run(['env', 'SWARMLAB_DIST=dist', 'npm', 'pack', '--silent', '--pack-destination', folder]);
		return code || (await install(join(folder, readdirSync(folder)[0]!)));
	} finally {
		rmSync(folder, { recursive: true });
	}
}

const labLog: string[] = [];
let lab: Promise<number> | undefined;

/** Real engines don't do the same every time: a difference counts if it shows twice. */
async function playInLab(): Promise<number> {
	const line = ['timeout', '300', 'npx', 'tsx', 'test/cli/real/lab.ts', 'lessons/deep-dive-services'];
	const code = await run(line, labLog);
	if (code === 0 || code === NO_LAB) return code;
	labLog.push('\nDIFFERENT. Once more, on fresh engines:\n');
	return run(line, labLog);
}

function runSuite(name: string): Promise<number> {
	const { vitest } = SUITES[name]!;
	if (vitest) return run(['npx', 'vitest', 'run', ...vitest, ...(options.shard ? [`--shard=${options.shard}`] : [])]);
	// The lab mostly waits, so it runs beside the package.
	if (chosen.includes('lab')) lab ??= playInLab();
	if (name === 'package') return packAndInstall();
	if (name === 'package-from-git') return install(`git+file://${process.cwd()}`);
	if (name === 'lab') return lab!.finally(() => console.log((errors = labLog.join(''))));
	throw new Error(`Nothing runs the suite ${name}.`);
}

function lastErrors(): string {
	const lines = errors.trim().split('\n');
	const earlier = lines.slice(0, -REPEATED_LINES).filter((line) => line.includes('FAIL'));
	return [...earlier, ...lines.slice(-REPEATED_LINES)].map((line) => `\n  ${line.slice(0, 200)}`).join('');
}

const missing = new Set<Need>();
for (const need of new Set(chosen.flatMap((name) => SUITES[name]!.needs)))
	if (!(await provide(need))) missing.add(need);

const seconds = (): number => Math.round(process.uptime());
const passed: string[] = [];
const problems: string[] = [];
for (const name of chosen) {
	const lacks = SUITES[name]!.needs.filter((need) => missing.has(need));
	if (lacks.length > 0) {
		problems.push(`Not run: ${name}. It needs ${lacks.map((need) => NEEDS[need]).join('; ')}.`);
		continue;
	}
	const start = seconds();
	console.log(`\n== ${name} (at ${start} s)`);
	errors = '';
	const code = await runSuite(name);
	if (code === 0) passed.push(`${name} (${seconds() - start} s)`);
	else problems.push(`${name === 'lab' && code === NO_LAB ? 'Not run' : 'Failed'}: ${name}${lastErrors()}`);
}

if (options.fixed) {
	console.log('\nLeft to GitHub, or to `npm run test:full`:');
	console.log(`- suites: ${all.filter((name) => SUITES[name]!.isLeftToGitHub).join(', ')}`);
	console.log(`- ${LEFT_TO_GITHUB.length} files: ${LEFT_TO_GITHUB.join(', ')}`);
	for (const { of, names } of Object.values(SAMPLES)) console.log(`- ${of}: all but ${names.join(', ')}`);
}
console.log(`\n${passed.length} of ${chosen.length} suites passed in ${seconds()} s: ${passed.join(', ') || 'none'}`);
for (const problem of problems) console.log(problem);
if (problems.length > 0) process.exitCode = 1;
