import { expect, it } from 'vitest';
import { todoText } from '../../../src/common/step-message.ts';
import { emptyTally } from '../../../src/cli/lessons/checks.ts';
import { lintLesson } from '../../../src/cli/lessons/lint.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import type { Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { isTurnTaken } from '../../../src/core/lesson/turn/turn.ts';
import { page } from '../../../src/languages/en/page.ts';
import { Guided } from './guided.ts';

const fence = (name: string, ...lines: string[]): string => ['```' + name, ...lines, '```'].join('\n');
const ask = fence('turn', 'Do it.');
const list = fence('console', 'mgr1$ docker service ls');
const LABEL = 'mgr1$ docker node update --label-add zone=a mgr2 && sleep 1';

function lessonOf(...parts: string[]): Lesson {
	const head =
		'format: 1\ntitle: T\nsummary: S\nsource: https://example.org\nminutes: 5\nera: "29"\ncluster: { managers: 2 }';
	const text = [`---\n${head}\n---`, '## One {#one}', ...parts, '## Two {#two}', list].join('\n\n');
	return parseLesson(text, 'own', 'en', 'own.md', { chapter: '' });
}

function begin(...parts: string[]): Guided {
	const learner = new Guided(new LessonPlay(lessonOf(...parts)));
	learner.play.enter(0);
	return learner;
}

const ticksOf = ({ guide }: Guided): boolean[] =>
	guide.step.blocks.filter(({ turn }) => turn).map((card) => isTurnTaken(card, guide.state));

it("doesn't reveal the expected command, and accepts an alias on another manager", () => {
	const learner = begin(ask, list, fence('after', 'command'), 'More');
	const { todo, askedFor } = learner.guide;
	expect(todoText(todo!, page.goals, askedFor, String)).toBe(page.goals.todo.turn);
	learner.type('mgr2', 'docker service list', 1);
	expect([ticksOf(learner), learner.guide.open.length, learner.guide.isOver]).toEqual([[true], 3, true]);
});

it('requires matching values, a successful exit, and one run per card', () => {
	const learner = begin(ask, fence('console', LABEL, LABEL));
	for (const slip of ['--label-add zone=b mgr2', '--label-add zone=a mgr1', '--label zone=a mgr2', '--help'])
		learner.type('mgr1', `docker node update ${slip}`, 1);
	expect(ticksOf(learner)).toEqual([false, false]);
	learner.type('mgr1', 'for n in 2; do docker node update mgr$n --label-add=zone=a; done', 1);
	expect(ticksOf(learner)).toEqual([true, false]);
});

it('requires the same machine for commands that only affect that machine', () => {
	const learner = begin(ask, fence('console', 'mgr2$ docker volume create data'));
	learner.type('mgr1', 'docker volume create data', 1);
	expect(ticksOf(learner)).toEqual([false]);
	learner.type('mgr1', 'ssh mgr2 docker volume create data', 2);
	expect(ticksOf(learner)).toEqual([true]);
});

it('counts another spelling of a command as done if it fails as intended', () => {
	const learner = begin(ask, fence('console fails', 'mgr1$ docker node rm mgr2'));
	expect(learner.guide.isOver).toBe(false);
	learner.type('mgr1', 'docker node remove mgr2', 1);
	expect(learner.guide.isOver).toBe(true);
});

it.each([
	['is empty', [fence('turn'), list]],
	['needs its answer directly below', [ask, 'Text', list]],
	['needs its answer directly below', [list, ask, fence('after', 'command'), list]],
	['needs its answer directly below', [ask, fence('text', 'Sample')]],
	['names goal 2', [fence('turn goal 2', 'Do it.'), list]],
	['can only be followed by', [fence('turn soon', 'Do it.'), list]]
])('tells authors that a turn %s', (problem, parts) => {
	expect(() => lessonOf(...parts)).toThrow(problem);
});

it.each([
	['gives away the command', 'Run `docker service ls`.'],
	['has 51 words', 'word '.repeat(51)]
])('lint finds a turn that %s', (problem, text) => {
	expect(lintLesson(lessonOf(fence('turn', text), list), emptyTally()).problems.join()).toContain(problem);
});
