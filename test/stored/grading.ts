import { cpSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { csvParse } from 'd3';
import { expect } from 'vitest';
import { swarmlab } from '../cli/swarmlab.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { withPatterns } from './expectations.ts';
import type { Release } from './releases.ts';

/** The CSV's columns, by the names that expected.yaml has for them. */
const COLUMNS = {
	name: 'Learner',
	file: 'File',
	done: 'Steps done',
	solutions: 'Solutions shown',
	skipped: 'Steps skipped',
	verdict: 'Verdict',
	points: 'Points',
	of: 'Out of',
	number: 'Student number',
	status: 'Status',
	late: 'Late',
	findings: 'Findings',
	changes: 'Changed by the teacher'
};

export type Row = { name: string } & Partial<Record<keyof typeof COLUMNS, string | number>>;

const byName = (a: Row, b: Row): number => a.name.localeCompare(b.name, 'en');

/** Returns the rows of a class's CSV, sorted by name. They're a list, because learners may share a name. */
export function rowsIn(csv: string): Row[] {
	const valueOf = (cell = ''): string | number => (/^[\d.]+$/.test(cell) ? Number(cell) : cell);
	return csvParse(csv.replace(/^\ufeff/, ''))
		.map((row) => ({
			...Object.fromEntries(Object.entries(COLUMNS).map(([key, title]) => [key, valueOf(row[title])])),
			// One learner's name has two spaces in a row.
			name: row[COLUMNS.name]!.replace(/ +/g, ' '),
			file: basename(row[COLUMNS.file] ?? '')
		}))
		.sort(byName);
}

/** Prepares the rows of an expected.yaml for comparing them with those of `rowsIn`. */
export const likeRows = (rows: readonly Row[]): Row[] => withPatterns(rows.toSorted(byName));

/** Runs `swarmlab grade`, and returns what it prints and the rows of its CSV. */
export async function grade(...argv: string[]): Promise<{ stdout: string; rows: Row[] }> {
	const path = join(temporaryFolder(), 'marks.csv');
	const { code, stdout, stderr } = await swarmlab('grade', ...argv, '--csv', path);
	expect(code, stderr).toBe(0);
	return { stdout, rows: rowsIn(readFileSync(path, 'utf8')) };
}

/** Copies a release's live class for one test, because `swarmlab class` writes to it. Returns the class file's path. */
export function copyClass(release: Release): string {
	const folder = temporaryFolder();
	cpSync(release.path('class'), folder, { recursive: true });
	return join(folder, 'swarmlab-class.jsonl');
}
