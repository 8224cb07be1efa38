import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { csvParse, type DSVRowString } from 'd3';
import { expect, onTestFinished } from 'vitest';
import { swarmlab } from '../cli/swarmlab.ts';

/** A row of the CSV, with the names that `expected.json` has for its columns. */
type CsvMark = Record<string, string | number | undefined>;

function temporaryFolder(): string {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-class-promises-'));
	onTestFinished(() => rmSync(folder, { recursive: true }));
	return folder;
}

/** Copies a live class's folder for one test, because `swarmlab class` writes to it. Returns the class file's path. */
export function copyClass(original: string): string {
	const folder = temporaryFolder();
	cpSync(original, folder, { recursive: true });
	return join(folder, 'swarmlab-class.jsonl');
}

const markIn = (row: DSVRowString): CsvMark => ({
	verdict: row['Verdict'],
	points: row['Points'] === '' ? '' : Number(row['Points']),
	of: Number(row['Out of']),
	done: Number(row['Steps done']),
	solutions: Number(row['Solutions shown']),
	skipped: Number(row['Steps skipped']),
	number: row['Student number'],
	status: row['Status'],
	late: row['Late'],
	findings: row['Findings'],
	changes: row['Changed by the teacher']
});

const rowsIn = (csv: string): DSVRowString[] => csvParse(csv.replace(/^\ufeff/, ''));

/** Returns the marks in a class's CSV, by learner. */
export function marksIn(csv: string): Record<string, CsvMark> {
	const rows = rowsIn(csv);
	const marks = Object.fromEntries(rows.map((row) => [row['Learner']!, markIn(row)]));
	expect(Object.keys(marks)).toHaveLength(rows.length);
	return marks;
}

/** Grades hand-ins or a class's file, and returns the CSV's rows as a list sorted by name, because learners may share one. */
export async function gradedRows(...argv: string[]): Promise<CsvMark[]> {
	const { csv } = await gradeToCsv(argv);
	return rowsIn(csv)
		.map((row) => ({ name: row['Learner'], ...markIn(row) }))
		.sort((a, b) => a.name!.localeCompare(b.name!));
}

export async function grade(...argv: string[]): Promise<{ stdout: string; marks: Record<string, CsvMark> }> {
	const { stdout, csv } = await gradeToCsv(argv);
	return { stdout, marks: marksIn(csv) };
}

async function gradeToCsv(argv: readonly string[]): Promise<{ stdout: string; csv: string }> {
	const path = join(temporaryFolder(), 'marks.csv');
	const { code, stdout } = await swarmlab('grade', ...argv, '--csv', path);
	expect(code).toBe(0);
	return { stdout, csv: readFileSync(path, 'utf8') };
}
