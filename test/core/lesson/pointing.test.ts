// Tests predictions by pointing and drawn goals, from the lesson's source to the simulation's verdict.
import { describe, expect, it } from 'vitest';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { checksOf, predictionsOf, type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { judge } from '../../../src/core/lesson/questions/judge.ts';
import { parseTranslation } from '../../../src/core/lesson/translation/read.ts';

const fence = (kind: string, ...lines: string[]): string => ['```' + kind, ...lines, '```', ''].join('\n');
/** The fence of the second step starts on line 10. */
const source = (body: string, cluster = '{ managers: 1, workers: 2 }'): string =>
	`---\nformat: 1\ntitle: T\nsummary: S\ncluster: ${cluster}\n---\n## One {#one}\nText.\n## Two {#two}\n${body}${fence('console', 'mgr1$ true')}`;
const parse = (body: string, cluster?: string): Lesson =>
	parseLesson(source(body, cluster), 'l', 'en', 'l/en.md', { chapter: '' });
const ask = (...lines: string[]): string => fence('predict', 'ask: Which?', 'because: Why.', ...lines);
const goal = (...lines: string[]): string => fence('check', 'goal: Do it', ...lines);

function playing(lesson: Lesson, ...setup: string[]) {
	const play = new LessonPlay(lesson);
	const run = (text: string, ms = 100): void =>
		void play.attempt({
			actions: [
				{ type: 'command', node: 'mgr1', text },
				{ type: 'wait', ms }
			]
		});
	play.enter(0);
	for (const text of setup) run(text);
	play.enter(1);
	const state = () => play.runner.state.steps[1]!;
	const came = (): string[] | undefined =>
		state().verdicts[0]?.came.map((i) => predictionsOf(lesson.steps[1]!)[0]!.point!.targets[i]!.join(' '));
	return { play, run, state, came };
}

const WEB = 'docker service create --name web -p 8080:80';

describe('pointing', () => {
	it('at a node counts every node of a tie, and no other', () => {
		const lesson = parse(ask('point: node', 'of: web'));
		const { play, run, state, came } = playing(lesson, `${WEB} nginx`);
		const nodeOf = (name: string): string => play.runner.snapshots().now.tasks.find((task) => task.name === name)!.node;
		run('docker service create -d --name other --constraint node.hostname==nowhere nginx');
		expect(came()).toBeUndefined();
		run('docker service scale web=2');
		const machines = ['mgr1', 'wrk1', 'wrk2'];
		expect(came()![0]).toBe(nodeOf('web.2'));
		expect(came()!.toSorted()).toEqual(machines.filter((name) => name !== nodeOf('web.1')));
		const kinds = machines.map((_, i) => judge(predictionsOf(lesson.steps[1]!)[0]!, i, state().verdicts[0]!).kind);
		expect(kinds).toEqual(machines.map((name) => (name === nodeOf('web.1') ? 'missed' : 'right')));
	});

	it("at a node doesn't count one that has more tasks of other services", () => {
		const busy = 'docker service create --name busy --constraint node.role==manager nginx';
		const { run, came } = playing(parse(ask('point: node', 'of: web')), busy);
		run(`${WEB} nginx`);
		expect(came()!.toSorted()).toEqual(['wrk1', 'wrk2']);
	});

	it.each([
		[0, 3],
		[1, 2],
		[2, 1],
		[4, 1]
	])('at a replica, after %i requests to its port, leaves %i of three possible', (earlier, possible) => {
		const lesson = parse(ask('point: replica', 'of: web', 'choices: [web.1, web.2, web.3]'));
		const before = Array.from({ length: earlier }, () => 'curl wrk1:8080');
		const { play, run, came } = playing(lesson, `${WEB} --replicas 3 nginx`, 'curl wrk2:8080', ...before);
		const { view } = play.world;
		const next = view.machine('wrk1').turns.get(8080);
		run('curl wrk1:8080');
		expect(view.requests.at(-1)).toMatchObject({ taskId: next, task: came()![0] });
		expect(came()).toHaveLength(possible);
	});

	it.each([
		[3, 'mgr1', ['mgr1', 'mgr2 mgr3'], ['mgr2 mgr3']],
		[4, 'mgr1 mgr2', ['mgr1 mgr2', 'mgr3 mgr4'], ['']],
		[3, 'mgr3', ['mgr1', 'mgr2 mgr3'], []]
	])(
		'at a side of %i managers, with %s cut off, waits for the old leader to give up',
		(managers, cut, sides, result) => {
			const question = ask('point: side', `choices: [${sides.join(', ')}]`, 'neither: Neither');
			const { run, came } = playing(parse(question, `{ managers: ${managers}, workers: 0 }`));
			run(`fault partition ${cut}`);
			if (result.length > 0) expect(came()).toBeUndefined();
			run('true', 90_000);
			expect(came()).toEqual(result);
		}
	);

	it('is translated without its choices', () => {
		const text = source(ask('point: side', 'choices: [mgr1, "[x] wrk1 wrk2"]', 'neither: Neither'));
		const own = `---\noriginal: en.md\ntitle: 题\nsummary: 要\n---\n## 一 {#one}\n字。\n## 二 {#two}\n${fence('predict', 'ask: 哪边？', 'because: 原因。', 'neither: 都不行')}`;
		const [translation, original] = [
			{ text: own, language: 'zh-CN', file: 'l/zh-CN.md' },
			{ text, language: 'en', file: 'l/en.md' }
		] as const;
		const [question] = predictionsOf(
			parseTranslation(translation, original, 'l', { chapter: '' }, new Map()).steps[1]!
		);
		expect(question!.choices.map(({ html, right, because }) => [html.replace(/<.*?>/g, ''), right, because])).toEqual([
			['mgr1', false, '原因。'],
			['wrk1 + wrk2', true, '原因。'],
			['都不行', false, '原因。']
		]);
	});
});

it("a drawn goal has its tick exactly while all of its shapes are filled, also after it's been reached", () => {
	const lesson = parse(goal('draw: { tasks: { web: { wrk1: 2, wrk2: 1+ } }, empty: mgr1, managers: 3 }'));
	const { run, state } = playing(lesson, `${WEB} --replicas 3 nginx`);
	const shapes = checksOf(lesson.steps[1]!)[0]!.draw!;
	const seen = [
		'true',
		'docker node promote wrk1 wrk2',
		'docker node update --availability drain mgr1',
		'docker service scale web=4',
		'docker service scale web=2'
	].map((command) => {
		run(command, 20_000);
		const { passed, lostAt, counts } = state().checks[0]!;
		const isFilled = shapes.every(({ wanted, orMore }, i) => (orMore ? counts![i]! >= wanted : counts![i] === wanted));
		expect(passed && lostAt === undefined, command).toBe(isFilled);
		return counts;
	});
	expect([seen[0], seen[3], seen[4]]).toEqual([
		[1, 1, 1, 1],
		[2, 2, 0, 3],
		[1, 1, 0, 3]
	]);
});

it("a node isn't empty while a container that the managers have given up on is still running", () => {
	const { run, state } = playing(parse(goal('draw: { empty: wrk1 }')), `${WEB} --replicas 3 nginx`);
	run('fault partition wrk1', 40_000);
	expect(state().checks[0]).toMatchObject({ passed: false, counts: [1] });
});

it.each([
	[ask('point: task'), "13: `task` isn't something to point at"],
	[ask('point: node'), '13: `point: node` needs its service'],
	[ask('point: node', 'of: web', 'choices:', '  - wrk1', '  - wrk3'), '17: this lesson has no machine `wrk3`'],
	[ask('point: replica', 'of: web'), 'at least two answers, such as `[web.1, web.2]`'],
	[ask('point: replica', 'of: web', 'choices: [web.1, db.1]'), "15: `db.1` isn't a replica of `web`"],
	[ask('point: side', 'choices: [mgr1 wrk1, wrk1]'), '14: `wrk1` is in two choices'],
	[ask('choices: ["[x] A", B]'), '12: `because` is only for a prediction with `point`'],
	[goal('draw: { task: web }'), '12: unknown key `task`'],
	[goal('draw:', '  tasks:', '    web: { wrk1: many }'), '14: this must be a number up to 999'],
	[goal('draw: { tasks: { web: 2 } }'), '12: `web` needs machines with their numbers of tasks'],
	[goal('draw: { tasks: { "a\'b": { wrk1: 1 } } }'), "12: `a'b` can't be the name of a service"],
	[goal('draw: { empty: [wrk9] }'), '12: this lesson has no machine `wrk9`'],
	[goal('draw: { managers: 3 }', 'that: swarm.quorum'), '13: a goal with `draw` is reached while its picture is filled']
])('a mistake gets its file and line: %#', (body, message) => {
	expect(() => parse(body)).toThrow(/^\d/.test(message) ? `l/en.md:${message}` : message);
});

it('only keeps connections in lessons that ask for it', () => {
	const withSetting = (line: string, browser?: string): Lesson =>
		parseLesson(source('').replace('title', `${line}\ntitle`), 'l', 'en', 'l/en.md', { chapter: '', browser });
	const lessons = [
		withSetting(''),
		withSetting('browser: keep-alive'),
		withSetting('', 'keep-alive'),
		withSetting('browser: close', 'keep-alive')
	];
	expect(lessons.map(({ keepsConnections }) => keepsConnections)).toEqual([undefined, true, true, undefined]);
	expect(() => withSetting('browser: true')).toThrow('l/en.md:3: `browser` must be keep-alive or close.');
});
