// Tests the feedback that learners get after the mistakes in wrong-turns.txt. `LESSON=id,id` plays only some lessons.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { htmlToText } from '../../../src/cli/lessons/lint.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { goalNoteHtml, observationHtml } from '../../../src/common/goal-note.ts';
import { checksOf, predictionsOf, type Action, type Lesson, type Step } from '../../../src/core/lesson/lesson-types.ts';
import type { StepState } from '../../../src/core/lesson/run/runner.ts';
import { seemsDone } from '../../../src/core/lesson/run/step-state.ts';
import { isTurnTaken } from '../../../src/core/lesson/turn/turn.ts';
import { observations } from '../../../src/languages/en/observations.ts';
import { isChosen } from '../chosen.ts';
import { guidedLessons } from '../guided.ts';
import { courseLesson } from '../course.ts';
import { SAMPLES } from '../../support/tiers.ts';

/** The time that a learner takes to look at the goals. */
const REACTION_MS = 1000;

/** Plays the solutions up to a step, and enters that step. */
function playTo(lesson: Lesson, id: string): LessonPlay {
	const play = new LessonPlay(lesson);
	for (const [index, step] of lesson.steps.entries()) {
		play.enter(index);
		if (step.id === id) return play;
		if (step.solutions[0]) play.attempt(step.solutions[0]);
		play.untilDone();
	}
	throw new Error(`${lesson.id} has no step called ${id}`);
}

/** Returns the text above the first `after` fence that's waiting for anything but a reached goal or a true expression. */
function shownText({ blocks, gates = [] }: Step, { checks, results = [] }: StepState): string {
	const closed = gates.find(({ awaited }) =>
		awaited.type === 'goal'
			? !checks[awaited.index]!.passed
			: awaited.type !== 'result' || !results.includes(awaited.that)
	);
	return blocks
		.slice(0, closed?.from)
		.map((block) => ('html' in block ? htmlToText(block.html) : ''))
		.join('\n');
}

/** Returns the words of the turns that the learner still has to take. */
const openTurns = ({ blocks }: Step, state: StepState): string =>
	blocks
		.map((one, i) => (one.type === 'turn' && !isTurnTaken(blocks[i + 1]!, state) ? htmlToText(one.html) : ''))
		.join('');

/** Returns the choices that the page gives as the answers to the step's predictions. */
const answers = (step: Step, { verdicts }: StepState): string[] =>
	predictionsOf(step).flatMap(({ choices }, i) => verdicts[i]?.came.map((one) => htmlToText(choices[one]!.html)) ?? []);

/** Plays or checks one line of wrong-turns.txt. */
function follow(lesson: Lesson, play: LessonPlay, line: string): void {
	const { current, steps } = play.runner.state;
	const [step, state] = [lesson.steps[current]!, steps[current]!];
	const goals = (passed: boolean): string =>
		checksOf(step)
			.filter(({ test }, i) => !test && state.checks[i]!.passed === passed)
			.map(({ goal }) => htmlToText(goal))
			.join('\n');
	const said = state.checks
		.map((check) => htmlToText(goalNoteHtml(check, observationHtml(check.found, observations), check.say)))
		.join('\n');
	const [first = '', ...words] = line.replace(/^# /, '').split(' ');
	const text = words.join(' ');
	const act = (action: Action): void => {
		play.attempt({ actions: [action, { type: 'wait', ms: REACTION_MS }] });
	};
	if (first === '=>') expect(`${goals(false)}\n${said}`).toContain(text);
	else if (first === 'reached') expect(goals(true)).toContain(text);
	else if (first === 'shows') expect(shownText(step, state)).toContain(text);
	else if (first === 'hides') expect(shownText(step, state)).not.toContain(text);
	else if (first === 'asks') expect(openTurns(step, state)).toContain(text);
	else if (first === 'answer') expect(answers(step, state)).toEqual([text]);
	else if (first === 'not') expect(said).not.toContain(text);
	else if (first === 'done') expect(seemsDone(state) && play.untilDone(), said).toBe(true);
	else if (first === 'next') play.enter(current + 1);
	else if (first === 'wait') act({ type: 'wait', ms: parseInt(text) * 1000 });
	else if (first === 'fault') act({ type: 'fault', text });
	else act({ type: 'command', node: first.replace('$', ''), text });
}

const { files } = guidedLessons();
const chosen = files
	.filter(({ id, language }) => language === 'en' && isChosen(id, SAMPLES.attempted))
	.map(courseLesson);
const turns = readFileSync('test/course/wrong-turns.txt', 'utf8')
	.trim()
	.split('\n\n')
	.slice(1)
	.map((paragraph) => {
		const [title = '', ...lines] = paragraph.split('\n');
		const [id = '', step = ''] = title.split(' ');
		return { id, step, lines };
	})
	.filter(({ id }) => isChosen(id, SAMPLES.attempted));

test.each(turns)('$id, $step: after a mistake, the goals say what to do next', ({ id, step, lines }) => {
	const lesson = chosen.find((one) => one.id === id)!;
	const play = playTo(lesson, step);
	for (const line of lines) follow(lesson, play, line);
});

test('there are wrong turns to play', () => {
	console.log(`${turns.length} wrong turns`);
	expect(turns.length).toBeGreaterThan(0);
});
