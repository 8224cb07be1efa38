// Measures Swarmlab's size and speed for `npm run bench`, and prints tables or, with --json, one object. Ratios compare
// measurements from the same run, so that a slow machine doesn't look like slow code.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { median } from 'd3';
import type { Browser } from 'playwright';
import { build } from 'vite';
import { parseOptions, type OptionRow } from '../../../src/cli/arguments.ts';
import { UsageError } from '../../../src/cli/usage-error.ts';
import { answersTable, answerTimes } from './answers.ts';
import { classStartCost } from './class-start.ts';
import { cleaningCost } from './cleaning.ts';
import { diagramCosts, REPLICAS_SCENES, replicasFrameRates, type DiagramCost } from './diagrams.ts';
import { essayCost, type EssayCost } from './essay.ts';
import type * as InNode from './in-node.ts';
import { momentCost, type MomentCost } from './moments.ts';
import type { ScaleCost } from './scale.ts';
import type { TimeMachineCost } from './time-machine.ts';
import { clockError, firstPrompt, interrupts, keyToGlyph, replacing } from './in-browser.ts';
import { gradingCost, SUBMISSIONS, type GradingCost } from './grading.ts';
import { loadTable, pageLoads } from './loads.ts';
import { comparisonWait, hiddenCost, sessionCost, type SessionCost } from './long-session.ts';
import { otherVersion } from './other-version.ts';
import { sandboxWaits, updateCosts, type SandboxSize } from './sandbox-waits.ts';
import { fileSizes, type FileSize } from './sizes.ts';
import { costsOf, hourOfVisitors, jumpToLastStep, type Cost } from './speed.ts';
import { findLessons, readLesson } from '../../../src/site/find-lessons.ts';
import { launchChromium, serveStatic } from '../static-site.ts';

const OPTIONS: readonly OptionRow[] = [
	{ name: 'json', text: 'print one JSON object instead of tables' },
	{ name: 'dist', value: 'DIR', text: 'folder with the built site (default dist)' },
	{ name: 'loads', value: 'N', text: 'how often to load the page (default 5)' },
	{ name: 'scale', text: 'only measure large clusters' },
	{ name: 'past', text: 'only measure looking back and branches, in a busy hour' },
	{ name: 'drill', text: 'only measure a fire drill' },
	{ name: 'class', text: 'only measure how soon "swarmlab class" serves its first page' },
	{ name: 'cleaning', text: "only measure replacing a learner's passwords, compared with a replay" },
	{ name: 'diagrams', text: 'only measure the diagrams: App and Rollout, busy and at rest' },
	{ name: 'replicas', text: 'only measure the frame rate of Replicas during an update, with 3 and 32 machines' },
	{ name: 'moments', text: 'only measure a step between two moments, compared with an undo' },
	{ name: 'essay', text: 'only measure the essay, with all of its figures played' },
	{ name: 'page', text: 'only measure how the page loads and rests' },
	{ name: 'speed', text: "only measure an hour of visitors, and a jump to a lesson's last step" },
	{ name: 'long', text: 'only measure lessons that have been open for 10 and 100 minutes, and a hidden tab' },
	{ name: 'sandbox', text: 'only measure "What if?" and puzzles' },
	{ name: 'compare', text: 'only measure "Compare with a solution" in the page' },
	{ name: 'history', text: 'only measure a command after 30 and 300 updates of a service' },
	{ name: 'answers', text: 'only measure how soon the first lesson answers' },
	{
		name: 'grading',
		value: 'LESSONS',
		text: `only measure grading ${SUBMISSIONS} submissions of these lessons, such as a,b`
	},
	{
		name: 'against',
		value: 'COMMIT',
		text: 'compare the answers, Replicas, the speed, the history and long lessons with another commit, or with a built site'
	},
	{ name: 'quick', text: 'leave out how the page rests, and long lessons' },
	{ name: 'only', value: 'NAME', text: 'with --page, only measure the pages whose name contains this' }
];

