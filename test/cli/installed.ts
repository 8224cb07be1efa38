// Installs Swarmlab in an empty folder and tries its features there. Run it with `tsx test/cli/installed.ts PACKAGE`, where
// PACKAGE is a file from `npm pack` or a `git+file://…` URL.
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import {
	existsSync,
	mkdirSync,
	mkdtempSync,
	renameSync,
	readdirSync,
	readFileSync,
	rmSync,
	writeFileSync
} from 'node:fs';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { load } from 'js-yaml';
import { launchBrowser } from '../support/install/browser.ts';
import { serveStatic } from '../support/static-site.ts';

const project = resolve('.');
const folder = mkdtempSync(join(tmpdir(), 'swarmlab-installed-'));
const started = performance.now();

function check(what: string, isTrue: unknown): void {
	if (!isTrue) throw new Error(`not true: ${what}`);
	console.log(`${((performance.now() - started) / 1000).toFixed(1).padStart(6)}s  ${what}`);
}

const run = (program: string, args: readonly string[], input = ''): string =>
	execFileSync(program, args, { cwd: folder, input, encoding: 'utf8', stdio: ['pipe', 'pipe', 'inherit'] });
const swarmlab = (args: string, input?: string): string =>
	run('npx', ['--no-install', 'swarmlab', ...args.split(' ')], input);
/** Extracts the first matching code example from a page of the docs. */
const example = (page: string, start: RegExp): string => {
	const found = [...readFileSync(join(project, page), 'utf8').matchAll(/^```\w*\n([^]*?)^```$/gm)];
	return found.map(([, text]) => text!).find((text) => start.test(text))!;
};

