import { describe, expect, it } from 'vitest';
import { predictionsOf } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';

const LESSON = `---
format: 1
title: T
summary: S
source: https://example.org
era: "28.2"
cluster: { managers: 1, workers: 1 }
---

## A {#a}

\`\`\`predict
ask: How many replicas does \`web\` run?
choices:
  - say: "[x] Two => You asked for two."
    that: services.web.running == 2
  - say: An even number
    that: services.web.running == 2 || services.web.running == 4
  - Three
reveal: services.web.running == services.web.desired
\`\`\`

\`\`\`console
mgr1$ docker service create --name web --replicas 2 nginx
\`\`\`

\`\`\`check
goal: There is a service
that: has(services.web)
\`\`\`
`;
const parse = (text: string): ReturnType<typeof parseLesson> => parseLesson(text, 'a', 'en', 'a.md', { chapter: 'a' });

/** Plays the first step with the given number of replicas, and returns the verdict. */
function verdictAfter(replicas: number): unknown {
	const play = new LessonPlay(parse(LESSON));
	play.enter(0);
	expect(play.runner.state.steps[0]!.verdicts).toEqual([undefined]);
	play.attempt({
		actions: [{ type: 'command', node: 'mgr1', text: `docker service create --name web --replicas ${replicas} nginx` }]
	});
	return play.runner.state.steps[0]!.verdicts[0];
}

describe('the verdict on a prediction', () => {
	it('is computed from the run, and several choices can be true', () => {
		expect(verdictAfter(2)).toEqual({ came: [0, 1] });
		expect(verdictAfter(4)).toEqual({ came: [1] });
	});

	it('names no choice if the learner did something that the question is not about', () => {
		expect(verdictAfter(5)).toEqual({ came: [] });
	});

	it('is given once the answer is visible, even if the goals were reached earlier', () => {
		const play = new LessonPlay(parse(LESSON));
		play.enter(0);
		play.attempt({
			actions: [{ type: 'command', node: 'mgr1', text: 'docker service create -d --name web --replicas 2 nginx' }]
		});
		const state = play.runner.state.steps[0]!;
		expect([state.done, state.verdicts[0]]).toEqual([true, undefined]);
		play.world.sim.runUntil(play.world.sim.now + 30_000);
		expect(state.verdicts[0]).toEqual({ came: [0, 1] });
	});
});

it('a choice is text, or text with the expression that makes it true', () => {
	const { choices, reveal } = predictionsOf(parse(LESSON).steps[0]!)[0]!;
	expect(choices.map(({ that }) => that)).toEqual([
		'services.web.running == 2',
		'services.web.running == 2 || services.web.running == 4',
		undefined
	]);
	expect(reveal).toBe('services.web.running == services.web.desired');
	expect(() => parse(LESSON.replace('reveal: services.web.running == services.web.desired', ''))).toThrow(
		'also needs a `reveal`'
	);
	expect(() => parse(LESSON.replace('    that: services.web.running == 2\n', '    than: 1\n'))).toThrow('that');
	expect(() =>
		parse(LESSON.replace('    that: services.web.running == 2\n', '    that: services.web.runing == 2\n'))
	).toThrow('running');
});