/** The cluster sizes to benchmark. */
const SCALES: readonly (readonly [nodes: number, tasks: number])[] = [
	[10, 100],
	[10, 1000],
	[50, 1000],
	[100, 1000],
	[10, 10_000],
	[100, 10_000],
	[200, 10_000]
];
/** Targets for 10,000 tasks on 100 nodes, in CPU seconds and MB. */
const SCALE_AIM = { start: 10, memory: 1000 };

interface Figure {
	what: string;
	value: number;
	unit: string;
	/** The target for this measurement. Missing it sets `met` to false, but doesn't fail the benchmark. */
	aim?: string;
	met?: boolean;
}

const atMost = (limit: number, value: number): Pick<Figure, 'aim' | 'met'> => ({
	aim: `≤ ${limit}`,
	met: value <= limit
});
const atLeast = (limit: number, value: number): Pick<Figure, 'aim' | 'met'> => ({
	aim: `≥ ${limit}`,
	met: value >= limit
});

/** The measurements that need a browser and the built sites, by their option. */
const IN_BROWSER: Record<string, (browser: Browser, sites: readonly string[], times: number) => Promise<Figure[]>> = {
	long: longFigures,
	speed: speedFigures,
	replicas: replicasFigures,
	sandbox: sandboxFigures,
	compare: comparisonFigures,
	history: historyFigures
};

