import { describe, expect, it } from 'vitest';
import { leftOver } from '../../../src/core/lesson/guide/left-over.ts';
import { presentFacts } from '../../../src/app/state/step-help.svelte.ts';
import { timelineAt } from '../../../src/app/simulation/session/timeline.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import type { Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { Guided } from './guided.ts';

const fence = (name: string, ...lines: string[]): string => ['```' + name, ...lines, '```'].join('\n');
const CREATE = 'docker service create --name web nginx';
const create = fence('console', `mgr1$ ${CREATE}`);
const isRunning = fence('check', 'goal: It runs', 'that: services.web.running >= 1', 'else:', '  - say: No web.');
const question = fence('predict', 'ask: Will it run?', 'choices:', '  - It fails', '  - "[x] It runs"', 'reveal: 1');

function lessonOf(parts: readonly string[], heading = '{#one}'): Lesson {
	const head = '---\nformat: 1\ntitle: T\nsummary: S\nsource: https://example.org\nminutes: 5\nera: "28.2"\n';
	const steps = [`## One ${heading}`, ...parts, '## Two {#two}', fence('console', 'mgr1$ docker service ls')];
	const text = `${head}cluster: { managers: 1, workers: 2 }\n---\n\n${steps.join('\n\n')}\n`;
	return parseLesson(text, 'own', 'en', 'own.md', { chapter: '' });
}

function begin(...parts: string[]): Guided {
	const learner = new Guided(new LessonPlay(lessonOf(parts)));
	learner.play.enter(0);
	return learner;
}

const textOf = ({ guide }: Guided): string =>
	guide.open.map((block) => (block.type === 'html' ? block.html.replace(/<.*?>|\n/g, '') : '')).join('');

describe('text that explains a result', () => {
	it.each(['goals', 'goal 1', 'command', 'prediction'])(
		'waits with `after %s`, also once the answer is saved',
		(what) => {
			const learner = begin(question, 'A', create, fence('after', what), 'B', isRunning);
			expect([textOf(learner), learner.guide.goals, learner.guide.todo]).toEqual(['', [], { kind: 'question' }]);
			learner.answer();
			expect([textOf(learner), learner.guide.goals]).toEqual(['A', [0]]);
			learner.type('mgr1', CREATE, 1);
			expect(textOf(learner)).toBe('A');
			learner.wait(30);
			expect([textOf(learner), learner.guide.isOver]).toEqual(['AB', true]);
		}
	);

	it('stays hidden until its command has run in some form or the learner asks for it, but never locks Next', () => {
		const learner = begin(
			create,
			fence('console', 'mgr1$ docker service ps web'),
			fence('after', 'command'),
			'B',
			isRunning
		);
		learner.type('mgr1', CREATE);
		expect(learner.guide.todo).toMatchObject({ kind: 'run', action: { text: 'docker service ps web' } });
		const { guide } = learner;
		expect([guide.canLeave, guide.isOver, guide.canUnfold]).toEqual([true, false, true]);
		const unfolded = learner.guide;
		unfolded.isUnfolded = true;
		expect(unfolded.isOver).toBe(true);
		learner.type('mgr1', 'docker service ps --no-trunc web');
		expect([textOf(learner), learner.guide.isOver]).toEqual(['B', true]);
	});

	it('replaces a prediction whose command the learner ran without answering', () => {
		const learner = begin(question, create, fence('after', 'prediction'), 'B', isRunning);
		learner.type('mgr1', CREATE, 30);
		const { guide } = learner;
		expect([guide.question, textOf(learner), guide.isOver]).toEqual([undefined, 'B', true]);
	});

	it('with `after branch` only appears after branching, which is optional', () => {
		const learner = begin(create, isRunning, fence('after', 'branch'), 'B');
		learner.type('mgr1', CREATE);
		expect([textOf(learner), learner.guide.isOver]).toEqual(['', true]);
		const { world } = learner.play;
		const moments = timelineAt(world.sim.trace.retained, Infinity).moments.map((one) => ({ ...one, t: one.t + 9000 }));
		learner.branches.begin(
			{ t: 1, seq: 1 },
			learner.branches.leave({ recording: world.recording(), clicks: {}, moments })
		);
		expect(textOf(learner)).toBe('B');
	});

	it.each([
		[[fence('after', 'later')], /has to say what .* `goals`, `goal 1`/],
		[[fence('after', 'command')], /the command or fault above it/],
		[[create, fence('after', 'prediction')], /the prediction above it/],
		[[create, fence('after', 'goals')], /has no `check`/],
		[[create, fence('after', 'goal 2'), isRunning], /goal 2 .* has 1 goal/]
	])('is rejected if it could never appear (%#)', (parts, message) => {
		expect(() => lessonOf(parts)).toThrow(message);
	});
});

