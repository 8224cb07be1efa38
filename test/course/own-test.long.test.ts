// Runs `swarmlab lesson test` on the whole course, as an author would, or on the lessons in LESSON. That covers every
// wrong attempt, other solution, figure and cause of an incident, in all languages.
import { expect, test } from 'vitest';
import type { LessonReport } from '../../src/cli/lessons/report.ts';
import { swarmlab } from '../cli/swarmlab.ts';
import { named } from './chosen.ts';
import { COURSE } from './course.ts';

test('the course passes `swarmlab lesson test --seeds 1`', { timeout: 3_600_000 }, async () => {
	const folders = named?.map((id) => `lessons/${id}`) ?? ['lessons'];
	const { code, stdout } = await swarmlab('lesson', 'test', '--seeds=1', '--json', ...folders);
	const { reports, problems } = JSON.parse(stdout) as { reports: LessonReport[]; problems: string[] };
	const english = reports.filter(({ language }) => language === 'en');
	const sum = (count: (report: LessonReport) => number): number =>
		english.reduce((total, report) => total + count(report), 0);
	const [wrongs, alternatives] = [sum((one) => one.wrongs), sum((one) => one.alternatives)];
	const settings = sum(({ results }) => results.length);
	console.log(
		`${english.length} lessons: ${wrongs} wrong attempts, ${alternatives} other solutions, ${settings} figure results`
	);
	expect(problems).toEqual([]);
	expect(code).toBe(0);
	const wanted = COURSE.files.map(({ id }) => id).filter((id) => named?.includes(id) ?? true);
	expect(english.map(({ lesson }) => lesson)).toEqual(expect.arrayContaining(wanted));
	expect(wrongs + alternatives + settings).toBeGreaterThan(0);
});