async function bench(argv: readonly string[]): Promise<void> {
	const options = parseOptions(argv, OPTIONS);
	if (options.has('scale')) {
		const rows = await scaleCosts();
		process.stdout.write(
			options.has('json') ? `${JSON.stringify({ scale: rows }, undefined, '\t')}\n` : scaleTable(rows)
		);
		return;
	}
	if (options.has('past')) {
		const cost = await timeMachineCost();
		process.stdout.write(
			options.has('json')
				? `${JSON.stringify({ past: cost }, undefined, '\t')}\n`
				: `${figureLines(pastFigures(cost))}\n`
		);
		return;
	}
	if (options.has('drill') || options.has('class') || options.has('cleaning')) {
		const figures = options.has('cleaning')
			? cleaningFigures()
			: await (options.has('drill') ? drillFigures() : classFigures());
		process.stdout.write(
			`${options.has('json') ? JSON.stringify({ figures }, undefined, '\t') : figureLines(figures)}\n`
		);
		return;
	}
	const dist = resolve(options.text('dist', 'dist'));
	if (!existsSync(join(dist, 'index.html')))
		throw new UsageError(`there's no built site in ${dist}. Run "npm run build" first`);
	if (options.has('grading')) {
		const [site, browser] = await Promise.all([serveStatic(dist), launchChromium()]);
		const grading = await gradingCost(browser, site, options.text('grading', '').split(',')).finally(() => {
			site.close();
			return browser.close();
		});
		process.stdout.write(
			options.has('json')
				? `${JSON.stringify({ grading }, undefined, '\t')}\n`
				: `${figureLines(gradingFigures(grading))}\n`
		);
		return;
	}
	if (options.has('diagrams')) {
		const [site, browser] = await Promise.all([serveStatic(dist), launchChromium()]);
		try {
			const diagrams = await diagramCosts(browser, site);
			const text = options.has('json')
				? JSON.stringify({ diagrams }, undefined, '\t')
				: figureLines(diagrams.flatMap(diagramFigures));
			process.stdout.write(`${text}\n`);
		} finally {
			site.close();
			await browser.close();
		}
		return;
	}
	if (options.has('moments')) {
		const [site, browser] = await Promise.all([serveStatic(dist), launchChromium()]);
		const moments = await momentCost(browser, site).finally(() => {
			site.close();
			return browser.close();
		});
		const text = options.has('json')
			? JSON.stringify({ moments }, undefined, '\t')
			: figureLines(momentFigures(moments));
		process.stdout.write(`${text}\n`);
		return;
	}
	if (options.has('essay')) {
		const browser = await launchChromium();
		const figures = essayFigures(await essayCost(browser, dist).finally(() => browser.close()));
		process.stdout.write(
			`${options.has('json') ? JSON.stringify({ figures }, undefined, '\t') : figureLines(figures)}\n`
		);
		return;
	}
	const against = options.text('against', '');
	const sites = against === '' ? [dist] : [dist, otherVersion(against)];
	const [, measure] = Object.entries(IN_BROWSER).find(([name]) => options.has(name)) ?? [];
	if (measure) {
		const browser = await launchChromium();
		const figures = await measure(browser, sites, options.count('loads', 5, 1)).finally(() => browser.close());
		process.stdout.write(
			`${options.has('json') ? JSON.stringify({ figures }, undefined, '\t') : figureLines(figures)}\n`
		);
		return;
	}
	if (options.has('answers')) {
		const browser = await launchChromium();
		const answers = await answerTimes(browser, sites, options.count('loads', 5, 1)).finally(() => browser.close());
		process.stdout.write(
			options.has('json') ? `${JSON.stringify({ answers }, undefined, '\t')}\n` : answersTable(answers, against)
		);
		return;
	}
	if (options.has('page')) {
		const [bareDist, browser] = await Promise.all([buildBare(), launchChromium()]);
		const times = options.count('loads', 5, 1);
		const loads = await pageLoads(browser, dist, bareDist, times, options.has('quick'), options.text('only', ''));
		await browser.close();
		rmSync(bareDist, { recursive: true, force: true });
		process.stdout.write(options.has('json') ? `${JSON.stringify({ loads }, undefined, '\t')}\n` : loadTable(loads));
		return;
	}
	const { files, course } = findLessons(['lessons']);
	const file = files.find(({ id, language }) => id === 'pi-swarm-mode' && language === 'en');
	if (!file) throw new UsageError("can't find the lesson pi-swarm-mode, which the benchmark uses");
	const lesson = readLesson(file, course);

	// Run the in-process benchmarks first, because a browser would compete for the processor.
	const { idle, eventCost, lessonCost } = await asShipped();
	const idling = idle();
	const events = eventCost(lesson);
	const tested = lessonCost(lesson);
	const scale = await scaleCosts();
	const past = await timeMachineCost();
	const drilled = await drillFigures();
	const classStart = await classFigures();

	const bareDist = await buildBare();
	const [site, bare, browser] = await Promise.all([serveStatic(dist), serveStatic(bareDist), launchChromium()]);
	try {
		const prompt = await firstPrompt(browser, site, options.count('loads', 5, 1));
		const glyphs = await keyToGlyph(browser, site, bare);
		const stopped = await interrupts(browser, site);
		const clock = (await clockError(browser, site)) * 100;
		const replaced = await replacing(browser, site);
		const loads = await pageLoads(browser, dist, bareDist, options.count('loads', 5, 1), options.has('quick'));
		const answers = await answerTimes(browser, sites, options.count('loads', 5, 1));
		const grading = await gradingCost(browser, site, ['first-swarm']);
		const diagrams = await diagramCosts(browser, site);
		const sizes = fileSizes(dist);
		const asked = new Set(prompt.requested.map((path) => (path === '/' ? 'index.html' : path.slice(1))));
		const page = sizes.filter((size) => asked.has(size.file)).reduce((sum, { gzip }) => sum + gzip, 0) / 1000;
		const figures: Figure[] = [
			{ what: 'download until the live prompt of the Pi lesson, gzip', value: page, unit: 'kB' },
			{
				what: `time to the first prompt, median of ${prompt.loads.length}`,
				value: prompt.median,
				unit: 'ms',
				...atMost(1000, prompt.median)
			},
			...(['bare', 'lesson', 'sandbox'] as const).flatMap((name): Figure[] => [
				{
					what: `keystroke to screen, ${NAMES[name]}, median of ${glyphs[name].keys}`,
					value: glyphs[name].median,
					unit: 'ms'
				},
				{ what: `keystroke to screen, ${NAMES[name]}, p99`, value: glyphs[name].p99, unit: 'ms' }
			]),
			{
				what: 'p99 of a lesson compared with a bare echo',
				value: glyphs.lessonRatio,
				unit: '×',
				...atMost(1.5, glyphs.lessonRatio)
			},
			{
				what: 'p99 of 6 machines compared with a bare echo',
				value: glyphs.sandboxRatio,
				unit: '×',
				...atMost(1.5, glyphs.sandboxRatio)
			},
			{
				what: 'Ctrl-C in a busy loop, until the prompt',
				value: stopped.loop,
				unit: 'ms',
				...atMost(2000, stopped.loop)
			},
			{ what: 'Ctrl-C in a flood of output', value: stopped.flood, unit: 'ms', ...atMost(2000, stopped.flood) },
			{ what: 'the same at speed 100', value: stopped.fastFlood, unit: 'ms', ...atMost(2000, stopped.fastFlood) },
			{ what: 'error of the clock at speeds from 0.1 to 100, at most', value: clock, unit: '%', ...atMost(20, clock) },
			{ what: `replace ${replaced.tasks} tasks at once in the page`, value: replaced.took, unit: 'ms' },
			{
				what: 'longest pause of the page in the meantime',
				value: replaced.longest,
				unit: 'ms',
				...atMost(Math.round(replaced.took / 5), replaced.longest)
			},
			{
				what: `${idling.nodes} idle nodes, virtual seconds per real second`,
				value: idling.perRealSecond,
				unit: '×',
				...atLeast(5000, idling.perRealSecond)
			},
			{ what: `${idling.nodes} idle nodes, virtual seconds per CPU second`, value: idling.perCpuSecond, unit: '×' },
			{ what: 'events per virtual second when idle', value: idling.eventsPerVirtualSecond, unit: '' },
			{ what: `record and hash an event (${events.events} events)`, value: events.emit, unit: 'µs' },
			{ what: 'update the facts with an event', value: events.fold, unit: 'µs' },
			{ what: 'run the Pi lesson once', value: tested.play, unit: 'ms' },
			{ what: "compare with a solution in the Pi lesson's last step", value: tested.compare[0]!, unit: 'ms' },
			{ what: 'compare again', value: tested.compare[1]!, unit: 'ms' },
			{ what: `test the Pi lesson (32 seeds, ${tested.commands} commands)`, value: tested.test, unit: 'ms' },
			...diagrams.flatMap(diagramFigures),
			...momentFigures(await momentCost(browser, site)),
			...(await speedFigures(browser, sites, options.count('loads', 5, 1))),
			...(options.has('quick') ? [] : await longFigures(browser, sites)),
			...(await sandboxFigures(browser, sites)),
			...(await comparisonFigures(browser, sites)),
			...(await historyFigures(browser, sites)),
			...essayFigures(await essayCost(browser, dist)),
			...drilled,
			...classStart,
			...gradingFigures(grading),
			...pastFigures(past)
		];
		if (options.has('json')) {
			const all = {
				figures,
				sizes,
				requested: prompt.requested,
				page,
				prompt,
				glyphs,
				stopped,
				clock,
				replaced,
				loads,
				answers,
				grading,
				idle: idling,
				events,
				lesson: tested,
				scale,
				past
			};
			process.stdout.write(`${JSON.stringify(all, undefined, '\t')}\n`);
		} else
			process.stdout.write(
				`${table(sizes, asked, figures)}\n${loadTable(loads)}\n${answersTable(answers, against)}\n${scaleTable(scale)}`
			);
	} finally {
		await browser.close();
		site.close();
		bare.close();
		rmSync(bareDist, { recursive: true, force: true });
	}
}

