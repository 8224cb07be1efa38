// `npm run test:changed -- [COMMIT]` checks what differs from a commit, by default your uncommitted work. It stops at the first
// failure, and says what it leaves to `.ci/run`.
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { isBrowserTest, isCode, isQuickTest, lessonOf, PACKAGE_FILES, testsFor } from './affected.ts';
import { changedFiles, gitPaths } from './changed-files.ts';
import { provideAll, type Need } from './needs.ts';
import { describeGaps } from './not-run.ts';
import { BROWSER_CONFIG, VITEST } from './suites.ts';
import { TAGS, withoutTags, type Tag } from './tags.ts';

/** If more slow test files than this import a module, they use it as a tool instead of testing it. */
const MAX_SLOW_IMPORTERS = 4;

const [commit = 'HEAD'] = process.argv.slice(2);
const changed = changedFiles(commit);
if (changed.length === 0) {
	console.log(
		`Nothing differs from ${commit}, so nothing was checked. To check commits, run: npm run test:changed -- main`
	);
	process.exit(0);
}
const present = changed.filter((path) => existsSync(path));
const allFiles = gitPaths('ls-files', '--cached', '--others', '--exclude-standard').filter((path) => existsSync(path));
const allTests = allFiles.filter((path) => path.endsWith('.test.ts'));
const lessons = [...new Set(present.flatMap((path) => lessonOf(path) ?? []))];
const touches = (pattern: RegExp): boolean => changed.some((path) => pattern.test(path));
const running = new Set<ChildProcess>();

/** Runs a script with Node. If it fails, prints its output and exits. */
async function check(name: string, args: readonly string[]): Promise<string> {
	const start = process.uptime();
	const env = {
		...process.env,
		VITE_CONFIG_NATIVE_IGNORE_WARNING: 'true',
		...(lessons.length > 0 && { LESSON: lessons.join() })
	};
	const child = spawn(process.execPath, ['--max-semi-space-size=128', ...args], {
		env,
		stdio: ['ignore', 'pipe', 'pipe']
	});
	let output = '';
	for (const stream of [child.stdout, child.stderr])
		stream.setEncoding('utf8').on('data', (text: string) => (output += text));
	running.add(child);
	const [code] = (await once(child, 'close')) as [number | null];
	running.delete(child);
	if (code !== 0) throw new Error(`${output}\nFailed after ${Math.round(process.uptime())} s: ${name}.`);
	console.log(`${String(Math.round(process.uptime() - start)).padStart(4)} s  ${name}`);
	return output;
}

