import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { parseOptions, type OptionRow } from '../../../src/cli/arguments.ts';
import type { Comparison } from '../../../src/cli/real/compare.ts';
import { InputError } from '../../../src/site/input-error.ts';
import { realLessonsPage } from './page.ts';

const PAGE = 'test/real/lessons/README.md';

export const REAL_LESSONS_OPTIONS: readonly OptionRow[] = [
	{ name: 'results', value: 'FILE', text: 'results so far (default test/real/lessons/results.json)' },
	{ name: 'page', value: 'FILE', text: `the page (default ${PAGE})` }
];

/** `swarmlab real-lessons FILE…` merges results from `lesson test --real --json`, and regenerates their page. */
export function realLessons(argv: readonly string[]): number {
	const options = parseOptions(argv, REAL_LESSONS_OPTIONS);
	const file = options.text('results', 'test/real/lessons/results.json');
	const results = new Map((existsSync(file) ? read(file) : []).map((one) => [one.lesson, one]));
	for (const one of options.positionals.flatMap(read)) results.set(one.lesson, one);
	const all = [...results.values()].sort((a, b) => (a.lesson < b.lesson ? -1 : 1));
	writeFileSync(file, `${JSON.stringify(all, null, '\t')}\n`);
	writeFileSync(options.text('page', PAGE), realLessonsPage(readFileSync(PAGE, 'utf8'), all));
	console.log(`${all.length} lessons, ${all.flatMap(({ differences }) => differences).length} differences`);
	return 0;
}

function read(file: string): Comparison[] {
	try {
		return JSON.parse(readFileSync(file, 'utf8')) as Comparison[];
	} catch (error) {
		throw new InputError(`can't read ${file}: ${(error as Error).message}`);
	}
}