/** Builds a baseline page that only has a terminal, and returns its temporary folder. */
async function buildBare(): Promise<string> {
	const outDir = mkdtempSync(join(tmpdir(), 'swarmlab-bare-'));
	await build({
		configFile: false,
		root: join(import.meta.dirname, 'bare'),
		base: './',
		logLevel: 'error',
		build: { outDir, emptyOutDir: true, target: 'es2023' }
	});
	return outDir;
}

/**
 * Bundles and imports the simulation benchmarks. Running them with tsx would be up to a third slower, because tsx keeps
 * function names.
 */
async function asShipped(): Promise<typeof InNode> {
	return (await import(pathToFileURL(await bundled('in-node')).href)) as typeof InNode;
}

/**
 * Bundles a benchmark and returns the bundle's path, which is inside node_modules so that package imports resolve.
 * @param sources another version's `src` folder, to benchmark that version instead
 */
async function bundled(name: string, others: Record<string, string> = {}, sources?: string): Promise<string> {
	const outDir = resolve(`node_modules/.cache/swarmlab-bench/${name}${sources ? '-other' : ''}`);
	await build({
		configFile: false,
		logLevel: 'error',
		publicDir: false,
		resolve: { alias: sources ? aliasesTo(sources) : {} },
		build: {
			ssr: true,
			outDir,
			emptyOutDir: true,
			target: 'es2023',
			rolldownOptions: {
				input: { [name]: join(import.meta.dirname, `${name}.ts`), ...others },
				output: { entryFileNames: '[name].js', chunkFileNames: '[name].js' }
			}
		}
	});
	writeFileSync(join(outDir, 'package.json'), '{ "type": "module" }');
	return join(outDir, `${name}.js`);
}

