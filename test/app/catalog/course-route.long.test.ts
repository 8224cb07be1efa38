import { expect, test } from 'vitest';
import {
	finalStepOf,
	hasEnded,
	hasFinishedCore,
	incidentAfter,
	nextLesson
} from '../../../src/app/catalog/course-route.ts';
import { overview } from '../../../src/app/catalog/overview.ts';
import { withSideTrips } from '../../../src/app/catalog/site-index.ts';
import { courseOf } from '../../../src/app/storage/progress/learner.ts';
import { answerKey, type Progress } from '../../../src/classroom/progress/progress.ts';
import { courseEntries, inOrder } from '../../../src/site/lesson-files.ts';
import { COURSE, courseLesson } from '../../course/course.ts';

const lessons = COURSE.files.filter(({ language }) => language === 'en').map(courseLesson);
const ids = inOrder(
	COURSE.course,
	lessons.map(({ id }) => id)
);
const course = courseEntries(ids, lessons, COURSE.course);
const CORE = course.filter(({ isElective }) => !isElective).map(({ id }) => id);

/** Returns the progress of a learner who has finished these lessons, in this order. */
const after =
	(finished: readonly string[]) =>
	(id: string): Progress | undefined => {
		if (!finished.includes(id)) return undefined;
		const step = finalStepOf(course.find((entry) => entry.id === id)!).id;
		return { step, done: [step], assisted: [], answers: {}, reached: { [step]: finished.indexOf(id) } };
	};
const next = (...finished: string[]): string | undefined => nextLesson(course, after(finished), finished.at(-1))?.id;

/** Returns the lessons that Next leads through, after those that are finished. */
function walk(...finished: string[]): string[] {
	const id = next(...finished);
	return id ? [id, ...walk(...finished, id)] : [];
}

test('Next leads a newcomer through the core, which has Raft, replicas and the mesh, and on to real servers', () => {
	expect(walk().slice(0, CORE.length + 2)).toEqual([...CORE, 'live-servers', 'live-firewall']);
	expect(CORE.slice(0, 4)).toEqual(['first-swarm', 'swarm-replicas', 'swarm-mesh', 'swarm-managers']);
	expect(CORE.at(-1)).toBe('ship-finale');
});

/** Returns progress in which only the lessons' challenges are done, as before there were side trips. */
const withChallenges =
	(finished: readonly string[]) =>
	(id: string): Progress | undefined => {
		const step = lessons.find((one) => one.id === id)!.steps.at(-1)!.id;
		return finished.includes(id) ? { step, done: [step], assisted: [], answers: {} } : undefined;
	};

test.each(COURSE.course.formerCores!.map((core) => ({ core })))(
	'whoever had finished former core %# still has',
	({ core }) => {
		const progress = withChallenges(core);
		expect(course.filter((entry) => hasEnded(entry, progress(entry.id)))).toHaveLength(core.length);
		expect(hasFinishedCore(course, progress)).toBe(true);
		expect(nextLesson(course, progress, core.at(-1))?.id).toBe('live-servers');
		expect(hasFinishedCore(course, withChallenges(core.slice(1)))).toBe(false);
		expect(nextLesson(course, withChallenges(core.slice(0, 1)))?.id).toBe('swarm-replicas');
	}
);

test("each former core counts alone, and parts of several don't add up", () => {
	const formerCores = [
		['first-swarm', 'ship-stack'],
		['swarm-mesh', 'ship-proxy']
	];
	const changed = courseEntries(ids, lessons, { ...COURSE.course, formerCores });
	expect(formerCores.map((core) => hasFinishedCore(changed, after(core)))).toEqual([true, true]);
	expect(hasFinishedCore(changed, after(['first-swarm', 'ship-proxy']))).toBe(false);
});

test('a published index with one former core keeps its meaning', () => {
	const former = ['first-swarm', 'ship-stack'];
	const published = course.map(({ wasInCore: _, followsCore: __, ...entry }) => ({
		...entry,
		...(former.includes(entry.id) && { wasInCore: true as const })
	}));
	expect(hasFinishedCore(published, after(former))).toBe(true);
	expect(nextLesson(published, after(former))).toBeUndefined();
	expect(nextLesson(published, after(['first-swarm']))?.id).toBe('swarm-replicas');
});

test("a class that takes a part of a former core isn't finished with that part", () => {
	const planned = courseOf(course, { name: 'A', lessons: ['first-swarm', 'ship-proxy'], size: 100 });
	expect(nextLesson(planned, after(['first-swarm']))?.id).toBe('ship-proxy');
});

test('a class takes the side trips, so its lessons only end with their challenge', () => {
	const entry = course.find(({ id }) => id === 'ship-data')!;
	expect([finalStepOf(entry).id, finalStepOf(withSideTrips(entry)).id]).toEqual(['pin', 'shifts']);
});