async function checkSources(): Promise<void> {
	const onFiles = async (name: string, args: string[], files: readonly string[]): Promise<unknown> =>
		files.length > 0 && check(name, [...args, ...files]);
	const isTyped = (folders: RegExp): boolean =>
		touches(/tsconfig|^package-lock/) || changed.some((path) => isCode(path) && folders.test(path));
	const tsc = (name: string, project: string): Promise<string> =>
		check(`types: ${name}`, ['node_modules/@typescript/native/bin/tsc', '-p', project]);

	await onFiles(
		'formatting (npm run fix)',
		['node_modules/prettier/bin/prettier.cjs', '--check', '--ignore-unknown'],
		present
	);
	await onFiles(
		'styles',
		['node_modules/stylelint/bin/stylelint.mjs'],
		present.filter((path) => /^src\/.*\.(?:css|svelte)$/.test(path))
	);
	if (isTyped(/^src\/core\//)) await tsc('core', 'src/core');
	if (isTyped(/(?<!\.svelte)$/)) await tsc('node', '.');
	if (isTyped(/^src\/(?:app|core|classroom|common|languages|post)\//))
		await check('types: page', [
			'node_modules/svelte-check/bin/svelte-check',
			'--tsconfig=src/tsconfig.json',
			// `--tsgo` and `--incremental` skip the components' types, because the project isn't at the top level.
			'--tsgo-experimental-api',
			'--fail-on-warnings'
		]);
	await onFiles(
		'lint with types',
		['node_modules/oxlint/bin/oxlint', '--no-error-on-unmatched-pattern'],
		present.filter((path) => path.endsWith('.ts'))
	);
	await onFiles(
		'lint',
		['node_modules/eslint/bin/eslint.js', '--max-warnings=0', '--no-warn-ignored'],
		present.filter(isCode)
	);
}

/** Returns the quick tests that depend on a changed file, and the slow ones that import it themselves, unless many do. */
async function relatedTests(): Promise<string[]> {
	if (!changed.some((path) => isCode(path) || path.endsWith('.json'))) return [];
	const { dependentsOf, importersIn } = await import('./importers.ts');
	const importers = importersIn(allFiles.filter(isCode));
	const dependents = dependentsOf(changed, importers);
	const isShared = dependents.has('vitest.config.ts') || touches(/^package-lock|^test\/.*\/(?:setup|global)\.ts$/);
	const slow = changed
		.map((path) => allTests.filter((test) => !isQuickTest(test) && importers.get(path)?.includes(test)))
		.filter((tests) => tests.length <= MAX_SLOW_IMPORTERS);
	return [...allTests.filter((test) => isQuickTest(test) && (isShared || dependents.has(test))), ...slow.flat()];
}

function needOf(test: string): Need | undefined {
	if (isBrowserTest(test)) return 'browser';
	return test.includes('.public.') ? 'public-data' : test.includes('.shared.') ? 'shared' : undefined;
}

/** @returns the test files that have run */
async function checkTests(): Promise<string[]> {
	const textOf = (test: string): string => readFileSync(test, 'utf8');
	const wanted = [
		...new Set([...changed.flatMap((path) => testsFor(path, allTests, textOf)), ...(await relatedTests())])
	];
	const tags = (Object.keys(TAGS) as Tag[]).filter((tag) =>
		wanted.some((test) => new RegExp(`tags?:? \\[?'?${tag}`).test(textOf(test)))
	);
	const missing = await provideAll([...tags, ...wanted.flatMap((test) => needOf(test) ?? [])]);
	process.stdout.write(describeGaps([...missing].map((need) => ({ tests: 'some of the related tests', need }))));
	const tests = wanted.filter((test) => !missing.has(needOf(test)!));
	const vitest = async (kind: string, files: readonly string[], ...options: string[]): Promise<void> => {
		if (files.length === 0) return;
		const filters = withoutTags(tags.filter((tag) => missing.has(tag)));
		const output = await check(`${kind} test files: ${files.length}`, [
			...VITEST,
			'--bail=1',
			'--reporter=minimal',
			...filters,
			...options,
			...files
		]);
		console.log(`        ${/(?<=Tests\S* +)\S.*/.exec(output)?.[0] ?? ''}`);
	};
	const build = (): Promise<string> => check('the site', ['src/clone/update-site.mjs']);

	// Tests of the command read the built site. Only the slow ones need it to be current.
	const ofCommand = tests.filter((test) => /^test\/(?:cli|site|stored)/.test(test));
	if (ofCommand.length > 0 && !existsSync('dist/index.html')) await build();
	await vitest('quick', tests.filter(isQuickTest));
	if (!ofCommand.every(isQuickTest) || tests.some(isBrowserTest)) await build();
	await vitest(
		'slow',
		tests.filter((test) => !isQuickTest(test) && !isBrowserTest(test))
	);
	await vitest('browser', tests.filter(isBrowserTest), `--config=${BROWSER_CONFIG}`);
	if (touches(PACKAGE_FILES)) await check('the package', ['--import=tsx', 'test/support/run/main.ts', 'package']);
	return tests;
}

console.log(
	`Files that differ from ${commit}: ${changed.length}.${lessons.length > 0 ? ` Lessons: ${lessons.join(', ')}.` : ''}`
);
try {
	const [tests] = await Promise.all([checkTests(), checkSources()]);
	const left = allTests.filter((test) => !tests.includes(test));
	const [quick, browser] = [left.filter(isQuickTest).length, left.filter(isBrowserTest).length];
	console.log(`\nPassed after ${Math.round(process.uptime())} s.
Left to .ci/run: ${quick} quick, ${left.length - quick - browser} slow and ${browser} browser test files, ${touches(PACKAGE_FILES) ? '' : 'the package, '}sizes, layers, unused code, and lint of the other files.`);
} catch (error) {
	for (const child of running) child.kill();
	process.stdout.write(`${(error as Error).message}\n`, () => process.exit(1));
}