/** Returns aliases that redirect a benchmark's imports to another version's `src`. */
function aliasesTo(sources: string): Record<string, string> {
	// Before version 1.0, eager-world.ts was called whole-world.ts.
	const oldWorld = join(sources, 'core/world/whole-world.ts');
	return {
		...(existsSync(oldWorld) ? { '../../../src/common/eager-world.ts': oldWorld } : {}),
		'../../../src': sources
	};
}

async function scaleCosts(): Promise<ScaleCost[]> {
	const program = await bundled('scale');
	return SCALES.map(([nodes, tasks]) => {
		const output = execFileSync(process.execPath, [program, String(nodes), String(tasks)], { encoding: 'utf8' });
		return JSON.parse(output) as ScaleCost;
	});
}

async function timeMachineCost(): Promise<TimeMachineCost> {
	const program = await bundled('time-machine');
	return JSON.parse(execFileSync(process.execPath, [program], { encoding: 'utf8' })) as TimeMachineCost;
}

/**
 * Runs the simulation speed benchmarks.
 * @param sites this version's built site, optionally followed by another version's, whose `src` folder must be next to it
 */
async function speedFigures(browser: Browser, sites: readonly string[], times: number): Promise<Figure[]> {
	const programs = [await bundled('visitors')];
	const sources = sites[1] && resolve(sites[1], '../src');
	if (sources && existsSync(sources)) programs.push(await bundled('visitors', {}, sources));
	const figuresOf = (name: string, [now, other]: readonly Cost[]): Figure[] =>
		(['seconds', 'cpuSeconds'] as const).flatMap((key) => {
			const own = { what: key === 'seconds' ? name : `${name}, on all processors`, value: now![key], unit: 's' };
			if (!other) return [own];
			const ratio = own.value / other[key];
			return [
				own,
				{ what: 'the same, compared with the other version', value: ratio, unit: '×', ...atMost(0.5, ratio) }
			];
		});
	return [
		...figuresOf('an hour of visitors', await costsOf(programs, times, hourOfVisitors)),
		...figuresOf(
			"jump to ship-updates' last step",
			await costsOf(sites, times, (site) => jumpToLastStep(browser, site))
		)
	];
}

/** Metrics for a long lesson. `share` is the target, as a fraction of the value at commit 9d972808. */
const LONG_FIGURES: readonly [key: keyof SessionCost, what: string, unit: string, share?: number][] = [
	['undo', 'undo', 's', 0.15],
	['check', 'check', 's'],
	['visible', 'reload, work visible', 's', 0.3],
	['reload', 'reload, cluster ready', 's'],
	['memory', 'memory', 'MB']
];

