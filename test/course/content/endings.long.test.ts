// Tests the lessons' endings, and the question before each incident's debrief.
import { expect, test } from 'vitest';
import { expectedResult } from '../../../src/core/lesson/questions/judge.ts';
import { missedPredictions } from '../../../src/app/course/lesson/ending/missed.ts';
import { answerKey } from '../../../src/classroom/progress/progress.ts';
import { htmlToText } from '../../../src/cli/lessons/lint.ts';
import { historyOf } from '../../../src/core/lesson/incident/automatic-actions.ts';
import { variantOf } from '../../../src/core/lesson/incident/variant.ts';
import {
	mainSteps,
	predictionsOf,
	type Action,
	type Lesson,
	type Step,
	type Prediction
} from '../../../src/core/lesson/lesson-types.ts';
import { shownOrder } from '../../../src/core/lesson/questions/shown-order.ts';
import { COMPLETE_LANGUAGES } from '../../../src/core/locale/languages.ts';
import { commandsIn, type UsedCommand } from '../../../src/site/cheat-sheet/commands.ts';
import { taughtBy } from '../../../src/site/cheat-sheet/taught.ts';
import { wholeCourse } from '../course.ts';

const { course, lessons } = wholeCourse();
const all = lessons.map(({ lesson }) => lesson);
const english = (id: string): Lesson => all.find((one) => one.id === id && one.language === 'en')!;
const route = course.chapters.flatMap((chapter) => chapter.lessons.map(english)).filter(({ incident }) => !incident);

test('every lesson ends with a short list of what to remember', () => {
	const guided = all.filter(({ incident }) => !incident);
	console.log(`${guided.length} endings`);
	for (const wanted of COMPLETE_LANGUAGES)
		expect(guided.filter(({ language }) => language === wanted)).toHaveLength(route.length);
	for (const { id, language, steps } of guided) {
		const list = steps.at(-1)!.blocks.find((block) => block.type === 'remember');
		expect([3, 4, 5], `${id}/${language}`).toContain(list?.html.match(/<li>/g)?.length);
	}
});

test("no ending's text announces the next lesson, because the page chooses that for each learner", () => {
	const announcement = /\bnext (lesson|chapter)\b|\bNext comes\b|下一[课章]|接下来是本章/;
	const announcing = all.filter(({ steps }) =>
		[mainSteps(steps).at(-1)!, steps.at(-1)!].some(({ blocks }) =>
			blocks.some((block) => 'html' in block && announcement.test(block.html))
		)
	);
	expect(announcing.map(({ id, language }) => `${id}/${language}`)).toEqual([]);
});

const namesOf = (commands: readonly UsedCommand[]): string[] =>
	commands.flatMap(({ name, flags }) => [
		name,
		...(name.startsWith('docker') ? flags.map((flag) => `${name} ${flag.name}`) : [])
	]);

/** Returns the commands, flags and stack keys that a lesson uses, and whatever else its text shows as code. */
function shownIn(lesson: Lesson): string[] {
	const text = lesson.steps.flatMap(({ blocks }) =>
		blocks.map((block) => ('html' in block && block.type !== 'hint' ? block.html : ''))
	);
	const code = [...text.join('').matchAll(/<code>(.*?)<\/code>/g)].map(([, one]) => htmlToText(one!));
	return [
		...namesOf(code.filter((one) => one.startsWith('docker ')).flatMap(commandsIn)),
		...taughtBy(lesson).flatMap(({ commands, keys, keysInUse }) => [
			...namesOf(commands),
			...[...keys, ...keysInUse].map(({ path }) => path.join('.'))
		])
	];
}

/** Matches what a fix may use without it being taught first: read-only commands (the hints name them), --detach and --quiet. */
const OPTIONAL = /^tcpdump$|^docker (\w+ )?(ls|ps|inspect|logs|info|version|images|stats)\b| --(detach|quiet)$/;

/** Returns the commands, flags and stack file keys that each fix of an incident variant uses. */
function needsOf(variant: Lesson): string[][] {
	const step = variant.steps[0]!;
	const doing = (actions: Action[]): Step => ({ ...step, blocks: [], solutions: [{ actions, line: 0 }] });
	const history = doing(
		historyOf(variant)
			.flat()
			.filter(({ type }) => type === 'change')
	);
	return step.solutions.map(({ actions }) => {
		const { commands, keys } = taughtBy({ ...variant, steps: [history, doing(actions)] })[1]!;
		return [...namesOf(commands), ...keys.map(({ path }) => path.join('.'))].filter((name) => !OPTIONAL.test(name));
	});
}

const needs = new Map<string, string[][]>();