try {
	writeFileSync(join(folder, 'package.json'), '{ "private": true, "type": "module" }\n');
	run('npm', ['install', '--no-audit', '--no-fund', process.argv[2]!]);
	const packages = readdirSync(join(folder, 'node_modules')).filter((name) => !name.startsWith('.'));
	check('the package has no dependencies', packages.join() === 'swarmlab');
	const files = readdirSync(join(folder, 'node_modules/swarmlab'), { recursive: true, withFileTypes: true });
	const names = files.filter((file) => file.isFile()).map(({ parentPath, name }) => join(parentPath, name));
	const sizeOf = (some: readonly string[]): number => some.reduce((sum, name) => sum + readFileSync(name).length, 0);
	// Lesson sources have their own size limits. They ship uncompressed, so that authors can read and copy them.
	const sources = names.filter((name) => name.includes('node_modules/swarmlab/lessons/'));
	const incidents = sources.filter((name) => name.includes('/lessons/incident-'));
	for (const [kind, some, most] of [
		['lessons', sources.filter((name) => !incidents.includes(name)), 50],
		['incidents', incidents, 16]
	] as const) {
		const count = some.filter((name) => name.endsWith('/en.md')).length;
		const kB = sizeOf(some) / count / 1000;
		check(`its ${count} ${kind} have ${kB.toFixed(1)} kB on average, which is less than ${most}`, kB < most);
	}
	// Two source files count as docs, because the manual links to them for the page's API and the iframe messages.
	const isDoc = (name: string): boolean => /\.md$|\/(api\/window-swarmlab|embed\/protocol)\.ts$/.test(name);
	const docs = names.filter((name) => isDoc(name) && !sources.includes(name));
	check(`its docs have ${(sizeOf(docs) / 1e6).toFixed(2)} MB, which is less than 0.64`, sizeOf(docs) < 0.64e6);
	const pictures = sizeOf(names.filter((name) => /swarmlab\/docs\/.*\.(png|gif|webp)$/.test(name)));
	check(`their pictures have ${(pictures / 1e6).toFixed(2)} MB, which is less than 1.47`, pictures < 1.47e6);
	const inLib = (name: string): string => join(folder, 'node_modules/swarmlab/lib', name);
	const editions = sizeOf([inLib('editions.br')]);
	check(`the editions of its lessons have ${Math.round(editions / 1000)} kB, which is less than 150`, editions < 150e3);
	const notices = sizeOf(['licenses.txt', 'page-licenses.txt'].map(inLib));
	check(`its licence notices have ${Math.round(notices / 1000)} kB, which is less than 197`, notices < 197e3);
	const listed = readFileSync(inLib('licenses.txt'), 'utf8');
	check(
		"they include the command's libraries",
		['unbash', 'js-yaml', 'fflate', 'markdown-it'].every((name) => listed.includes(`=\n${name} `))
	);
	const course = sizeOf(names.filter((name) => /\/lib\/course-\w+\.br$/.test(name)));
	check(`its built course has ${Math.round(course / 1000)} kB, which is less than 737`, course < 737e3);
	const png = sizeOf(names.filter((name) => name.includes('/lib/png/')));
	check(`its PNG converter and fonts have ${(png / 1e6).toFixed(2)} MB, which is less than 2.8`, png < 2.8e6);
	const bytes = sizeOf(names) - sizeOf(sources) - sizeOf(docs) - pictures - editions - notices - course - png;
	// The limit is above the 5 MB goal, because the simulation is bundled twice: for Node and for the page.
	check(`the rest has ${(bytes / 1e6).toFixed(2)} MB, which is less than 8.8`, bytes < 8.8e6);
	check(
		'it has no other TypeScript sources and no tests',
		!names.some((name) => !isDoc(name) && /(?<!\.d)\.ts$|\.test\./.test(name))
	);
	const manifest = JSON.parse(readFileSync(join(folder, 'node_modules/swarmlab/package.json'), 'utf8')) as object;
	check("it isn't private", !('private' in manifest));
	const links = names
		.filter((name) => name.endsWith('README.md') || (docs.includes(name) && name.endsWith('.md')))
		.flatMap(linksIn);
	const dead = links.filter((path) => !existsSync(path));
	check(
		[`it has the targets of all ${links.length} links in its docs`, ...dead].join('\n'),
		links.length > 0 && dead.length === 0
	);

	const printf = /printf '(.*)' \|/.exec(readFileSync(join(project, 'README.md'), 'utf8'))![1]!;
	const transcript = swarmlab('exec', printf.replaceAll('\\n', '\n'));
	check("the README's example runs", /mgr2\$ docker node ls\n[^]* Unreachable [^]* Leader /.test(transcript));

	writeFileSync(join(folder, 'example.js'), example('docs/developers.md', /^import/));
	check("the developers' example runs", run('node', ['example.js']).endsWith('The replay is the same.\n'));
	writeFileSync(
		join(folder, 'example.ts'),
		`import { createWorld, replay, type Snapshot, type World } from 'swarmlab';
const world: World = createWorld({ cluster: ['a', 'b'], seed: 2 });
const snapshot: Snapshot = replay(world.recording()).snapshot();
export const running: number | undefined = snapshot.services['web']?.running;
// @ts-expect-error -- There's no such option.
createWorld({ size: 3 });
`
	);
	writeFileSync(join(folder, 'example.html'), example('docs/developers.md', /^<script/));
	check('it also runs in a web page', (await textOfPage('example.html')).includes('Server Version: 28.2'));

	const compilerOptions = {
		strict: true,
		noUncheckedIndexedAccess: true,
		exactOptionalPropertyTypes: true,
		skipLibCheck: false,
		noEmit: true,
		target: 'es2022',
		module: 'nodenext',
		types: []
	};
	writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, files: ['example.ts'] }));
	run(process.execPath, [join(project, 'node_modules/typescript/bin/tsc'), '-p', '.']);
	check('its types compile in a strict project', true);

	const handedIn = join(project, 'test/stored/0.3.0/hand-in/complete.json');
	check('it grades a file of 0.3.0', /Verified/.test(run('node_modules/.bin/swarmlab', ['grade', handedIn])));

	check('a class starts with the built course', (await firstWordsOfClass()).includes('Learners open'));
	const lessonFile = join(folder, 'node_modules/swarmlab/lessons/first-swarm/en.md');
	const lessonText = readFileSync(lessonFile, 'utf8');
	writeFileSync(lessonFile, `${lessonText}\nEdited.\n`);
	check('after an edit, it reads the lessons again', (await firstWordsOfClass()).startsWith('Preparing'));
	writeFileSync(lessonFile, lessonText);

	check(
		'it checks a post',
		/web 1\/1[^]*0 problems found/.test(
			swarmlab('post check -', '```sh\ndocker service create --name web nginx\n```\n')
		)
	);

	swarmlab('lesson new hello');
	check('a new lesson passes its tests', swarmlab('lesson test --seeds 1').includes('0 problems found'));

	swarmlab('site lessons --course --out public/deep/down');
	const site = join(folder, 'public/deep/down');
	const hashes = Object.entries(JSON.parse(readFileSync(join(site, 'files.json'), 'utf8')) as Record<string, string>);
	const hashOf = (name: string): string =>
		createHash('sha256')
			.update(readFileSync(join(site, name)))
			.digest('hex');
	check(
		`the site has all ${hashes.length} files`,
		['index.html', 'hello.html', 'first-swarm.html', 'licenses.txt'].every((name) =>
			hashes.some(([one]) => one === name)
		) && hashes.every(([name, hash]) => hashOf(name).startsWith(hash))
	);

	check('the first lesson can be finished in that site', playsFirstLesson(site));

	swarmlab('site --posts --out static');
	check(
		'it writes a copy for posts',
		['embed-post.js', 'licenses.txt', 'assets'].every((name) => existsSync(join(folder, 'static', name)))
	);

	writeFileSync(
		join(folder, 'compose.yaml'),
		'services:\n  web:\n    image: nginx:1.28-alpine\n    ports: ["80:80"]\n'
	);
	const drill = spawnSync('npx', ['--no-install', 'swarmlab', 'drill', '--json', 'compose.yaml'], {
		cwd: folder,
		encoding: 'utf8'
	});
	const { findings } = JSON.parse(drill.stdout) as { findings: { service: string }[] };
	check(
		'the fire drill finds fault with a single replica',
		drill.status === 1 && findings.some(({ service }) => service === 'web')
	);

	checkPages();

	check('a docker client can connect to `swarmlab serve`', (await ping()) === 'OK');
} finally {
	rmSync(folder, { recursive: true });
}