async function longFigures(browser: Browser, [site, otherSite]: readonly string[]): Promise<Figure[]> {
	const figures: Figure[] = [];
	for (const lesson of ['ship-updates', 'live-running']) {
		const checks: number[] = [];
		for (const minutes of [10, 100]) {
			const own = await sessionCost(browser, site!, lesson, minutes);
			const other = otherSite && (await sessionCost(browser, otherSite, lesson, minutes));
			checks.push(own.check);
			for (const [key, what, unit, share] of LONG_FIGURES) {
				figures.push({ what: `${lesson}, ${minutes} minutes: ${what}`, value: own[key], unit });
				if (!other) continue;
				const value = own[key] / other[key];
				const limit = key === 'memory' && minutes === 100 ? 1 : share;
				figures.push({
					what: 'the same, compared with the other version',
					value,
					unit: '×',
					...(limit && atMost(limit, value))
				});
			}
		}
		const value = checks[1]! / checks[0]!;
		figures.push({
			what: `${lesson}: the later check compared with the earlier`,
			value,
			unit: '×',
			...atMost(1.3, value)
		});
	}
	const { added, cpu } = await hiddenCost(browser, site!);
	return [
		...figures,
		{ what: 'what a hidden tab adds to a recording', value: added, unit: 's', ...atMost(120, added) },
		{ what: 'its use of a processor afterwards', value: cpu, unit: '%', ...atMost(0.1, cpu) }
	];
}

const SANDBOXES: Record<string, SandboxSize> = {
	ordinary: { workers: 2, sites: 2, minutes: 10 },
	large: { workers: 9, sites: 15, minutes: 60 }
};

async function sandboxFigures(browser: Browser, [dist]: readonly string[]): Promise<Figure[]> {
	const site = await serveStatic(dist!);
	const figures: Figure[] = [];
	for (const [name, size] of Object.entries(SANDBOXES))
		for (const [what, value] of Object.entries(await sandboxWaits(browser, site, size)))
			figures.push({
				what: `${name} sandbox: ${what}`,
				value,
				unit: 's',
				...(name === 'ordinary' && atMost(1, value))
			});
	site.close();
	return figures;
}

async function comparisonFigures(browser: Browser, [dist]: readonly string[]): Promise<Figure[]> {
	const early = await comparisonWait(browser, dist!, 'swarm-replicas', 1);
	const late = await comparisonWait(browser, dist!, 'ship-updates', 5);
	return [
		{ what: 'compare with a solution, in step 1 of swarm-replicas', value: early, unit: 's', ...atMost(1, early) },
		{ what: 'the same in step 5 of ship-updates', value: late, unit: 's' }
	];
}

async function historyFigures(browser: Browser, [site, otherSite]: readonly string[]): Promise<Figure[]> {
	const counts = [30, 300];
	const own = await updateCosts(browser, site!, counts);
	const other = otherSite ? await updateCosts(browser, otherSite, counts) : [];
	const growth = own[1]! / own[0]!;
	return [
		...counts.flatMap((count, i) => [
			{ what: `one more update after ${count}, on all processors`, value: own[i]!, unit: 'ms' },
			...(otherSite
				? [{ what: 'the same, compared with the other version', value: own[i]! / other[i]!, unit: '×' }]
				: [])
		]),
		{ what: 'the later update compared with the earlier', value: growth, unit: '×', ...atMost(2, growth) }
	];
}

async function drillFigures(): Promise<Figure[]> {
	const program = await bundled('drill', { thread: 'src/cli/drill/thread.ts' });
	const timeOf = (...words: string[]): { seconds: number; cpuSeconds: number } =>
		JSON.parse(execFileSync(process.execPath, [program, ...words], { encoding: 'utf8' })) as ReturnType<typeof timeOf>;
	const [five, alone, together] = [timeOf(), timeOf('fifty', 'alone'), timeOf('fifty')];
	return [
		{ what: 'drill five services, with their patches', value: five.seconds, unit: 's', ...atMost(10, five.seconds) },
		{ what: 'the same, on all processors together', value: five.cpuSeconds, unit: 's' },
		{ what: 'drill fifty services, without patches', value: together.seconds, unit: 's' },
		{ what: 'the same, compared with one thread', value: together.seconds / alone.seconds, unit: '×' }
	];
}