/** Lists what learners who only take `taken` lack for the incidents that `offered` returns after each lesson. */
function untaught(taken: readonly Lesson[], offered: (lesson: string) => string[]): string[] {
	const taught = new Set<string>();
	const problems: string[] = [];
	for (const lesson of taken) {
		for (const name of [lesson.id, ...(lesson.project ? [] : shownIn(lesson))]) taught.add(name);
		for (const id of offered(lesson.id)) {
			for (const [seed, cause] of english(id).incident!.causes.entries()) {
				const key = `${id}/${cause.step.id}`;
				if (!needs.has(key)) needs.set(key, needsOf(variantOf(english(id), seed)));
				const missing = needs
					.get(key)!
					.map((names) =>
						[...new Set([...cause.lesson.split('/', 1).filter(Boolean), ...names])].filter((name) => !taught.has(name))
					);
				if (missing.every((names) => names.length > 0))
					problems.push(`after ${lesson.id}, ${key} needs ${missing.join(' or ')}`);
			}
		}
	}
	return problems;
}

const incidentsAfter = (lesson: string): string[] => course.incidents!.get(lesson) ?? [];

test('every optional lesson leads to incidents, and their causes and a fix for each have been taught by then', () => {
	// The core offers each incident only once, so some of its lessons have none.
	expect(route.filter(({ id }) => course.electives!.includes(id) && incidentsAfter(id).length === 0)).toEqual([]);
	expect(untaught(route, incidentsAfter)).toEqual([]);
	console.log(`${route.length} lessons lead to ${needs.size} causes`);
	expect([...needs.values()].flat(2)).toContain('services.NAME.stop_grace_period');
});

test('the core teaches a fix for each incident that it offers, without its side trips', () => {
	const core = route
		.filter(({ id }) => !course.electives!.includes(id))
		.map((lesson) => ({ ...lesson, steps: mainSteps(lesson.steps) }));
	const places = core.flatMap(({ id, steps }) => steps.map((step) => `${id}/${step.id}`));
	const hasCoreCauses = (id: string): boolean =>
		english(id).incident!.causes.every(({ lesson }) => places.includes(lesson));
	expect(untaught(core, (id) => incidentsAfter(id).filter(hasCoreCauses))).toEqual([]);
});

test('each prediction that was missed comes back with its answer and a reason', () => {
	let count = 0;
	// If the answer depends on the seed, suppose that the first choice has come true.
	const resultOf = (one: Prediction) => ({
		came: expectedResult(one).came.length > 0 ? expectedResult(one).came : [0]
	});
	const choiceOf = (one: Prediction, isRight: boolean | undefined): number =>
		one.choices.findIndex((_, index) => resultOf(one).came.includes(index) === isRight);
	for (const { id, steps } of all) {
		const missed = (isRight: boolean | undefined): ReturnType<typeof missedPredictions> => {
			const answers = steps.flatMap((step) =>
				predictionsOf(step).map((one) => [answerKey(step, one), { choice: choiceOf(one, isRight) }] as const)
			);
			return missedPredictions(steps, Object.fromEntries(answers), (_, one) => resultOf(one));
		};
		const right = new Set(steps.flatMap(predictionsOf).map((one) => one.choices[resultOf(one).came[0]!]));
		expect([...missed(true), ...missed(undefined)], id).toEqual([]);
		expect(
			missed(false).filter(({ outcome }) => right.has(outcome) && outcome.because),
			id
		).toHaveLength(steps.flatMap(predictionsOf).length);
		count += missed(false).length;
	}
	console.log(`${count} predictions`);
	expect(count).toBeGreaterThan(0);
});

test.each(COMPLETE_LANGUAGES)(
	"in %s, neither a choice's length nor its position gives away an incident's cause",
	(language) => {
		const wins = new Map<string, number>();
		let causes = 0;
		for (const { id, incident } of all.filter((one) => one.language === language)) {
			if (!incident) continue;
			const choices = incident.diagnoses ?? [];
			expect(new Set(choices.map(({ html }) => html)).size, id).toBe(4);
			expect(
				choices.map((one) => one.id),
				id
			).toEqual(english(id).incident!.diagnoses!.map((one) => one.id));
			const lengths = choices.map(({ html }) => htmlToText(html).length);
			for (const [seed, { step }] of incident.causes.entries()) {
				causes++;
				const right = choices.findIndex((one) => one.id === step.id);
				const win = (guess: string, share: number): void => void wins.set(guess, (wins.get(guess) ?? 0) + share);
				const ranks = lengths
					.toSorted((a, b) => a - b)
					.flatMap((length, rank) => (length === lengths[right] ? rank : []));
				for (const rank of ranks) win(`length ${rank}`, 1 / ranks.length);
				for (let i = 0; i < 10; i++)
					win(
						`place ${shownOrder({ choices }, { id, seed: seed + i * incident.causes.length }, 'diagnosis').indexOf(right)}`,
						0.1
					);
			}
		}
		const rates = [...wins].map(([guess, count]) => `${guess}: ${Math.round((100 * count) / causes)}%`).sort();
		console.log(`${causes} causes; ${rates.join(', ')}`);
		expect(Math.max(...wins.values()) / causes, rates.join()).toBeLessThan(0.36);
		expect(causes).toBeGreaterThan(0);
	}
);
