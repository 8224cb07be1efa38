import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { lessonsOfPlan, type PlanFigure, type PlanSlot, type ReadyPlan } from '../../app/catalog/ready-plan.ts';
import type { Course } from '../../core/lesson/course/course.ts';
import { figuresOf, type Figure, type Setting } from '../../core/lesson/figure/figure.ts';
import { valueControls } from '../../core/lesson/figure/settings.ts';
import type { Lesson, Step } from '../../core/lesson/lesson-types.ts';
import { inLanguage, type Language } from '../../core/locale/languages.ts';
import { fileIn, readText, type LessonFile } from '../find-lessons.ts';
import { parsePlans, type WrittenFigure, type WrittenPlan } from './parse-plans.ts';
import { shownPath } from '../shown-path.ts';

/** A site's content in one language. */
interface Site {
	language: Language;
	course: Course;
	lessons: readonly Lesson[];
	essays: readonly Lesson[];
	/** Adds a JSON file to the site, and returns its URL. */
	addFile(name: string, content: unknown): string;
}

/**
 * Loads the plans from the class-plans.yaml next to these lessons. Skips plans that need a lesson the site doesn't
 * have.
 * @throws LessonError
 */
export function readyPlans(
	files: readonly LessonFile[],
	{ language, course, lessons, essays, addFile }: Site
): ReadyPlan[] {
	const titles = new Map(lessons.map(({ id, title }) => [id, title]));
	const figures = new Map<string, Figure>(
		essays.flatMap((essay) => figuresOf(essay).map((one) => [`${essay.id}/${one.id}`, one] as const))
	);
	const known = {
		lessons: [...new Set([...course.defaults.keys(), ...titles.keys()])],
		figures: new Map([...figures].map(([name, figure]) => [name, valueControls(figure).map((control) => control.name)]))
	};
	// A folder's votes were written for its own lessons, so they don't apply to a lesson that another folder has replaced.
	const lessonsFor = (folder: string): { steps: Map<string, Step[]>; own: string[] } => {
		const own = [...titles.keys()].filter((id) => files.some(({ path }) => dirname(path) === join(folder, id)));
		const isReplaced = (id: string): boolean => existsSync(join(folder, id)) && !own.includes(id);
		return { steps: new Map(lessons.filter(({ id }) => !isReplaced(id)).map(({ id, steps }) => [id, steps])), own };
	};
	const planFigure = ({ name, ask, vary, isOptional }: WrittenFigure): PlanFigure => {
		const figure = figures.get(name)!;
		return {
			id: figure.id,
			caption: figure.caption,
			file: addFile(`${name}.${language}`, { ...figure, claims: [] }),
			...(ask && { ask: inLanguage(ask, language) }),
			rounds: roundsOf(figure, vary),
			...(isOptional && { isOptional })
		};
	};
	const timetable = (day: WrittenPlan['days'][0], days: WrittenPlan['days']): PlanSlot[] => {
		let end = 0;
		return day.map((slot) => {
			const { id, title, minutes, vote, review, sandbox, discuss, stuck } = slot;
			const earlier = days
				.flat()
				.filter((other) => other.id === id)
				.indexOf(slot);
			end += minutes;
			return {
				id: earlier > 0 ? `${id}.${earlier + 1}` : id,
				...(title ? { title: inLanguage(title, language) } : { lesson: id, title: titles.get(id) ?? id }),
				start: end - minutes,
				minutes,
				...(vote && { vote }),
				...(review && { review }),
				...(sandbox && { sandbox: inLanguage(sandbox, language) }),
				figures: slot.figures.map(planFigure),
				...(discuss && { discuss: inLanguage(discuss, language) }),
				...(stuck && { stuck: inLanguage(stuck, language) })
			};
		});
	};
	return [...new Set(files.map(({ path }) => dirname(dirname(path))))]
		.flatMap((folder) => fileIn(folder, 'class-plans.yaml') ?? [])
		.flatMap((path) => parsePlans(readText(path), shownPath(path), { ...known, ...lessonsFor(dirname(path)) }))
		.map(({ id, title, summary, objectives, days, homework }) => ({
			id,
			title: inLanguage(title, language),
			summary: inLanguage(summary, language),
			objectives: objectives.map((objective) => inLanguage(objective, language)),
			days: days.map((day) => timetable(day, days)),
			homework: homework.map((lesson) => ({ lesson, title: titles.get(lesson) ?? lesson }))
		}))
		.filter((plan) => lessonsOfPlan(plan).every((id) => titles.has(id)))
		.filter((plan, i, all) => all.findIndex(({ id }) => id === plan.id) === i);
}

/** Returns a setting for each position of the control named `vary`, beginning with its default. */
function roundsOf(figure: Figure, vary: string | undefined): Setting[] {
	const control = valueControls(figure).find(({ name }) => name === vary);
	if (!control) return [{}];
	return [...new Set([control.start, ...control.positions.keys()])].map((at) => ({ [control.name]: at }));
}
