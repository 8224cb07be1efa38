import { expect, test } from 'vitest';
import { findLessons, readLesson } from '../../src/site/find-lessons.ts';
import { sharedPath } from '../ground-truth.ts';
import { coverageRows } from './coverage.ts';

/** Articles that have their lessons: every row of coverage.yaml must be taught. */
const ARTICLES = ['pi-swarm-mode', 'swarm-mode-quick-start', 'deep-dive', 'classic-swarm', 'accessing-services'];
const { files, course } = findLessons(['lessons']);
const lessons = files.map((file) => readLesson(file, course));

test.each(ARTICLES)('every row of coverage.yaml for %s is taught by some step', (article) => {
	const rows = coverageRows(sharedPath('articles/coverage.yaml'), article);
	const taught = new Set(lessons.filter((l) => l.source === article).flatMap((l) => l.steps.flatMap((s) => s.covers)));
	console.log(
		`coverage ${article}: ${[...rows.keys()].filter((row) => taught.has(row)).length} of ${rows.size} rows taught`
	);
	expect(rows.size).toBeGreaterThan(0);
	expect([...rows.keys()].filter((row) => !taught.has(row))).toEqual([]);
	expect([...taught].filter((row) => !rows.has(row))).toEqual([]);
});
