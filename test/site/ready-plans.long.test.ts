import { expect, test } from 'vitest';
import { lessonsOfPlan, type ReadyPlan } from '../../src/app/catalog/ready-plan.ts';
import { partsOf } from '../../src/app/class/projector/parts.ts';
import { caseIn, hasCase, rightChoices } from '../../src/app/class/projector/poll-film.ts';
import { slidesOf, workingMinutes, type Slide, type SlideOf } from '../../src/app/class/projector/slides.ts';
import { lessonFilm } from '../../src/app/course/watch/lesson-film.ts';
import { withPremise } from '../../src/classroom/votes.ts';
import { filmRange } from '../../src/core/lesson/film/film-range.ts';
import type { Footage } from '../../src/core/lesson/film/footage.ts';
import type { Lesson } from '../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../src/core/lesson/parse/parse.ts';
import { COMPLETE_LANGUAGES, type Language } from '../../src/core/locale/languages.ts';
import { loadLanguages } from '../../src/languages/all.ts';
import type { LessonFile } from '../../src/site/find-lessons.ts';
import { parsePlans } from '../../src/site/ready-plans/parse-plans.ts';
import { readyPlans } from '../../src/site/ready-plans/ready-plans.ts';
import { footageOf } from '../app/course/watch/films.ts';
import { COURSE, courseLesson } from '../course/course.ts';

const read = (files: readonly LessonFile[], language: Language): Lesson[] =>
	files.filter((file) => file.language === language).map(courseLesson);

const plansOf = (language: Language, files = COURSE.files, essays = COURSE.essays): ReadyPlan[] =>
	readyPlans(files, {
		language,
		course: COURSE.course,
		lessons: read(files, language),
		essays: read(essays, language),
		addFile: (name) => name
	});

test.each(COMPLETE_LANGUAGES)(
	'the teaching plans fill their allotted time, and say how to teach each lesson (%s)',
	(language) => {
		const plans = plansOf(language);
		const ends = plans.map(({ days }) => days.map((day) => day.at(-1)!.start + day.at(-1)!.minutes));
		expect(ends).toEqual([[90], [90], [240], [420, 420]]);
		const minutes = new Map(read(COURSE.files, language).map((lesson) => [lesson.id, lesson.minutes]));
		const slots = plans.flatMap(({ days }) => days.flat()).filter(({ lesson }) => lesson);
		console.log(`${plans.length} plans with ${slots.length} lessons`);
		expect(slots.length).toBeGreaterThan(0);
		for (const slot of slots) {
			expect(slot.minutes, slot.lesson).toBeGreaterThan(minutes.get(slot.lesson!)!);
			for (const text of [slot.discuss, slot.stuck])
				expect(text, slot.lesson).toMatch(language === 'zh-CN' ? /\p{Script=Han}/u : /[a-z]/);
		}
		for (const all of plans.map(({ days }) => days.flat())) {
			expect(new Set(all.map(({ id }) => id)).size).toBe(all.length);
			for (const { id, ask } of all.flatMap(({ figures }) => figures)) expect(ask, id).toMatch(/[?？]$/);
		}
		for (const { days } of plans) expect(days.flat().flatMap(({ figures }) => figures).length).toBeGreaterThan(2);
	}
);

/** Returns a plan's activities with their lessons, and the slides at which the clicker stops. */
function clickedThrough(plan: ReadyPlan, language: Language) {
	const lessons = read(COURSE.files, language);
	return partsOf(undefined, plan, new Map(lessons.map(({ id, title }) => [id, title]))).flatMap((part) => {
		if (part.kind !== 'activity') return [];
		const lesson = lessons.find(({ id }) => id === part.lesson);
		return { part, lesson, slides: slidesOf(part, lesson).filter(({ isOnRequest }) => !isOnRequest) };
	});
}

const pollsIn = (parts: readonly { slides: Slide[] }[]): SlideOf<'poll'>[] =>
	parts.flatMap(({ slides }) => slides.filter((slide) => slide.kind === 'poll'));

test.each(COMPLETE_LANGUAGES)('each poll has a case, and leaves its lesson enough time (%s)', (language) => {
	const parts = plansOf(language).flatMap((plan) => clickedThrough(plan, language));
	expect(pollsIn(parts).flatMap((poll) => (hasCase(poll) ? [] : `${poll.lesson.id}/${poll.id}`))).toEqual([]);
	for (const { part, lesson, slides } of parts)
		expect.soft(workingMinutes(part.minutes!, slides), part.id).toBeGreaterThanOrEqual(lesson?.minutes ?? 1);
});

test.each(COMPLETE_LANGUAGES)(
	'the first plan has time to join, eight polls with premises, and free play (%s)',
	(language) => {
		const plan = plansOf(language)[0]!;
		const slots = plan.days.flat();
		expect([plan.id, ...slots.flatMap(({ lesson }) => lesson ?? [])].join(' ')).toBe(
			'how-it-works first-swarm swarm-replicas swarm-mesh swarm-managers'
		);
		expect([slots[0]!.id, slots.find(({ sandbox }) => sandbox)?.minutes]).toEqual(['_join', 10]);
		const polls = pollsIn(clickedThrough(plan, language));
		expect(polls.length).toBeGreaterThanOrEqual(8);
		for (const { id, step, question } of polls) expect(withPremise(step, question), id).toMatch(/[.。].+[?？]$/);
	}
);