/** Runs the browser test that plays the first lesson to its end, against the site in this folder. */
function playsFirstLesson(site: string): boolean {
	const args = ['run', '--config=test/browser/vitest.config.ts', 'test/browser/lessons/play.test.ts'];
	const env = { ...process.env, SWARMLAB_DIST: site, LESSON: 'first-swarm' };
	return spawnSync('node_modules/.bin/vitest', args, { env, stdio: 'inherit' }).status === 0;
}

/** Returns the local files that a Markdown page links to, ignoring links inside code. */
function linksIn(page: string): string[] {
	const prose = readFileSync(page, 'utf8').replace(/^( *`{3,})[^]*?^\1$|`[^`\n]*`/gm, '');
	return [...prose.matchAll(/(?:\]\(|\bsrc(?:set)?=")([^):#"]+)[#)"]/g)].map(([, path]) => join(dirname(page), path!));
}

/** Sets up GitHub Pages, and runs the workflow's commands on what an author would commit. */
function checkPages(): void {
	const runner = join(folder, 'runner');
	const file = join(folder, '.github/workflows/swarmlab.yml');
	run('git', ['init', '-q']);
	swarmlab('site lessons --pages');
	const edited = `${readFileSync(file, 'utf8')}# Mine\n`;
	writeFileSync(file, edited);
	swarmlab('site lessons --pages');
	check("`site --pages` keeps an author's changes", readFileSync(file, 'utf8') === edited);
	swarmlab('site lessons --out versions/v1');
	mkdirSync(runner);
	for (const name of ['.github', 'lessons', 'versions']) renameSync(join(folder, name), join(runner, name));
	const { jobs } = load(edited) as { jobs: { build: { steps: { run?: string; if?: string }[] } } };
	const repository = 'https://github.com/ada/lessons';
	const env = {
		...process.env,
		RUNNER_TEMP: runner,
		SWARMLAB_URL: 'https://example.org/lab',
		SWARMLAB_REPOSITORY: `${repository}/tree/trunk`
	};
	execFileSync('git', ['init', '-q'], { cwd: runner });
	for (const step of jobs.build.steps)
		if (step.run && !step.if) execFileSync('bash', ['-ec', step.run], { cwd: runner, env });
	check(
		'its workflow writes the site, with a pinned version',
		['hello.html', 'embed/hello.json', 'embed/hello.png', 'v1/hello.html'].every((name) =>
			existsSync(join(runner, 'site', name))
		)
	);
	const data = join(runner, 'site/lessons/hello');
	const editUrl = `${repository}/edit/trunk/lessons/hello/en.md`;
	check(
		"its lessons know the author's files",
		readdirSync(data).some((name) => readFileSync(join(data, name), 'utf8').includes(editUrl))
	);
}

/** Returns a page's text after its scripts have run. */
async function textOfPage(name: string): Promise<string> {
	const served = await serveStatic(folder);
	const browser = await launchBrowser('any');
	try {
		const page = await browser.newPage();
		await page.goto(`${served.origin}/${name}`);
		return await page.locator('body').innerText();
	} finally {
		await browser.close();
		served.close();
	}
}

/** Starts `swarmlab serve`, pings the first engine, and stops the server with Ctrl-C. */
async function ping(): Promise<string> {
	const server = spawn('node_modules/.bin/swarmlab', ['serve', '--json', '--cluster', '1m', '--dir', 'sockets'], {
		cwd: folder,
		stdio: ['ignore', 'pipe', 'inherit']
	});
	const ended = new Promise((end) => server.once('exit', end));
	const printed = await new Promise<string>((line) =>
		server.stdout.once('data', (data: Buffer) => line(data.toString()))
	);
	const [socketPath] = (JSON.parse(printed) as Record<string, string[]>)['mgr1']!;
	const answer = await new Promise<string>((text, fail) => {
		request({ socketPath: socketPath!, path: '/_ping' }, (response) => {
			response.once('data', (data: Buffer) => text(data.toString()));
		})
			.once('error', fail)
			.end();
	});
	server.kill('SIGINT');
	check('`swarmlab serve` stops on Ctrl-C', (await ended) === 0);
	return answer;
}

/** Starts `swarmlab class`, and stops it as soon as it prints something. */
async function firstWordsOfClass(): Promise<string> {
	const child = spawn('node_modules/.bin/swarmlab', ['class', '--port', '0'], { cwd: folder });
	const ended = once(child, 'close');
	const words = String(await Promise.race([once(child.stdout, 'data'), ended]));
	child.kill();
	await ended;
	return words;
}