async function classFigures(): Promise<Figure[]> {
	const built = await classStartCost();
	const ratio = built / (await classStartCost('lessons'));
	return [
		{ what: 'start a class and serve a page, on all processors', value: built, unit: 's' },
		{ what: 'the same, compared with parsing the course first', value: ratio, unit: '×', ...atMost(0.1, ratio) }
	];
}

function cleaningFigures(): Figure[] {
	return ['first-swarm', 'ship-secrets', 'live-project'].flatMap((id) => {
		const { replay, plainLink, link, handIn } = cleaningCost(id);
		return [
			{ what: `replay ${id}`, value: replay, unit: 's' },
			{ what: 'clean it for a link, without a password, compared with that', value: plainLink / replay, unit: '×' },
			{ what: 'the same, with a password', value: link / replay, unit: '×' },
			{ what: 'the same, for a hand-in', value: handIn / replay, unit: '×' }
		];
	});
}

function pastFigures({ commands, look, branch, memory, link }: TimeMachineCost): Figure[] {
	return [
		{ what: `show any moment of an hour with ${commands} commands and visitors`, value: look.median, unit: 'ms' },
		{ what: 'the same, p99', value: look.p99, unit: 'ms', ...atMost(50, look.p99) },
		{ what: 'begin a branch at any moment', value: branch.median, unit: 'ms', ...atMost(300, branch.median) },
		{ what: 'the same, at most', value: branch.most, unit: 'ms', ...atMost(300, branch.most) },
		{ what: 'memory with the history of that hour', value: memory, unit: 'MB', ...atMost(150, memory) },
		{ what: 'link to a moment after 15 commands, characters', value: link, unit: '', ...atMost(2000, link) }
	];
}

function diagramFigures({ name, frames, framesAtRest, changesAtRest }: DiagramCost): Figure[] {
	const scene = { app: 'App with 25 services and visitors', rollout: 'Rollout with 50 tasks in an update' }[name];
	return [
		{ what: `${scene}, frames a second`, value: frames, unit: '', ...atLeast(50, frames) },
		{ what: 'compared with the same page at rest', value: frames / framesAtRest, unit: '×' },
		{ what: 'changes to the diagram at rest', value: changesAtRest, unit: '', ...atMost(0, changesAtRest) }
	];
}

function momentFigures({ step, undo }: MomentCost): Figure[] {
	return [
		{ what: 'a step between two moments, until it is painted', value: step, unit: 'ms' },
		{ what: 'compared with an undo', value: step / undo, unit: '×', ...atMost(1, step / undo) }
	];
}

/** The versions take turns, so that a change in the machine's load affects both. */
async function replicasFigures(browser: Browser, folders: readonly string[], times: number): Promise<Figure[]> {
	const sites = await Promise.all(folders.map((folder) => serveStatic(folder)));
	const runs = sites.map((): number[][] => []);
	for (let n = 0; n < times; n++)
		for (const [i, site] of sites.entries()) runs[i]!.push(await replicasFrameRates(browser, site));
	for (const site of sites) site.close();
	return REPLICAS_SCENES.flatMap(({ managers, workers, tasks }, scene) => {
		const [now, other] = runs.map((own) => median(own, (rates) => rates[scene])!);
		const own = {
			what: `Replicas with ${managers + workers} machines and ${tasks} tasks, frames a second`,
			value: now!,
			unit: ''
		};
		if (other === undefined) return [own];
		return [
			own,
			{
				what: 'the same, compared with the other version',
				value: now! / other,
				unit: '×',
				...atLeast(0.97, now! / other)
			}
		];
	});
}