test("an incident isn't offered if its cause is taught on a side trip that the learner has passed over", () => {
	const finished = after(CORE);
	const withGrace = (id: string): Progress | undefined =>
		finished(id) && { ...finished(id)!, done: [...finished(id)!.done, 'grace'] };
	expect(incidentAfter('ship-updates', course, finished)?.entry.id).toBe('incident-nothing-changed');
	expect(incidentAfter('ship-updates', course, withGrace)?.entry.id).toBe('incident-complaints-at-every-release');
});

test('an incident names the side trip that it needs, and never a finished lesson', () => {
	const rows = overview(course, 'en', after(CORE), undefined).flatMap((chapter) => chapter.rows);
	const finished = rows.filter(({ id }) => CORE.includes(id)).map(({ title }) => title);
	const waiting = rows.filter(({ preparation }) => preparation?.missing && !preparation.sideTrip);
	expect(waiting.length).toBeGreaterThan(0);
	expect(waiting.filter(({ preparation }) => finished.includes(preparation!.missing!))).toEqual([]);
	expect(rows.find(({ id }) => id === 'incident-complaints-at-every-release')!.preparation!.sideTrip).toEqual({
		lesson: 'ship-updates',
		step: 'grace'
	});
});

test.each(COURSE.course.chapters.slice(1).filter(({ source }) => source))(
	'Next follows the article $id whole',
	({ lessons: [first, ...rest] }) => {
		for (const before of [[], ['first-swarm'], ['first-swarm', 'deep-dive-backup']])
			expect(walk(...before, first!).slice(0, rest.filter((id) => !before.includes(id)).length)).toEqual(
				rest.filter((id) => !before.includes(id))
			);
	}
);

test('Next goes forward in an article, before it returns to the lessons that were left out', () => {
	expect(next('deep-dive-logs')).toBe('deep-dive-backup');
	expect(next('deep-dive-lock', 'deep-dive-managers')).toBe('deep-dive-services');
	expect(next('deep-dive-managers', 'incident-half-moved')).toBe('deep-dive-lock');
	expect(next(...CORE, 'access-discovery')).toBe('access-updates');
	expect(walk('quick-start-services').slice(0, 3)).toEqual([
		'quick-start-names',
		'quick-start-pitfalls',
		'quick-start-swarm'
	]);
});

test("Next doesn't jump over a chapter's unfinished lessons, also after an incident", () => {
	expect(next('deep-dive-logs', 'deep-dive-backup')).toBe('deep-dive-build');
	expect(next('deep-dive-logs', 'deep-dive-build')).toBe('deep-dive-managers');
	expect(next('deep-dive-logs', 'deep-dive-build', 'incident-missing-worker')).toBe('deep-dive-managers');
	expect(next('first-swarm', 'ship-data')).toBe('ship-stack');
	expect(next('incident-no-leader')).toBe('first-swarm');
});

test('after the core, Next goes on through the optional chapters, but not into history', () => {
	expect(next('live-servers', ...CORE)).toBe('live-firewall');
	expect(walk().sort()).toEqual(ids.filter((id) => /^(first|swarm|ship|live|deep-dive|access)-/.test(id)).sort());
	expect(walk(...CORE, 'ship-proxy')).toEqual(
		ids.filter((id) => /^(ship|live|deep-dive|access)-/.test(id) && ![...CORE, 'ship-proxy'].includes(id))
	);
});

test("a lesson's ending only offers an incident that the learner's lessons have prepared for", () => {
	const offer = (...finished: string[]): string | undefined =>
		incidentAfter(finished.at(-1)!, course, after(finished))?.entry.id;
	expect(offer('deep-dive-build')).toBe('incident-missing-worker');
	expect(offer('quick-start-names')).toBeUndefined();
	expect(offer('ship-database', 'ship-proxy', 'quick-start-names')).toBe('incident-other-shops-page');
	expect(offer('ship-resources', 'incident-empty-log', 'ship-resources')).toBe('incident-search-keeps-dying');
});

test("a class, or a site without the core's lessons, has no optional lessons", () => {
	const planned = courseOf(course, { name: 'A', lessons: ['first-swarm', 'ship-proxy'], size: 100 });
	const alone = courseEntries(['ship-proxy'], lessons, COURSE.course);
	expect([...planned, ...alone].filter(({ isElective }) => isElective)).toEqual([]);
});

test('practice knows the answers to quizzes as well as predictions', () => {
	const quizzes = lessons.flatMap(({ id, steps }) =>
		steps.flatMap((step) =>
			step.blocks.flatMap((block) => (block.type === 'quiz' ? { id, key: answerKey(step, block) } : []))
		)
	);
	expect(quizzes.length).toBeGreaterThan(0);
	expect(
		quizzes.filter(({ id, key }) => course.find((entry) => entry.id === id)!.expected?.[key] === undefined)
	).toEqual([]);
});