it("a step's heading specifies which views to show", () => {
	expect(lessonOf([], '{#one show="log diagram"}').steps.map(({ show }) => show)).toEqual([
		['log', 'diagram'],
		undefined
	]);
	expect(() => lessonOf([], '{#one show="timline"}')).toThrow('Did you mean `timeline`?');
});

describe('once the goals are reached, Next is enabled, and the page', () => {
	it("doesn't point out a line that sets up the shell, because Next runs it", () => {
		const learner = begin(fence('console', `mgr1$ ${CREATE}`, 'mgr1$ export NAME=web'), isRunning);
		learner.type('mgr1', CREATE);
		const left = () => leftOver(learner.play.lesson, 0, presentFacts(learner.session)).actions;
		expect([learner.guide.isOver, left()]).toMatchObject([true, [{ text: 'export NAME=web' }]]);
		learner.type('mgr1', 'export NAME="web"');
		expect(left()).toEqual([]);
	});

	it('points out an unapplied change, unless the learner has found another way', () => {
		const parts = [fence('console', `mgr1$ ${CREATE}`, 'mgr1$ docker network create -d overlay back'), isRunning];
		const [following, other] = [begin(...parts), begin(...parts)];
		following.type('mgr1', CREATE);
		other.type('mgr1', 'docker service create --name web --replicas 2 nginx');
		expect([following.guide.todo?.kind, following.guide.canLeave, other.guide.isOver]).toEqual(['left', true, true]);
	});

	it.each(['console', 'solution'])(
		"doesn't point out a change in a `%s` that a later change has superseded",
		(name) => {
			const scale = (replicas: number): string => `docker service scale web=${replicas}`;
			const hasThree = fence('check', 'goal: Three', 'that: services.web.running == 3');
			const learner = begin(fence(name, ...[CREATE, scale(2), scale(3)].map((line) => `mgr1$ ${line}`)), hasThree);
			learner.type('mgr1', CREATE);
			learner.type('mgr1', scale(3));
			const { lesson, world, runner } = learner.play;
			const timeline = timelineAt(world.sim.trace.retained, Infinity);
			expect(learner.guide.isOver).toBe(true);
			expect(leftOver(lesson, 0, { cluster: world.view, timeline, lessonState: runner.state }).actions).toEqual([]);
		}
	);

	it('points out a change in a step without goals', () => {
		const learner = begin(create);
		expect([learner.guide.todo?.kind, learner.guide.canLeave]).toEqual(['left', true]);
		learner.type('mgr1', CREATE);
		expect(learner.guide.isOver).toBe(true);
	});

	it('points out a program that occupies a terminal which the next step needs', () => {
		const learner = begin(create, isRunning);
		learner.type('mgr1', CREATE);
		learner.type('wrk1', 'ping mgr1', 1);
		expect(learner.guide.isOver).toBe(true);
		learner.type('mgr1', 'ping wrk1', 1);
		expect(learner.guide.todo).toMatchObject({ kind: 'running', command: { machine: 'mgr1' } });
		expect(learner.guide.canLeave).toBe(true);
	});

	it("points out the repair for a fault that the learner caused, but not for the step's own faults", () => {
		const learner = begin(create, fence('fault', 'power off wrk1'), isRunning);
		learner.type('mgr1', CREATE);
		learner.fault('power off wrk1', 60);
		expect(learner.guide.isOver).toBe(true);
		learner.fault('registry off');
		expect([learner.guide.canLeave, learner.guide.offered]).toEqual([true, [{ type: 'fault', text: 'registry on' }]]);
		learner.fault('repair');
		expect(learner.guide.isOver).toBe(true);
	});

	it("points out nothing if the learner did the step's work before it began", () => {
		const lesson = lessonOf([
			fence('console', 'mgr1$ docker node ls'),
			'## Web {#web}',
			create,
			fence('after', 'command'),
			'B',
			isRunning
		]);
		const learner = new Guided(new LessonPlay(lesson));
		learner.play.enter(0);
		learner.type('mgr1', CREATE);
		learner.play.enter(1);
		const { ahead, isOver } = learner.guide;
		expect([ahead, isOver, textOf(learner)]).toEqual(['all', true, 'B']);
	});
});

it('counts the goals that a question still hides', () => {
	const learner = begin(create, isRunning, question, isRunning);
	expect([learner.guide.goals, learner.guide.goalCount]).toEqual([[0], 2]);
});

it('knows when an earlier step ended, once the cluster has moved on', () => {
	const learner = begin(create, isRunning);
	learner.type('mgr1', CREATE);
	const end = learner.play.world.sim.now;
	for (const index of [1, 0]) learner.play.enter(index);
	expect(learner.guide.movedOnAt).toBeUndefined();
	learner.play.enter(1);
	learner.type('mgr1', 'docker service rm web');
	learner.play.enter(0);
	expect([learner.guide.movedOnAt, learner.guide.canLeave]).toEqual([end, true]);
});

