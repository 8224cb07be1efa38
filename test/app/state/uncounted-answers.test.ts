import { expect, test } from 'vitest';
import { missedPredictions } from '../../../src/app/course/lesson/ending/missed.ts';
import { savePrediction, verdictOf } from '../../../src/app/state/step-activity.ts';
import { uncountedAnswers } from '../../../src/app/state/uncounted-answers.ts';
import { talliesOf } from '../../../src/classroom/table/answers.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { commandsOf, predictionsOf } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { COURSE, courseLesson } from '../../course/course.ts';
import { Guided } from './guided.ts';

const TEXT = `---
format: 1
title: T
summary: S
source: https://example.org
era: "29"
cluster: { managers: 1, workers: 0 }
---

## One {#one}

~~~predict
ask: How many replicas does the service get?
choices:
  - { say: "[x] One", that: services.web.desired == 1 }
  - { say: Two, that: services.web.desired == 2 }
  - { say: Three, that: services.web.desired == 3 }
reveal: has(services.web)
~~~

~~~console
mgr1$ docker service create -d --name web nginx
~~~

~~~check
goal: There's a service
that: size(services) > 0
~~~

## Two {#two}

That's all.
`;
const lesson = parseLesson(TEXT.replaceAll('~~~', '```'), 'own', 'en', 'own.md', { chapter: '' });

test.each([
	{ flags: '--name web', choice: 0, isMissed: false, tallied: 0 },
	{ flags: '--name web', choice: 1, isMissed: true, tallied: 1 },
	{ flags: '--name web --replicas 2', choice: 0, isMissed: false, tallied: 0 },
	{ flags: '--name web --replicas 2', choice: 1, isMissed: false, tallied: -1 },
	{ flags: '--name web --replicas 2', choice: 2, isMissed: false, tallied: -1 },
	{ flags: '--name other', choice: 1, isMissed: false, tallied: -1 }
])('choice $choice, then $flags: missed is $isMissed', ({ flags, choice, isMissed, tallied }) => {
	const learner = new Guided(new LessonPlay(lesson));
	learner.play.enter(0);
	const { answers } = learner.notes;
	answers['one/predict'] = { choice, sure: 'guess', at: 0 };
	expect(uncountedAnswers(lesson.steps, learner.session)).toEqual({});
	learner.type('mgr1', `docker service create -d ${flags} nginx`, 2);
	learner.play.enter(1);
	const { session } = learner;
	expect(missedPredictions(lesson.steps, answers, (step, one) => verdictOf(session, step, one))).toHaveLength(
		Number(isMissed)
	);
	const own = { step: 'two', done: [], assisted: [], answers, first: uncountedAnswers(lesson.steps, session) };
	const [tally] = talliesOf(lesson, [{ name: 'Ana', lessons: { own } }]);
	expect(tally!.choices.findIndex(({ names }) => names.length > 0)).toBe(tallied);
});

test.each([
	{ requestsBefore: 1, isJudged: true },
	{ requestsBefore: 2, isJudged: false }
])('a guess at the second replica after $requestsBefore requests: judged is $isJudged', (row) => {
	const mesh = courseLesson(COURSE.files.find(({ id, language }) => id === 'swarm-mesh' && language === 'en')!);
	const [step] = mesh.steps;
	const [create, request] = commandsOf(step!);
	const [question] = predictionsOf(step!);
	const learner = new Guided(new LessonPlay(mesh));
	learner.play.enter(0);
	learner.type('mgr1', create!.text, 30);
	for (let i = 0; i < row.requestsBefore; i++) learner.type('mgr1', request!.text, 2);
	savePrediction(learner.session, step!, question!, 0);
	learner.type('mgr1', request!.text, 2);
	expect(verdictOf(learner.session, step!, question!)!.came.length > 0).toBe(row.isJudged);
});