function essayFigures({ first, shift, figures, start, memory, rest }: EssayCost): Figure[] {
	return [
		{ what: "download until the essay's text and stills show, gzip", value: first, unit: 'kB', ...atMost(100, first) },
		{
			what: 'layout shift outside its diagrams, while it loads and plays',
			value: shift,
			unit: '',
			...atMost(0.01, shift)
		},
		{
			what: 'from a changed control to its run, median',
			value: start.median,
			unit: 'ms',
			...atMost(300, start.median)
		},
		{ what: 'the same, at most', value: start.most, unit: 'ms', ...atMost(300, start.most) },
		{ what: `memory with all ${figures} figures played`, value: memory, unit: 'MB', ...atMost(300, memory) },
		{ what: 'the same, half a minute later', value: rest.memory, unit: 'MB', ...atMost(300, rest.memory) },
		{ what: 'use of a processor then', value: rest.cpu, unit: '%', ...atMost(1, rest.cpu) }
	];
}

function gradingFigures({ lessons, seconds, cpuSeconds, longest, verified }: GradingCost): Figure[] {
	return [
		{
			what: `grade ${SUBMISSIONS} submissions of ${lessons.join(', ')}`,
			value: seconds,
			unit: 's',
			...atMost(120, seconds)
		},
		{ what: 'the same, on all processors together', value: cpuSeconds, unit: 's' },
		{ what: 'longest pause of the page in the meantime', value: longest, unit: 'ms', ...atMost(200, longest) },
		{ what: 'submissions that were verified', value: verified, unit: '', ...atLeast(SUBMISSIONS, verified) }
	];
}

function scaleTable(rows: readonly ScaleCost[]): string {
	const line = (...cells: readonly string[]): string => cells.map((cell) => cell.padStart(12)).join('');
	const lines = rows.map(({ nodes, tasks, form, start, minute, memory }) => {
		const hasAim = nodes === 100 && tasks === 10_000;
		const met = start <= SCALE_AIM.start && memory <= SCALE_AIM.memory;
		const judged = hasAim ? `  goal ≤ ${SCALE_AIM.start} s, ≤ ${SCALE_AIM.memory} MB${met ? '' : '  MISSED'}` : '';
		const seconds = (value: number): string => `${value.toFixed(2)} s`;
		const perTask = `${((start / tasks) * 1000).toFixed(2)} ms`;
		const times = [seconds(form), seconds(start), perTask, seconds(minute)];
		return line(String(nodes), String(tasks), ...times, `${memory.toFixed(0)} MB`) + judged;
	});
	return `${[line('nodes', 'tasks', 'form swarm', 'start tasks', 'per task', 'idle minute', 'memory'), ...lines].join('\n')}\n`;
}

const NAMES = { bare: 'bare echo', lesson: 'lesson', sandbox: '6 machines' } as const;

function table(sizes: readonly FileSize[], asked: ReadonlySet<string>, figures: readonly Figure[]): string {
	const rows = sizes.map(({ file, bytes, gzip }) => {
		const name = asked.has(file) ? file : `${file} (not loaded)`;
		return name.padEnd(58) + String(bytes).padStart(10) + String(gzip).padStart(10);
	});
	return `${['file'.padEnd(58) + 'bytes'.padStart(10) + 'gzip'.padStart(10), ...rows, '', figureLines(figures)].join('\n')}\n`;
}

function figureLines(figures: readonly Figure[]): string {
	return figures
		.map(({ what, value, unit, aim, met }) => {
			const shown = value >= 100 ? value.toFixed(0) : value.toFixed(2);
			const judged = aim === undefined ? '' : `goal ${aim}${met ? '' : '  MISSED'}`;
			return `${what.padEnd(56)}${shown.padStart(12)} ${unit.padEnd(4)}${judged}`.trimEnd();
		})
		.join('\n');
}

bench(process.argv.slice(2)).catch((error: unknown) => {
	const text =
		error instanceof UsageError ? `bench: ${error.message}` : error instanceof Error ? error.stack : String(error);
	process.stderr.write(`${text}\n`);
	process.exitCode = error instanceof UsageError ? 2 : 1;
});
