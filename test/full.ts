// `npm run test:full`: everything that `npm test` leaves out. It runs what it can, and ends with a list of what it couldn't.
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LEFT_OUT } from './slowest.ts';

/** What didn't pass, and what didn't run. */
const failed: string[] = [];
const missing: string[] = [];
/** What the running suite has written to standard error. The end of it is repeated if it fails: that's all one sees of a long log. */
let errors = '';
const REPEATED_LINES = 50;

/** @param log takes what it prints, which otherwise is shown at once */
function run(line: readonly string[], log?: string[]): Promise<boolean> {
	const [program = '', ...words] = line;
	const child = spawn(program, words, { stdio: ['ignore', log ? 'pipe' : 'inherit', 'pipe'] });
	if (log) for (const stream of [child.stdout, child.stderr]) stream?.on('data', (data) => log.push(String(data)));
	else child.stderr?.on('data', (data) => (errors += String(data))).pipe(process.stderr, { end: false });
	return new Promise((resolve) => {
		child.on('error', () => resolve(false));
		child.on('close', (code) => resolve(code === 0));
	});
}

async function suite(name: string, test: () => Promise<boolean>): Promise<void> {
	console.log(`\n== ${name} (at ${Math.round(process.uptime())} s)`);
	errors = '';
	if (await test()) return;
	const lines = errors.trim().split('\n');
	const named = lines.slice(0, -REPEATED_LINES).filter((line) => line.includes('FAIL'));
	failed.push([name, ...named, ...lines.slice(-REPEATED_LINES)].map((line) => line.slice(0, 200)).join('\n  '));
}

function needs(isThere: boolean, otherwise: string): boolean {
	if (!isThere) missing.push(otherwise);
	return isThere;
}

const install = (what: string): Promise<boolean> => run(['npx', 'tsx', `test/harness/install/${what}.ts`]);
const vitest = (projects: readonly string[], ...more: string[]): Promise<boolean> =>
	run(['npx', 'vitest', 'run', ...projects.map((name) => `--project=${name}`), ...more]);

const hasShared = needs(
	existsSync('../shared'),
	"the folder ../shared, with other projects' test data and the lab: *.shared.test.ts and the lesson on real Docker"
);
const hasClient = needs(await install('docker-client'), 'the docker client and python3: *.long.test.ts');
if (hasClient)
	needs(await install('docker-29'), 'micromamba, which installs the client of Docker 29: the comparison with it');
const hasBrowsers = needs(
	(await install('chromium')) && (await install('firefox-webkit')),
	'Chromium, Firefox and WebKitGTK: the tests in browsers'
);
const hasLab = hasShared && needs(process.getuid?.() === 0, 'the rights of root: the lesson on real Docker');
const tellMissing = (): void => missing.forEach((text) => console.log(`Not run without ${text}.`));
tellMissing();

// After `npm test`, the site is there already.
if (!process.argv.includes('--built') && !(await run(['npx', 'vite', 'build', '--logLevel', 'warn']))) process.exit(1);

const projects = [...(hasClient ? ['long'] : []), ...(hasShared ? ['shared'] : [])];
if (projects.length > 0) await suite(`in Node: ${projects.join(' and ')}`, () => vitest(projects));
if (hasBrowsers)
	await suite('in browsers', () => vitest(['others', 'alone'], '--config=test/browser/vitest.config.ts'));

// It mostly waits, so it runs beside the package. Real engines don't do the same every time: a difference counts if it shows twice.
const labLog: string[] = [];
const onReal = (): Promise<boolean> =>
	run(['timeout', '300', 'npx', 'tsx', 'test/cli/real/lab.ts', 'lessons/deep-dive-services'], labLog);
const lab =
	hasLab && onReal().then((isSame) => isSame || (labLog.push('\nDIFFERENT. Once more, on fresh engines:\n'), onReal()));

// Install Swarmlab in empty folders, as people do: from a file, and from its repository.
const installed = (from: string): Promise<boolean> => run(['npx', 'tsx', 'test/cli/installed.ts', from]);
await suite('the package, from npm pack', async () => {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-pack-'));
	try {
		const isPacked = await run(['env', 'SWARMLAB_DIST=dist', 'npm', 'pack', '--silent', '--pack-destination', folder]);
		return isPacked && (await installed(join(folder, readdirSync(folder)[0]!)));
	} finally {
		rmSync(folder, { recursive: true });
	}
});
await suite('the package, from the repository', () => installed(`git+file://${process.cwd()}`));
if (lab) await suite('a lesson on six real Docker engines', () => lab.finally(() => console.log(labLog.join(''))));

console.log();
if (LEFT_OUT.length > 0) console.log(`Left to other values of THIRD: ${LEFT_OUT.join(', ')}`);
tellMissing();
for (const name of failed) console.log(`Failed: ${name}`);
if (failed.length + missing.length > 0) process.exitCode = 1;
else console.log(`All of it passed in ${Math.round(process.uptime())} s.`);
