import { expect, test } from 'vitest';
import { headOf } from '../../../src/app/catalog/site-index.ts';
import { sectionsOf } from '../../../src/app/page/contents/article.ts';
import { checksOf, mainSteps } from '../../../src/core/lesson/lesson-types.ts';
import { isPuzzle } from '../../../src/core/lesson/puzzle.ts';
import { findLessons } from '../../../src/site/find-lessons.ts';
import { courseEntries } from '../../../src/site/lesson-files.ts';
import { coverageRows, isSkill, syllabusSkills } from './coverage.ts';
import { courseLesson } from '../course.ts';

/** The articles that the course covers. Each of their rows in coverage.yaml must be taught. */
const ARTICLES = ['pi-swarm-mode', 'swarm-mode-quick-start', 'deep-dive', 'classic-swarm', 'accessing-services'];
const { files, course } = findLessons(['lessons']);
const lessons = files.map(courseLesson);

test.each(ARTICLES)('every row of coverage.yaml for %s is taught by some step', (article) => {
	const rows = coverageRows('lessons/coverage.yaml', article);
	const steps = lessons.filter((lesson) => lesson.source === article).flatMap((lesson) => lesson.steps);
	const taught = new Set(steps.flatMap((step) => step.covers).filter((id) => !isSkill(id)));
	console.log(
		`coverage ${article}: ${[...rows.keys()].filter((row) => taught.has(row)).length} of ${rows.size} rows taught`
	);
	expect(rows.size).toBeGreaterThan(0);
	expect([...rows.keys()].filter((row) => !taught.has(row))).toEqual([]);
	expect([...taught].filter((row) => !rows.has(row))).toEqual([]);
});

const articles = course.chapters.filter(({ source }) => source?.sections);

test.each(articles)('each section of $id has a step, and its page lists every step', ({ id, lessons: ids, source }) => {
	const entries = courseEntries(ids, lessons, course);
	const sections = sectionsOf(entries, 'en', () => undefined);
	const followed = sections.filter(({ steps }) => steps.some(({ isAddition }) => !isAddition));
	expect(followed.map((section) => section.id)).toEqual(Object.keys(source!.sections!));
	const listed = sections.flatMap(({ steps }) => steps.map((step) => `${step.lesson}/${step.id}`));
	const all = entries.flatMap((entry) => headOf(entry).steps.map((step) => `${entry.id}/${step.id}`));
	expect(new Set(listed), id).toEqual(new Set(all));
});

test("every article has a page, and each core lesson's ending leads to one", () => {
	expect(articles).toHaveLength(ARTICLES.length);
	const core = [...course.defaults.keys()].filter((id) => !course.electives!.includes(id));
	expect([...course.deeper!.keys()]).toEqual(core);
});

test('every lesson about an article has a puzzle before its end', () => {
	const own = lessons.filter(({ source, language }) => ARTICLES.includes(source) && language === 'en');
	expect(own).toHaveLength(19);
	expect(own.filter(({ steps }) => !mainSteps(steps).slice(0, -1).some(isPuzzle)).map(({ id }) => id)).toEqual([]);
});

/** Every skill in a step's `covers` list, with that step's location. */
const named = lessons.flatMap((lesson) =>
	lesson.steps.flatMap((step) =>
		step.covers.filter(isSkill).map((id) => ({ id, step, where: `${lesson.id}/${lesson.language} #${step.id}: ${id}` }))
	)
);

test('steps only name skills that syllabus.yaml has', () => {
	const skills = syllabusSkills('lessons/syllabus.yaml');
	const missing = [...skills].filter(([skill]) => !named.some(({ id }) => id === skill));
	console.log(
		[
			`syllabus: ${skills.size - missing.length} of ${skills.size} skills taught. Not taught:`,
			...missing.map(([id, skill]) => `  ${id} ${skill}`)
		].join('\n')
	);
	expect(skills.size).toBe(97);
	expect(skills.size - missing.length).toBeGreaterThanOrEqual(90);
	expect(named.filter(({ id }) => !skills.has(id)).map(({ where }) => where)).toEqual([]);
});

test('a step that names a skill has a goal', () => {
	expect(named.filter(({ step }) => checksOf(step).length === 0).map(({ where }) => where)).toEqual([]);
});

test('both languages name the same facts and skills', () => {
	const covers = (language: string): string[] =>
		lessons
			.filter((lesson) => lesson.language === language)
			.flatMap((lesson) => lesson.steps.flatMap((step) => step.covers.map((id) => `${lesson.id} #${step.id}: ${id}`)));
	expect(covers('zh-CN')).toEqual(covers('en'));
});

test('every lesson of the course names its source', () => {
	expect(lessons.filter(({ source, isEssay }) => source === '' && !isEssay).map(({ id }) => id)).toEqual([]);
});

test('only lessons about an article name its facts', () => {
	const steps = lessons.filter((lesson) => !ARTICLES.includes(lesson.source)).flatMap((lesson) => lesson.steps);
	expect(steps.flatMap((step) => step.covers).filter((id) => !isSkill(id))).toEqual([]);
});