test('a poll that the simulation decides takes its right answer from its case', async () => {
	await loadLanguages();
	const polls = plansOf('en').flatMap((plan) => pollsIn(clickedThrough(plan, 'en')));
	const open = polls.filter(({ question }) => !question.choices.some(({ right }) => right));
	const answers = [...new Map(open.map((poll) => [`${poll.lesson.id}/${poll.id}`, poll]))].map(([name, poll]) => {
		const at = poll.lesson.steps.indexOf(poll.step);
		const footage = footageOf(poll.lesson, at);
		const film = lessonFilm(poll.lesson, { ...footage, steps: footage.steps.filter(({ index }) => index === at) });
		return [name, rightChoices(poll, caseIn(film, poll)).map((index) => poll.question.choices[index]!.html)];
	});
	expect(answers).toEqual([['swarm-mesh/answers.who.predict', ['<code>web.1</code>']]]);
});

test("each poll's case can be cut from its step's film", async () => {
	await loadLanguages();
	const footages = new Map<string, Footage>();
	const polls = COMPLETE_LANGUAGES.flatMap((language) =>
		pollsIn(plansOf(language).flatMap((plan) => clickedThrough(plan, language)))
	);
	for (const poll of polls) {
		const { lesson, step } = poll;
		const at = lesson.steps.indexOf(step);
		const key = `${lesson.id}/${filmRange(lesson, at).first}`;
		if (!footages.has(key)) footages.set(key, footageOf(lesson, at));
		const footage = footages.get(key)!;
		const film = lessonFilm(lesson, { ...footage, steps: footage.steps.filter(({ index }) => index === at) });
		const own = caseIn(film, poll);
		expect
			.soft(
				own?.shots.some(({ command }) => command),
				`${lesson.id}/${poll.id}`
			)
			.toBe(true);
		expect.soft(rightChoices(poll, own), `${lesson.id}/${poll.id}`).not.toEqual([]);
	}
	console.log(`${polls.length} polls`);
	expect(polls.length).toBeGreaterThan(0);
});

test('a site with part of the course only offers plans for the lessons it includes', () => {
	const lessons = lessonsOfPlan(plansOf('en')[0]!);
	const files = COURSE.files.filter(({ id }) => lessons.includes(id));
	const plans = plansOf('en', files, []);
	expect(plans.map(({ id }) => id)).toEqual(['how-it-works']);
	expect(plans[0]!.days.flat().flatMap(({ figures }) => figures)).toEqual([]);
});

const ASKED = 'ask: Why?\nchoices: ["[x] Yes => So.", "No => So."]';
const { steps: STEPS } = parseLesson(
	`---\nformat: 1\ntitle: T\nsummary: S\n---\n
## Scale {#scale was="grow"}\n\n\`\`\`quiz\n${ASKED}\nwas: stop/quiz\n\`\`\`\n
## End {#end was="stop look"}\n\nBye.\n`,
	'intro',
	'en',
	'intro/en.md',
	{ chapter: '' }
);

test.each([
	['grow', ['scale']],
	['stop', ['scale']],
	['look', []],
	['end', []]
])("a vote on the step %s of somebody else's lesson goes to where its question is now", (step, vote) => {
	const known = { lessons: ['intro'], figures: new Map(), steps: new Map([['intro', STEPS]]), own: [] };
	const [plan] = parsePlans(FILE.replace('figures: [essay/mesh]', `vote: [${step}]`), 'plans.yaml', known);
	expect(plan!.days[0]![0]).toMatchObject({ vote });
});

const FILE = `plans:
  short:
    title: Short
    summary: { en: A short class }
    objectives: [Deploy]
    days:
      - [intro: 10]
activities:
  intro:
    figures: [essay/mesh]
`;

test.each([
	['[intro', '[inrto', 7, 'Did you mean `intro`?'],
	['10', 'ten', 7, 'whole number of minutes'],
	['mesh', 'mash', 10, 'Did you mean `essay/mesh`?'],
	['essay/mesh', '{ figure: essay/mesh, vary: mdoe }', 10, 'Did you mean `mode`?'],
	['figures: [essay/mesh]', 'vote: scael', 10, 'Did you mean `scale`?'],
	['figures: [essay/mesh]', 'vote: end', 10, "there's no step with a question called `end`"],
	['figures: [essay/mesh]', 'review: [scale, scael]', 10, 'Did you mean `scale`?'],
	['figures: [essay/mesh]', 'sandbox: Play', 10, 'not for a lesson'],
	['essay/mesh', '{ figure: essay/mesh, optional: maybe }', 10, 'true or false'],
	['objectives', 'goals', 5, 'objectives'],
	['{ en', '{ de', 4, 'zh-CN'],
	['  intro:\n', '  outro:\n', 9, 'needs a `title`'],
	['    title: Short\n', '', 2, '`title` is missing'],
	['[Deploy]', 'Deploy', 5, 'needs a list']
])('replacing %j with %j reports an error on line %i', (right, mistake, line, problem) => {
	const parse = (): unknown =>
		parsePlans(FILE.replace(right, mistake), 'plans.yaml', {
			lessons: ['intro'],
			figures: new Map([['essay/mesh', ['mode']]]),
			steps: new Map([['intro', STEPS]]),
			own: ['intro']
		});
	expect(parse).toThrow(`plans.yaml:${line}:`);
	expect(parse).toThrow(problem);
});
