import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DEFAULT_ERA } from '../../core/era/era.ts';
import { parseCourse } from '../../core/lesson/course/course.ts';
import { skeleton, type SkeletonStep } from '../../core/lesson/draft/skeleton.ts';
import { writeTranslation } from '../../core/lesson/translation/write.ts';
import { textsIn } from '../../languages/all.ts';
import { COMPLETE_LANGUAGES, pageLanguageOf, SOURCE_LANGUAGE, type LanguageTag } from '../../core/locale/languages.ts';
import { fileIn, readText } from '../../site/find-lessons.ts';
import { InputError } from '../../site/input-error.ts';
import { withLesson } from './course-edit.ts';

const FOLDER = 'lessons';

/** A new lesson has one working step, so its tests pass before the author changes anything. */
function firstLesson(language: LanguageTag): { title: string; summary: string; steps: SkeletonStep[] } {
	const { recorded, first } = textsIn(pageLanguageOf(language)).authoring;
	const { title, step, goal, starting } = first;
	const steps: SkeletonStep[] = [
		{
			id: 'first',
			title: step,
			prose: recorded.prose,
			actions: [{ type: 'command', node: 'mgr1', text: 'docker service create --name web --replicas 2 nginx' }],
			checks: [
				{
					goal,
					that: 'services.web.running == 2',
					note: { when: 'services.web.desired == 2', say: starting, isWaiting: true }
				}
			]
		}
	];
	return { title, summary: recorded.summary, steps };
}

/** Creates a lesson and its translations, and adds it to the course if there is one. Returns the message to print. */
export function newLesson(id: string, chapter: string, original: LanguageTag = SOURCE_LANGUAGE): string {
	if (!/^[a-z][a-z0-9-]*$/.test(id))
		throw new InputError(
			`\`${id}\` can't be a lesson ID. Use lowercase letters, digits and hyphens, and start with a letter.`
		);
	const folder = join(FOLDER, id);
	if (existsSync(folder)) throw new InputError(`${folder} already exists. Choose another ID for the new lesson.`);
	const course = fileIn(FOLDER, 'course.yaml') ?? join(FOLDER, 'course.yaml');
	const added = existsSync(course) || chapter ? addToCourse(course, id, chapter) : '';
	mkdirSync(folder, { recursive: true });
	const settings = { minutes: 10, era: DEFAULT_ERA, cluster: '{ managers: 3, workers: 2 }' };
	const complete = (language: LanguageTag): string => skeleton({ ...firstLesson(language), ...settings });
	// An author who writes in a language of their own has no use for the course's.
	const languages = COMPLETE_LANGUAGES.some((one) => one === original) ? COMPLETE_LANGUAGES : [original];
	for (const language of languages) {
		const text = complete(language);
		writeFileSync(
			join(folder, `${language}.md`),
			language === original ? text : writeTranslation(complete(original), original, text)
		);
	}
	return (
		`Created ${languages.map((language) => `${folder}/${language}.md`).join(' and ')}${added}.\n` +
		`Commands and goals go into ${original}.md (use --language to choose another).\n\n` +
		`Edit it with a live preview:  npx --no-install swarmlab lesson preview ${id}\n` +
		`Check it:                     npx --no-install swarmlab lesson test --seeds 1 ${folder}\n`
	);
}

/** Adds the lesson to a chapter in course.yaml. Returns text to append to the success message. */
function addToCourse(course: string, id: string, chapter: string): string {
	if (!existsSync(course)) throw new InputError(`there's no ${course}, so there are no chapters. Leave out --chapter.`);
	const { chapters } = parseCourse(readText(course), course);
	if (chapters.length === 0) throw new InputError(`${course} has no chapters. Add one for the new lesson.`);
	const listed = chapters.find(({ lessons }) => lessons.includes(id));
	if (listed) return `. The chapter ${listed.id} in ${course} already lists the lesson`;
	const into = chapter || (chapters.findLast(({ stage }) => !stage?.optional) ?? chapters.at(-1)!).id;
	const index = chapters.findIndex((known) => known.id === into);
	if (index < 0)
		throw new InputError(
			`${course} has no chapter \`${into}\`. Available chapters: ${chapters.map((known) => known.id).join(', ')}.`
		);
	const changed = withLesson(readFileSync(course), index, id);
	if (!changed)
		throw new InputError(
			`can't add the lesson to ${course} without changing something else, so nothing was written. Add \`${id}\` to the chapter ${into} yourself, and run this again.`
		);
	writeFileSync(course, changed);
	const others = chapter ? '' : ` (use --chapter to choose another: ${chapters.map((known) => known.id).join(', ')})`;
	return `, and added the lesson to the chapter ${into} in ${course}${others}`;
}
