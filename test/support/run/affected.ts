// Chooses the tests for `npm run test:changed` that can't be found by their imports: those that read files, and slow ones.
import { basename, dirname } from 'node:path/posix';

export const isCode = (path: string): boolean => /\.(?:ts|[cm]?js|svelte)$/.test(path) && !path.startsWith('lessons/');
export const isBrowserTest = (path: string): boolean => path.startsWith('test/browser/');
export const isQuickTest = (path: string): boolean => !isBrowserTest(path) && !/\.(?:long|public|shared)\./.test(path);

/** Matches the files that decide what's in the package. */
export const PACKAGE_FILES =
	/^(?:package\.json|src\/build\/package\/|src\/cli\/swarmlab\.mjs|test\/cli\/installed\.ts)/;

/** Returns the ID of the lesson, incident or essay that a file belongs to. */
export const lessonOf = (path: string): string | undefined =>
	/^lessons\/(?!errors\/|editions\/)([^/]+)\//.exec(path)?.[1];

/** Pairs of patterns: if a changed file matches the first, the test files that match the second run. */
const RULES: readonly (readonly [changed: RegExp, tests: RegExp])[] = [
	[/^(?!lessons\/.*\/).*\.md$/, /^test\/docs\./],
	[/^docs\/lessons\/|^lessons\/README/, /^test\/course\/manual\./],
	[/^lessons\/errors\//, /^test\/course\/errors\//],
	[/^lessons\//, /^test\/(?:course\/(?:content\/[\w-]+|editions|incidents\/incidents)|stored\/steps)\.test/],
	[/^lessons\/[^/]+\.yaml$/, /^test\/course\/(?:lessons|own-images)\.test/],
	[/^lessons\/incident-/, /^test\/course\/incidents\/(?:incidents|test-alone)\./],
	[/^lessons\/(?!incident-|errors\/|editions\/).*\//, /^test\/course\/lessons\.long/],
	[/^\.github\/|^\.ci\//, /^test\/(?:cli\/(?:release|workflows)|support\/run\/suites)\./],
	[/^src\/languages\//, /^test\/languages\/[\w-]+\.test/],
	// Only a build and a browser show whether components work together.
	[/^src\/(?:app|build)\/(?!cluster\/|.*\.md$)|^src\/index\.html$|^vite\.config/, /^test\/browser\/page\/page\./],
	[/^src\/app\/cluster\/(?!.*\.md$)/, /^test\/browser\/diagrams\/fault-menu\./]
];

/**
 * Returns the test files that a changed file selects.
 * @param textOf reads a test file
 */
export function testsFor(changed: string, tests: readonly string[], textOf: (test: string) => string): string[] {
	const patterns = RULES.filter(([pattern]) => pattern.test(changed)).map(([, pattern]) => pattern);
	const isSource = changed.startsWith('src/') && !changed.endsWith('.md');
	const nearest = isSource ? nearestTests(dirname(changed).replace(/^src/, 'test'), tests) : [];
	// Lessons' traces and minimums are checked with the lesson that has changed.
	const isData = /^test\/(?!course\/(?:traces|floor)\.txt)/.test(changed) && !/\.ts$|README/.test(changed);
	const names = [basename(changed), dirname(changed).slice('test/'.length)].filter((name) => /[./]/.test(name));
	return tests.filter(
		(test) =>
			test === changed ||
			patterns.some((pattern) => pattern.test(test)) ||
			nearest.includes(test) ||
			(isSource &&
				changed.startsWith('src/app/') &&
				isBrowserTest(test) &&
				basename(test) === `${basename(dirname(changed))}.test.ts`) ||
			(isData && names.some((name) => textOf(test).includes(name)))
	);
}

/** Returns the tests in the nearest folder of `test` that mirrors a source's folder, or that have that folder's name. */
function nearestTests(folder: string, tests: readonly string[]): string[] {
	const found = tests.filter((test) => dirname(test) === folder || test.startsWith(`${folder}.`));
	return found.length > 0 || folder.split('/').length <= 3 ? found : nearestTests(dirname(folder), tests);
}
