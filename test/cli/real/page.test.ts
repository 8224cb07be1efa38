import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { realLessonsPage } from '../../real/lessons/page.ts';
import type { Comparison } from '../../../src/cli/real/compare.ts';

const text = (path: string): string => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');

test('the page of results explains every difference (npx --no-install swarmlab real-lessons writes it)', () => {
	const results = JSON.parse(text('test/real/lessons/results.json')) as Comparison[];
	const page = text('test/real/lessons/README.md');
	expect(page).toBe(realLessonsPage(page, results));
	expect(page).not.toContain('Not explained yet');
	expect(results.length).toBeGreaterThanOrEqual(13);
	for (const { lesson, problem } of results) expect(problem, lesson).toBe('');
});
