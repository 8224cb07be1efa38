import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { csvParse } from 'd3';
import type { Snapshot } from '../../src/core/lesson/snapshot/snapshot.ts';

/** A cluster's state without IDs, the leader and task placement, which may change between versions. */
export interface Summary {
	nodes: string;
	services: Record<string, string>;
}

export type WithFile = Summary & { file: string; text: string };

interface Mark {
	verdict: string;
	points: number;
	of?: number;
}

interface Expected {
	worlds: {
		branches: Summary;
		otherBranch: Summary;
		files: WithFile;
		ship: WithFile & { at: string };
		incident: WithFile & { at: string; report: string };
	};
	note: string;
	assignment: { class: string; title: string; dueUTC: string[]; lessons: string[]; learner: string; seed: number };
	codes: Record<string, { done: number; solutions: number; skipped: number }>;
	marks: Record<string, Mark & { file: string }>;
	gradescope: object;
	storage: { halfway: Record<string, object> } & Record<'assignment' | 'teacher', Record<string, Mark>>;
	liveClass: Record<string, { done: number }>;
	drill: { options: string; exit: Record<string, number> };
	lessons: Record<string, object>;
}

interface Links {
	sessions: Record<'branches' | 'files' | 'ship' | 'incident', string>;
	class: string;
	codes: Record<string, string>;
}

/** Returns the path of a fixture from Swarmlab 0.3.0. Never regenerate these files with a newer version. */
export const fixture = (path: string): string => join(import.meta.dirname, '0.3.0', path);
export const readFixture = (path: string): string => readFileSync(fixture(path), 'utf8');

export const EXPECTED = JSON.parse(readFixture('expected.json')) as Expected;
export const LINKS = JSON.parse(readFixture('links.json')) as Links;
export const CHAT = Object.values(LINKS.codes)
	.map((code, i) => `10:3${i}\nHere's mine: ${code} Thanks!`)
	.join('\n');

export function summaryOf(snapshot: unknown): Summary {
	const { nodes, services } = snapshot as Snapshot;
	const lines = Object.entries(services).map(([name, { image, running, desired, ports }]): [string, string] => [
		name,
		[image.replace(/@.*/, ''), `${running}/${desired}`, ...ports.map((port) => `:${port}`)].join(' ')
	]);
	return { nodes: Object.keys(nodes).sort().join(' '), services: Object.fromEntries(lines) };
}

const COLUMNS = {
	file: 'File',
	done: 'Steps done',
	solutions: 'Solutions shown',
	skipped: 'Steps skipped',
	verdict: 'Verdict',
	points: 'Points',
	of: 'Out of',
	number: 'Student number'
};

/** Parses a CSV into rows keyed by their first column, keeping only the columns that appear in `expected`. */
export function rowsLike(expected: Readonly<Record<string, object>>, csv: string): Record<string, object> {
	const rows = csvParse(csv.replace(/^\ufeff/, ''));
	const keys = Object.keys(Object.values(expected)[0]!) as (keyof typeof COLUMNS)[];
	const read = (cell = ''): string | number => (/^[\d.]+$/.test(cell) ? Number(cell) : cell);
	const named = rows.map((row): [string, object] => [
		// Collapse spaces, because one learner's name contains two in a row.
		row[rows.columns[0]!]!.replace(/ +/g, ' '),
		Object.fromEntries(keys.map((key) => [key, read(row[COLUMNS[key]])]))
	]);
	if (new Map(named).size < named.length) throw new Error(`somebody has two rows:\n${csv}`);
	return Object.fromEntries(named);
}
