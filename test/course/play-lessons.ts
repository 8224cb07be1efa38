import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { renderReports, renderSteps, renderTally, type LessonReport } from '../../src/cli/lessons/report.ts';
import { causeChecks } from './checkers/causes.ts';
import { testWith } from './checkers/checked-play.ts';
import { diagramChecks } from './checkers/diagrams.ts';
import { errorOffers } from './checkers/error-offers.ts';
import { guide } from './checkers/guide.ts';
import { freeInvariants } from './checkers/invariants.ts';
import { momentChecks } from './checkers/moments.ts';
import { accountChecks } from './checkers/one-account.ts';
import { replicasLayoutChecks } from './checkers/replicas-layout.ts';
import { sameTrace } from './checkers/same-trace.ts';
import { fitsStrip } from './checkers/strip.ts';
import { COURSE, courseLesson } from './course.ts';
import { guidedLessons } from './guided.ts';

export const GUIDED_IDS = [...new Set(guidedLessons().files.map(({ id }) => id))];

/** The lesson that `npm test` plays. It's also played without each of its commands, to find needless ones. */
export const FIRST_LESSON = 'first-swarm';
/** Each lesson's minimum number of steps, checks and so on. REWRITE=1 raises the minimums to the current counts. */
const FLOOR = 'test/course/floor.txt';
const COUNTED = ['steps', 'checks', 'predictions', 'alternatives', 'wrongs', 'expects'] as const;
type Counts = Record<(typeof COUNTED)[number], number>;

function parseFloors(text: string): Map<string, Counts> {
	const [, ...rows] = text.trim().split('\n');
	return new Map(
		rows.map((row) => {
			const [lesson = '', ...numbers] = row.split(/\s+/);
			return [lesson, Object.fromEntries(COUNTED.map((name, i) => [name, Number(numbers[i])])) as Counts];
		})
	);
}

function renderFloors(floors: ReadonlyMap<string, Counts>): string {
	const rows = [...floors].sort(([a], [b]) => (a < b ? -1 : 1));
	return `${[['lesson', ...COUNTED], ...rows.map(([lesson, counts]) => [lesson, ...COUNTED.map((name) => String(counts[name]))])].map((row) => row.join(' ')).join('\n')}\n`;
}

/**
 * Adds a test for each lesson, which does what `swarmlab lesson test --seeds 1` does, with all checkers attached.
 * @returns the reports, which fill up as those tests run
 */
export function playLessons(ids: readonly string[]): LessonReport[] {
	const reports: LessonReport[] = [];
	const checkers = [
		causeChecks().checker,
		diagramChecks().checker,
		accountChecks(),
		momentChecks(GUIDED_IDS.every((id) => id === FIRST_LESSON || ids.includes(id))),
		replicasLayoutChecks(),
		fitsStrip,
		errorOffers,
		guide,
		freeInvariants,
		sameTrace
	];
	afterAll(() => console.log(`\n${renderReports(reports)}\n${renderSteps(reports)}\n${renderTally(reports)}`));

	test.each(ids)('%s passes its checks in every language', (id) => {
		const languages = COURSE.files.filter((file) => file.id === id).map(courseLesson);
		const own = testWith(checkers, languages, { seeds: 1, ...(id === FIRST_LESSON && { mutate: () => true }) });
		reports.push(...own);
		expect(own).toHaveLength(languages.length);
		expect(own.flatMap(({ problems }) => problems)).toEqual([]);
		if (id === FIRST_LESSON) expect(own[0]!.tally['CI-12']).toBeGreaterThan(0);
		for (const report of own) {
			expect(report.commands).toBeGreaterThan(0);
			expect(report.checks).toBeGreaterThan(0);
		}
	});

	test('no lesson has fewer steps or checks than floor.txt requires', () => {
		const floors = parseFloors(readFileSync(FLOOR, 'utf8'));
		expect(floors.size).toBeGreaterThan(0);
		expect(reports.length).toBeGreaterThan(0);
		for (const report of reports.filter(({ language }) => language === 'en')) {
			const floor = floors.get(report.lesson);
			if (floor)
				for (const column of COUNTED)
					expect(report[column], `${report.lesson}: ${column}`).toBeGreaterThanOrEqual(floor[column]);
			floors.set(report.lesson, report);
		}
		if (process.env['REWRITE']) writeFileSync(FLOOR, renderFloors(floors));
	});
	return reports;
}
