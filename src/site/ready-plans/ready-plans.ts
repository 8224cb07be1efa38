import { dirname } from 'node:path';
import { lessonsOfPlan, type PlanSlot, type ReadyPlan } from '../../app/course/catalog/ready-plan.ts';
import type { Course } from '../../core/lesson/course/course.ts';
import { figuresOf } from '../../core/lesson/figure/figure.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { inLanguage, type Language } from '../../core/locale/languages.ts';
import { essayPageName } from '../essay/page-name.ts';
import { fileIn, readText, type LessonFile } from '../find-lessons.ts';
import { parsePlans, type WrittenPlan } from './parse-plans.ts';
import { shownPath } from '../shown-path.ts';

/** A site's content in one language. */
interface Site {
	language: Language;
	course: Course;
	lessons: readonly Lesson[];
	essays: readonly Lesson[];
}

/**
 * Loads the plans from the class-plans.yaml next to these lessons. Skips plans that need a lesson the site doesn't
 * have.
 * @throws LessonError
 */
export function readyPlans(files: readonly LessonFile[], { language, course, lessons, essays }: Site): ReadyPlan[] {
	const titles = new Map(lessons.map(({ id, title }) => [id, title]));
	const figures = new Map(essays.flatMap(figureLinks));
	const known = { lessons: [...new Set([...course.defaults.keys(), ...titles.keys()])], figures: [...figures.keys()] };
	const timetable = (day: WrittenPlan['days'][0]): PlanSlot[] => {
		let end = 0;
		return day.map(({ id, title, minutes, discuss, stuck, figures: names }) => {
			end += minutes;
			return {
				...(title ? { title: inLanguage(title, language) } : { lesson: id, title: titles.get(id) ?? id }),
				start: end - minutes,
				minutes,
				figures: names.map((name) => figures.get(name)!),
				...(discuss && { discuss: inLanguage(discuss, language) }),
				...(stuck && { stuck: inLanguage(stuck, language) })
			};
		});
	};
	return [...new Set(files.map(({ path }) => dirname(dirname(path))))]
		.flatMap((folder) => fileIn(folder, 'class-plans.yaml') ?? [])
		.flatMap((path) => parsePlans(readText(path), shownPath(path), known))
		.map(({ id, title, summary, objectives, days, homework }) => ({
			id,
			title: inLanguage(title, language),
			summary: inLanguage(summary, language),
			objectives: objectives.map((objective) => inLanguage(objective, language)),
			days: days.map(timetable),
			homework: homework.map((lesson) => ({ lesson, title: titles.get(lesson) ?? lesson }))
		}))
		.filter((plan) => lessonsOfPlan(plan).every((id) => titles.has(id)))
		.filter((plan, i, all) => all.findIndex(({ id }) => id === plan.id) === i);
}

const figureLinks = (essay: Lesson): [name: string, link: PlanSlot['figures'][0]][] =>
	figuresOf(essay).map(({ id, caption }) => [
		`${essay.id}/${id}`,
		{ caption, address: `${essayPageName(essay.id, essay.language)}?deck#figure-${id}` }
	]);
