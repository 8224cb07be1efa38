// Tests the incident format, and how the authoring tools handle it.
import { describe, expect, test } from 'vitest';
import { lastUndoableAction } from '../../../src/core/lesson/guide/undoable-action.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { lintLanguages, testLesson } from '../../../src/cli/lessons/test.ts';
import { MILESTONES } from '../../../src/core/lesson/incident/incident.ts';
import { variantOf } from '../../../src/core/lesson/incident/variant.ts';
import { checksOf, formatAction, solutionOf, type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { replicasView } from '../../../src/core/view/replicas/replicas.ts';
import { incidentView } from '../../../src/core/view/perspectives/incident-view.ts';

const fence = (name: string, ...lines: string[]): string => ['```' + name, ...lines, '```\n'].join('\n');
const SOURCE = [
	'---\nformat: 1\ntitle: Down\nsummary: It is down.\nsource: https://example.org\ndifficulty: 1',
	'cluster: { managers: 1, workers: 2 }\nvariants:\n  - [acme, kiosk]\n  - [wrk1, wrk2]\n---',
	'## Down {#incident}\nThe service `acme` is down, and `acmes` is another word.\n',
	fence('history', 'mgr1$ docker service create -q --name acme -p 80:80 nginx:alpine'),
	fence('history after', '# wait 10s'),
	fence('visitors', '80 --every 2s'),
	fence('symptom', 'that: visitors.failing'),
	fence(
		'check',
		'goal: It is served',
		'test: |',
		'  leader$ curl -s localhost',
		"that: test.code == 0 && test.output.contains('nginx')",
		'within: 1s',
		'else: [say: Nobody answers.]'
	),
	fence(
		'check',
		'goal: It survives a power cut',
		'test: |',
		'  # fault power off {{node acme}}',
		'  # wait 30s',
		'that: test.served > 0 && services.acme.running == 1',
		'within: 5s',
		'else: [say: It never came back.]'
	),
	fence('hint', 'Look at the tasks.'),
	'## Drained {#drained}\nIts only node was drained.\n',
	fence('cause', 'spoilers: [drain]'),
	fence('history', 'mgr1$ docker service update -q --constraint-add node.hostname==wrk1 acme'),
	fence('history', 'mgr1$ docker node update --availability drain wrk1'),
	fence('hint', 'Remove the constraint.'),
	fence(
		'solution',
		'mgr1$ docker service update -d --constraint-rm node.hostname==wrk1 --constraint-add node.role==worker acme',
		'mgr1$ docker node update --availability active wrk1'
	),
	fence(
		'solution alt',
		'mgr1$ docker node update --availability active wrk1',
		'mgr1$ docker service rm acme',
		'mgr1$ docker service create -d --name acme -p 80:80 --constraint node.role==worker nginx:alpine'
	),
	fence('wrong', 'mgr1$ docker node update --availability active wrk1', '# => never came back')
].join('\n');

const read = (source = SOURCE): Lesson => parseLesson(source, 'down', 'en', 'en.md', { chapter: '' });
const problemsOf = (source: string): string => testLesson(read(source), { seeds: 1 }).problems.join('\n');

test('a seed always gives the same variant, and swaps whole words everywhere', () => {
	const lesson = read();
	const told = new Set<string>();
	for (let seed = 1; seed <= 16; seed++) {
		const variant = variantOf(lesson, seed);
		expect(variantOf(variantOf(lesson, seed + 1), seed)).toEqual(variant);
		const [, node, name] = /hostname==(\w+) .* (\w+)$/.exec(formatAction(solutionOf(variant.steps[0]!)[0]!))!;
		expect(JSON.stringify(variant.steps[0]!.blocks[0])).toContain(`<code>${name}</code> is down, and <code>acmes`);
		expect(checksOf(variant.steps[0]!)[1]!.that).toContain(`services.${name}.`);
		expect(formatAction(variant.incident!.causes[0]!.history[1]!)).toContain(`drain ${node}`);
		expect(variant.cluster.machines).toEqual(lesson.cluster.machines);
		told.add(`${node} ${name}`);
	}
	expect(told.size).toBe(4);
});

describe('lesson test', () => {
	test('passes a valid incident', () => {
		expect(problemsOf(SOURCE)).toBe('');
	});

	test("counts only the visitors who have failed since a goal's test began", () => {
		expect(problemsOf(SOURCE.replace('test.code == 0', 'visitors.failed > 0 && test.failed == 0'))).toBe('');
	});

	test.each([
		['that: visitors.failing', 'that: swarm.nodes == 9', "the `symptom` isn't there"],
		['--availability drain', '--availability dry', 'fails in the history'],
		['# => never came back', '# => something else', 'should show "something else"'],
		['test.served > 0 && services.acme.running == 1', 'swarm.active', 'the tests are too weak']
	])('notices %s → %s', (from, to, problem) => {
		expect(problemsOf(SOURCE.replace(from, to))).toContain(problem);
	});
});

test('lint finds a report that gives the cause away', () => {
	const [report] = lintLanguages([read(SOURCE.replace('is down, and', 'was Drained, and'))]);
	expect(report!.problems).toEqual([expect.stringContaining('give it away with `drain`')]);
});

test.each([
	['difficulty: 1', 'difficulty: 4', 'en.md:6: `difficulty` must be 1, 2 or 3.'],
	['[acme, kiosk]', '[acme, "<b>"]', "en.md:8: `<b>` can't be in `variants`"],
	['[acme, kiosk]', '[acme, wrk1]', 'is in `variants` twice'],
	['test.served', 'test.serve', '`test` has no field `serve`'],
	['leader$ curl', 'boss$ curl', "there's no machine `boss`"],
	[fence('symptom', 'that: visitors.failing'), '', 'needs a `symptom`'],
	['## Drained', fence('diagnosis', '- [dry] A', '- B') + '## Drained', 'one choice for each cause: [drained]'],
	['## Drained', fence('diagnosis', 'A', '- B') + '## Drained', 'write each choice on one line'],
	[fence('cause', 'spoilers: [drain]'), '', 'needs a `cause` fence'],
	[fence('hint', 'Remove the constraint.'), fence('fault', 'stop wrk1'), "can't have a fault block"]
])('reports an error if %j is replaced with %j', (from, to, message) => {
	expect(() => read(SOURCE.replace(from, to))).toThrow(message);
});

test("an ordinary lesson can't use incident-only features", () => {
	const head = '---\ntitle: A\nformat: 1\nsummary: B\nsource: C\n---\n## A {#a}\n' + fence('console', 'mgr1$ ls');
	expect(() => read(head + fence('history', 'mgr1$ ls'))).toThrow('only incidents can have this');
	expect(() => read(head + fence('check', 'goal: A', 'that: test.code == 0'))).toThrow('reads `test`, but has none');
});

describe('a learner who has taken over an incident', () => {
	const play = new LessonPlay(variantOf(read(), 1));
	play.begin();
	play.until(() => false, 5000);

	test("can't undo the history", () => {
		expect(lastUndoableAction(play.world.recording(), play.world.view.commands)).toBeUndefined();
	});

	test('sees neither errors nor why visitors fail', () => {
		const drawn = (view = play.world.view): string => JSON.stringify(replicasView(view, () => 'worker'));
		expect(drawn()).toMatch(/no suitable node.*"no task"|"no task".*no suitable node/);
		expect(drawn(incidentView(play.world.view))).not.toMatch(/no suitable node|"no task"/);
	});

	test('is only done once a test has passed, which a replay confirms', () => {
		play.attempt(play.lesson.steps[0]!.solutions[0]!);
		expect(play.copy().testFix().isFixed).toBe(true);
		expect(play.untilDone()).toBe(false);
		play.world.enterStep(MILESTONES.fixed);
		play.until(() => false, 1);
		const { steps, moments } = play.copy().runner.state;
		expect(steps[0]!.done).toBe(true);
		expect(moments!.cause).toBeLessThan(steps[0]!.enteredAt);
	});
});
