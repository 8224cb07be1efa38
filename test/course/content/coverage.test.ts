import { expect, test } from 'vitest';
import { checksOf } from '../../../src/core/lesson/lesson-types.ts';
import { findLessons } from '../../../src/site/find-lessons.ts';
import { coverageRows, isSkill, syllabusSkills } from './coverage.ts';
import { courseLesson } from '../course.ts';

/** The articles that the course covers. Each of their rows in coverage.yaml must be taught. */
const ARTICLES = ['pi-swarm-mode', 'swarm-mode-quick-start', 'deep-dive', 'classic-swarm', 'accessing-services'];
const { files } = findLessons(['lessons']);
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