describe('the Next button', () => {
	it('is disabled again, with a reason, if the learner undoes a goal', () => {
		const learner = begin(create, isRunning);
		learner.type('mgr1', CREATE);
		learner.type('mgr1', 'docker service rm web');
		const { undone, canLeave, state } = learner.guide;
		expect([undone, canLeave, state?.checks[0]?.say]).toEqual([[0], false, 'No web.']);
		learner.type('mgr1', CREATE);
		expect(learner.guide.isOver).toBe(true);
	});

	it('stays enabled if the step itself undoes a goal', () => {
		const learner = begin(fence('console', `mgr1$ ${CREATE}`, 'mgr1$ docker service rm web'), isRunning);
		learner.type('mgr1', CREATE);
		learner.type('mgr1', 'docker service rm web');
		expect(learner.guide.isOver).toBe(true);
	});
});

describe('a finished lesson', () => {
	const always = fence('always', 'name: web', 'say: Up', 'broken: Down.', 'that: services.web.running >= 1');
	const keepsRunning = fence('check', 'goal: It runs', 'that: services.web.running >= 1', 'holds: true');
	const full = lessonOf([always, create, keepsRunning]);
	const [first, second] = full.steps;

	it.each([
		['its last step', [first!]],
		['the last step before a side trip', [first!, { ...second!, isSideTrip: true as const }]]
	])('stays finished after experiments in %s', (_, steps) => {
		const learner = new Guided(new LessonPlay({ ...full, steps }));
		learner.play.enter(0);
		learner.type('mgr1', CREATE, 30);
		const look = ({ guide }: Guided): unknown[] => [guide.isOver, guide.canLeave, guide.undone, guide.help.obstacle];
		for (const line of ['docker service update --force web', 'docker service rm web', 'fault power off wrk1']) {
			learner.type('mgr1', line, 1);
			expect(look(learner), line).toEqual([true, true, [], undefined]);
			learner.wait(40);
			expect(look(learner), line).toEqual([true, true, [], undefined]);
		}
	});
});

it('only offers a repair under a question if the fault came too early', () => {
	const cut = fence('check', 'goal: Cut', 'that: "!machines.wrk1.powered"');
	const solution = fence('solution', '# fault power off wrk1', `mgr1$ ${CREATE}`, '# fault power on wrk1');
	const later = question.replace('reveal: 1', 'reveal: 2');
	const repairsOf = (...parts: string[]): unknown[] => {
		const learner = begin(...parts, create, cut, isRunning, solution);
		learner.fault('power off wrk1');
		return [learner.guide.isAsked, learner.guide.repairs];
	};
	expect(repairsOf(later)).toEqual([true, ['power on wrk1']]);
	expect(repairsOf(fence('after', 'goal 1'), later)).toEqual([true, []]);
	const { guide } = begin(later, create, fence('after', 'goal 2'), fence('fault', 'repair'), cut, isRunning, solution);
	expect(guide.open.map(({ type }) => type)).toEqual(['predict']);
});

it("a goal's progress count is only marked as moved once it has changed", () => {
	const learner = begin(
		create,
		fence('check', 'goal: Nine', 'that: nodes.size() == 9', 'progress: nodes.size() + services.size() of 9')
	);
	learner.type('mgr1', 'docker node ls');
	expect(learner.guide.state?.checks[0]).not.toHaveProperty('hasMoved');
	learner.type('mgr1', CREATE);
	expect(learner.guide.state?.checks[0]).toMatchObject({ hasMoved: true, progress: { reached: 4 } });
});

it('asks a learner who looked too early to look again, and only then explains the output', () => {
	const look = 'docker service ls';
	const result = fence('after', `that printed('${look}', 'web*1/1')`);
	const learner = begin(create, fence('console', `mgr1$ ${look}`), result, 'B', isRunning);
	learner.type('mgr1', look, 1);
	learner.type('mgr1', CREATE, 40);
	expect(textOf(learner)).toBe('');
	expect(learner.guide.todo).toMatchObject({ kind: 'run', action: { text: look } });
	learner.type('mgr1', look, 1);
	expect([textOf(learner), learner.guide.isOver]).toEqual(['B', true]);
});

it("only counts commands that ran while the goal's condition was true", () => {
	const learner = begin(
		fence('console', 'mgr1$ docker node ls'),
		fence('check', 'goal: G', 'while: 4789 in machines.wrk1.blocked', "that: printed('docker node ls', 'wrk1*Ready')")
	);
	const isDoneAfter = (line: string): boolean => {
		learner.type('mgr1', line, 1);
		return learner.guide.isDone;
	};
	expect(isDoneAfter('docker node ls')).toBe(false);
	learner.fault('block wrk1 4789');
	expect(isDoneAfter('docker node ls -q')).toBe(false);
	learner.fault('heal');
	expect(isDoneAfter('docker node ls')).toBe(false);
	learner.fault('block wrk1 4789');
	expect(isDoneAfter('docker node list | grep wrk1')).toBe(true);
});
