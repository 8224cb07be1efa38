// `npm run test:full -- [SUITE…]`: all tests with all their lessons, seeds and sizes, or the suites that are named. It runs what
// it can, and only exits with 0 if all of them have run and passed.
//   --fixed      what `.ci/run` runs after `npm test`: all other test files, with fixed samples (tiers.ts)
//   --built      use the site in dist, even if the sources have changed
//   --shard=1/4  only that part of the files of each suite that Vitest runs
import { spawn } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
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
	named.length > 0 ? named.includes(name) : !(options.fixed && SUITES[name]!.isOnlyInFull)
);
process.env['FULL'] = options.fixed ? '' : '1';

/** A line for each suite, for the summary of `.ci/run`. */
const STAGES = 'test/output/stages.tsv';
mkdirSync('test/output', { recursive: true });

/** What each suite has written to standard error. The end of it is repeated if it fails: that's all one sees of a long log. */
const errors = new Map<string, string>();
const REPEATED_LINES = 50;
/** The lab's exit code on a computer where it can't run. */
const NO_LAB = 3;

/** @returns the program's exit code */
function run([program = '', ...words]: readonly string[], suite = ''): Promise<number> {
	const child = spawn(program, words, { stdio: ['ignore', 'inherit', 'pipe'] });
	child.stderr
		.on('data', (data) => errors.set(suite, (errors.get(suite) ?? '') + String(data)))
		.pipe(process.stderr, { end: false });
	return new Promise((resolve) => {
		child.on('error', () => resolve(1));
		child.on('close', (code) => resolve(code ?? 1));
	});
}

async function provide(need: Need): Promise<boolean> {
	if (need === 'shared') return existsSync('../shared');
	if (need === 'docker-28') return lackOfClient28() === undefined;
	if (need === 'site') return options.built ?? (await run(['node', 'src/clone/update-site.mjs', '--maps'])) === 0;
	return (await run(['npx', 'tsx', `test/harness/install/${need}.ts`])) === 0;
}

/** Installs Swarmlab in an empty folder, as people do. */
const install = (from: string, suite: string): Promise<number> =>
	run(['npx', 'tsx', 'test/cli/installed.ts', from], suite);

async function packAndInstall(): Promise<number> {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-pack-'));
	try {
		const code = await run(
			['env', 'SWARMLAB_DIST=dist', 'npm', 'pack', '--silent', '--pack-destination', folder],
			'package'
		);
		return code || (await install(join(folder, readdirSync(folder)[0]!), 'package'));
	} finally {
		rmSync(folder, { recursive: true });
	}
}

function runSuite(name: string): Promise<number> {
	const { vitest, inLab } = SUITES[name]!;
	if (vitest)
		return run(
			[
				'node',
				'node_modules/vitest/vitest.mjs',
				'run',
				...vitest,
				...(options.shard ? [`--shard=${options.shard}`] : [])
			],
			name
		);
	if (inLab) return run(['timeout', '30m', 'npx', 'tsx', 'test/cli/real/lab.ts', ...inLab], name);
	if (name === 'package') return packAndInstall();
	if (name === 'package-from-git') return install(`git+file://${process.cwd()}`, name);
	throw new Error(`Nothing runs the suite ${name}.`);
}

function lastErrors(suite: string): string {
	const lines = (errors.get(suite) ?? '').trim().split('\n');
	const earlier = lines.slice(0, -REPEATED_LINES).filter((line) => line.includes('FAIL'));
	return [...earlier, ...lines.slice(-REPEATED_LINES)].map((line) => `\n  ${line.slice(0, 200)}`).join('');
}

const missing = new Set<Need>();
for (const need of new Set(chosen.flatMap((name) => SUITES[name]!.needs)))
	if (!(await provide(need))) missing.add(need);

const seconds = (): number => Math.round(process.uptime());
if (options.fixed) appendFileSync(STAGES, `${seconds()}\tinstalling programs\n`);
const started = new Map<string, Promise<number>>();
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
	for (const other of chosen)
		if (SUITES[other]!.startsWith === name && missing.size === 0) started.set(other, runSuite(other));
	const code = await (started.get(name) ?? runSuite(name));
	if (options.fixed) appendFileSync(STAGES, `${seconds() - start}\t${name}${code === 0 ? '' : ' (failed)'}\n`);
	if (code === 0) passed.push(`${name} (${seconds() - start} s)`);
	else problems.push(`${SUITES[name]!.inLab && code === NO_LAB ? 'Not run' : 'Failed'}: ${name}${lastErrors(name)}`);
}

console.log(`\n${passed.length} of ${chosen.length} suites passed in ${seconds()} s: ${passed.join(', ') || 'none'}`);
for (const problem of problems) console.log(problem);
if (problems.length > 0) process.exitCode = 1;
