import { describe, expect, it } from 'vitest';
import { predictionsOf, type Lesson, type Prediction } from '../../../src/core/lesson/lesson-types.ts';
import { printedAnswer } from '../../../src/core/lesson/questions/printed-answer.ts';
import { LANGUAGES } from '../../../src/core/locale/languages.ts';
import { htmlToText } from '../../../src/cli/lessons/lint.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { warningsOf } from '../../../src/cli/lessons/warnings.ts';
import { leaksOf } from './leaks.ts';
import { guidedLessons } from '../guided.ts';
import { courseLesson } from '../course.ts';

const { files } = guidedLessons();
const lessons = files.map(courseLesson);

interface Question {
	lesson: Lesson;
	index: number;
	prediction: Prediction;
}

const questions: Question[] = lessons.flatMap((lesson) =>
	lesson.steps.flatMap((step, index) => predictionsOf(step).map((prediction) => ({ lesson, index, prediction })))
);
const nameOf = ({ lesson, index, prediction }: Question): string =>
	`${lesson.id}/${lesson.language} ${lesson.steps[index]!.id}: ${htmlToText(prediction.ask)}`;

// These tests look for spoilers. src/cli/lessons/predictions.ts checks that the right answer comes true.
describe("predictions aren't given away before the learner answers", () => {
	it('nothing that can be seen before the experiment contains the answer, or the reason for it', () => {
		const given = questions.flatMap((question) => {
			const { lesson, index, prediction } = question;
			return leaksOf(lesson, index, prediction, 'answered').map(
				({ of, sentence, common }) => `${nameOf(question)} — the ${of} [${common.join(', ')}] is in "${sentence}"`
			);
		});
		const planted = questions.filter(({ lesson, index, prediction }) => {
			const summary = htmlToText(printedAnswer(prediction.choices).because);
			return leaksOf({ ...lesson, summary }, index, prediction).length > 0;
		});
		console.log(
			LANGUAGES.map(
				(language) => `${language}: ${questions.filter(({ lesson }) => lesson.language === language).length} questions`
			).join(', '),
			`in ${new Set(lessons.map(({ id }) => id)).size} lessons; ${given.length} answered beforehand, ${planted.length} if the summary had their reasons`
		);
		expect(given).toEqual([]);
		// As a control, the detector must find leaks where we plant them.
		expect(planted.length / questions.length).toBeGreaterThan(0.9);
	});

	it('no lesson gets a warning, and one without its `after` fences or `show` does', () => {
		expect(lessons.flatMap(warningsOf)).toEqual([]);
		const first = lessons.find(({ id, language }) => id === 'pi-swarm-mode' && language === 'en')!;
		const bare = { ...first, steps: first.steps.map((step) => ({ ...step, gates: [], show: [] })) };
		expect(warningsOf(bare).filter((text) => text.includes('step `after`'))).toEqual([
			expect.stringContaining('put an `after` fence'),
			expect.stringContaining('show="diagram"')
		]);
	});

	it('a leak is found in a title, a goal, a text, a command and a note', () => {
		const question = questions.find(
			({ lesson, prediction }) =>
				lesson.id === 'deep-dive-services' &&
				lesson.language === 'en' &&
				prediction.ask.includes('Which containers does it run')
		)!;
		const { lesson, index, prediction } = question;
		const told = 'A global service needs a task on every available node';
		const before = lesson.steps[index - 1]!;
		const step = lesson.steps[index]!;
		const withBlock = (block: Lesson['steps'][number]['blocks'][number]): Lesson => ({
			...lesson,
			steps: lesson.steps.map((one, i) => (i === index ? { ...step, blocks: [block, ...step.blocks] } : one))
		});
		const leaking: Lesson[] = [
			{ ...lesson, steps: lesson.steps.map((one) => (one === before ? { ...before, title: told } : one)) },
			withBlock({ type: 'html', html: `<p>${told}.</p>` }),
			withBlock({ type: 'note', html: `<p>${told}.</p>` }),
			withBlock({ type: 'command', command: { node: 'mgr1', text: `echo ${told}` }, line: 1 }),
			withBlock({ type: 'check', check: { goal: told, that: 'true', else: [], withinMs: 0, line: 1 } })
		];
		expect(leaksOf(lesson, index, prediction)).toEqual([]);
		for (const one of leaking) expect(leaksOf(one, index, prediction).map(({ sentence }) => sentence)).toHaveLength(1);
	});

	it('each question specifies what reveals its answer, and only possible outcomes have explanations', () => {
		const idle = questions.filter(
			({ lesson, index, prediction }) =>
				prediction.reveal === -1 && !lesson.steps[index]!.blocks.some(({ type }) => type === 'experiment')
		);
		expect(idle.map(nameOf)).toEqual([]);
		// Every choice of a pointing question is possible.
		const unread = questions.filter(
			({ prediction }) =>
				!prediction.point &&
				prediction.choices.some(({ right, that, because }) => !right && that === undefined && because !== '')
		);
		expect(unread.map(nameOf)).toEqual([]);
		expect(questions.filter(({ prediction }) => printedAnswer(prediction.choices).because === '').map(nameOf)).toEqual(
			[]
		);
	});
});

describe('a prediction is judged by the actual outcome if the learner runs another command', () => {
	/** Plays a lesson up to `step`, runs `text` instead of the solution, and returns the prediction's choices that came true. */
	function cameTrue(id: string, step: string, node: string, text: string): readonly number[] | undefined {
		const lesson = lessons.find((one) => one.id === id && one.language === 'en')!;
		const index = lesson.steps.findIndex((one) => one.id === step);
		const play = new LessonPlay(lesson);
		for (const [i, { solutions }] of lesson.steps.slice(0, index).entries()) {
			play.enter(i);
			play.attempt(solutions[0]!);
			play.untilDone();
		}
		play.enter(index);
		play.attempt({ actions: [{ type: 'command', node, text }] });
		play.world.sim.runUntil(play.world.sim.now + 30_000);
		return play.runner.state.steps[index]!.verdicts[0]?.came;
	}

	it.each([
		[
			'all five replicas were kept on one node',
			'deep-dive-services',
			'look',
			'mgr1',
			'docker service create --name web-fe -p 8080:8080 --replicas 5 --constraint node.hostname==mgr1 nigelpoulton/pluralsight-docker-ci',
			[1]
		],
		[
			'all replicas were updated at once',
			'access-updates',
			'one',
			'manager',
			'docker service update --image httpd:2.2.32 --update-parallelism 3 web-update',
			[0]
		],
		[
			'the command went to the leader, so no follower forwarded it',
			'deep-dive-managers',
			'proxy',
			'mgr1',
			'docker service create --name web --replicas 4 -p 80:80 nginx',
			[]
		],
		['no manager has shown the key', 'deep-dive-lock', 'unlock', 'mgr2', 'docker swarm unlock-key', undefined]
	] as const)('%s', (_, id, step, node, text, came) => {
		expect(cameTrue(id, step, node, text)).toEqual(came);
	});
});
