// Tests what the parser finds in goals and cards, and what follows from that.
import { describe, expect, test } from 'vitest';
import { withoutSpoilers } from '../../../src/app/editor/held-back.ts';
import { fleetingGoals } from '../../../src/cli/lessons/fleeting-goals.ts';
import { lintLanguages } from '../../../src/cli/lessons/test.ts';
import type { StackFinding } from '../../../src/core/docker/compose/check.ts';
import { impossiblePart } from '../../../src/core/lesson/expressions/impossible.ts';
import { parseExpression } from '../../../src/core/lesson/expressions/parse-expression.ts';
import { readsOf } from '../../../src/core/lesson/expressions/reads.ts';
import { variantOf } from '../../../src/core/lesson/incident/variant.ts';
import type { LessonError } from '../../../src/core/lesson/lesson-error.ts';
import { checksOf, type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { isOfferedIn, isPuzzle, secrecyOf } from '../../../src/core/lesson/puzzle.ts';
import { parseCommand } from '../../../src/core/lesson/script/parse-command.ts';
import { needsManager } from '../../../src/core/view/needs-manager.ts';

const fence = (name: string, ...lines: string[]): string => ['```' + name, ...lines, '```\n'].join('\n');
const goal = (that: string): string => fence('check', 'goal: G', `that: "${that}"`);
const card = (text: string): string => fence('console', `mgr1$ ${text}`);
const solution = (...lines: string[]): string => fence('solution', ...lines);

function read(body: string, front = '', found?: LessonError[]): Lesson {
	const head = `---\nformat: 1\ntitle: T\nsummary: S\ncluster: { managers: 1, workers: 1 }\n${front}---\n`;
	const text = head + (body.startsWith('##') ? body : `## One {#one}\n${body}`);
	return parseLesson(text, 'a', 'en', 'en.md', { chapter: '' }, undefined, found);
}

describe("a step's subject", () => {
	test.each([
		[goal("serves('web',8080)") + card('true'), ['web'], [8080]],
		[goal("['web', 'api'].all(s, converged(s))") + card('true'), ['web', 'api'], []],
		[card('docker service update web --replicas 3'), ['web'], []],
		[card('docker service create -dp8080:80 --name=web nginx'), ['web'], [8080]],
		[card('docker service update --repliacas 6 web'), ['web'], []]
	])('%s', (body, services, ports) => {
		expect(read(body).steps[0]!.subject).toEqual({ services, ports, machines: [] });
	});
});

test('an expression has its fields, calls and names', () => {
	const that = "running('web').all(t, t.node == 'wrk1') && 'a.yaml' in files && ran(['ls', 'pwd'], before.time)";
	expect(readsOf(parseExpression(that))).toMatchObject({
		fields: expect.arrayContaining([
			['tasks', '[]', 'node'],
			['before', 'time']
		]),
		calls: [
			['running', 'web'],
			['ran', 'ls', '*'],
			['ran', 'pwd', '*']
		],
		services: ['web'],
		machines: ['wrk1'],
		files: ['a.yaml']
	});
});

test("a variant's goals name the variant's words", () => {
	const front = 'kind: project\nvariants:\n  - [web, shop]\n  - [8080, 9090]\n';
	const lesson = read(goal("serves('web', 8080)") + card('true'), front);
	const goals = [2, 3, 4, 5, 6, 7].map((seed) => checksOf(variantOf(lesson, seed).steps[0]!)[0]!);
	expect(goals.map(({ that }) => that)).toContain("serves('shop', 9090)");
	for (const { that, reads } of goals) expect(reads).toEqual(parseExpression(that).reads);
});

test.each([
	['docker stack up shop -dca.yaml', 'docker stack deploy', ['shop'], { '--compose-file': ['a.yaml'] }, true],
	['docker container run -u 1 alpine ls -l', 'docker run', ['alpine', 'ls', '-l'], { '--user': ['1'] }, false],
	['docker exec -it {{container web.1}} sh', 'docker exec', ['$container', 'sh'], { '--tty': ['true'] }, false],
	['docker stack config -c a.yaml', 'docker stack config', [], {}, false]
])('%s is parsed as Docker would', (line, name, operands, options, isForManagers) => {
	expect(parseCommand(line)).toMatchObject([{ name, operands, options }]);
	expect(needsManager(name)).toBe(isForManagers);
});

describe('the lint', () => {
	test.each([
		["tasksOf('web').exists(t, t.helth == 'healthy')", '`tasks` has no field `helth`. Did you mean `health`?'],
		["tasksOf('web').exists(t, t.state == 'runing')", "`tasks.state` is never `'runing'`. Did you mean `'running'`?"],
		["running('web')[0].nod == 'a'", 'no field `nod`'],
		["runs('tar').filter(p, p.code == 0).all(q, q.arg == [])", '`programs` has no field `arg`'],
		["before.services['web'].reserved.mem > 0", '`services.reserved` has no field `mem`'],
		['before.task == []', '`before` has no field `task`'],
		['tasks.exists(t, requests.exists(t, t.slot == 1))', '`requests` has no field `slot`'],
		["nodes.all(n, nodes[n].availability in ['active', 'drained'])", "Allowed: 'active', 'pause', 'drain'."],
		["'faild' in tasks.map(t, t.state)", "never `'faild'`"],
		["cel.bind(s, services.web, 'done' != s.update)", "`services.update` is never `'done'`"],
		["visitors.at['80'].faild > 0", 'no field `faild`']
	])('refuses %s', (that, message) => {
		expect(() => read(goal(that) + card('true'))).toThrow('en.md:10: ');
		expect(impossiblePart(that)).toContain(message);
	});

	test.each([
		"files['a.yaml'].data.services.web.state == 'x'",
		"services.web.labels.mode == 'x' && services.web.update == ''",
		"(tasks + requests).exists(x, x.ok || x.state == 'running')",
		"[['state', 'ready'], ['role', 'worker']].all(p, nodes.wrk1[p[0]] == p[1])",
		"nodes.filter(n, member(n))[0] == 'mgr1'",
		"['a'].all(test, test.size() > 0)"
	])('accepts %s', (that) => {
		expect(() => read(goal(that) + card('true'))).not.toThrow();
	});

	test('only accepts `visitors.sent` in a figure', () => {
		expect(impossiblePart('visitors.sent > 0')).toContain('no field `sent`');
		expect(impossiblePart('visitors.sent > 0', true)).toBeUndefined();
	});

	test('accepts a `wrong` fence without a message', () => {
		expect(read(fence('wrong', 'mgr1$ true')).steps[0]!.wrongs[0]!.says).toBe('');
	});

	test("doesn't ask a setup step for a prediction", () => {
		const problems = (kind: string): string =>
			lintLanguages([read(`## One {#one ${kind}}\n${fence('fault', 'stop wrk1')}`)])[0]!.problems.join();
		expect(problems('')).toContain('no `predict`');
		expect(problems('.setup')).toBe('');
	});

	test("reports all of an incident's missing parts at once", () => {
		const found: LessonError[] = [];
		read('## Report {#report}\nHelp!\n\n## Cause {#cause}\n', 'difficulty: 1\n', found);
		const parts = ['a `check`', 'a `symptom`', 'a `history`', 'a `solution`', 'some text', 'a `cause`'];
		expect(found.map(({ problem }) => problem)).toEqual(parts.map((part) => expect.stringContaining(`needs ${part}`)));
	});
});

test('a goal that is only true for an instant gets a warning, unless the solution itself ends that state', () => {
	const create = card('docker service create -d --name web nginx');
	const warnings = (body: string): string[] => fleetingGoals(read(body));
	expect(warnings(goal("tasks.exists(t, t.state == 'assigned')") + create)).toEqual([
		expect.stringContaining('a/en.md:8: this goal is only true for an instant')
	]);
	expect(warnings(goal('has(services.web)') + create + card('docker service rm web'))).toEqual([]);
	const [list, remove] = [card('docker service ls'), card('sleep 0.1; docker service rm web')];
	expect(warnings(goal("ran('docker service ls') && has(services.web)") + create + list + remove)).toEqual([]);
});

describe('a puzzle', () => {
	const SCALE = 'docker service scale web=2';
	const EDIT = ['# create compose.yaml', '+a: b'];
	const NEW_FILE = solution(...EDIT, 'mgr1$ docker stack deploy -c compose.yaml shop');
	test.each([
		['all cards', card(SCALE), false, 'shown', true],
		['a look without a card', card(SCALE) + solution(`mgr1$ ${SCALE}`, 'mgr1$ curl mgr1'), false, 'shown', true],
		['a turn', fence('turn', 'Scale it.') + card(SCALE), false, 'puzzle', false],
		['a command without a card', solution(`mgr1$ ${SCALE}`), true, 'puzzle', true],
		['a fault without a card', solution('# fault stop wrk1'), true, 'puzzle', true],
		['an edit without a card', NEW_FILE, true, 'puzzle', true],
		['a deploy without a card', solution('mgr1$ docker stack deploy --prune -c a.yaml shop'), true, 'puzzle', true]
	])('%s', (_, body, ...expected) => {
		const lesson = read(body);
		const step = lesson.steps[0]!;
		expect([isPuzzle(step), secrecyOf(lesson, step), isOfferedIn('scale', lesson, step)]).toEqual(expected);
	});
});

test("the editor doesn't answer a prediction that's still to come", () => {
	const { steps } = read(fence('predict', 'ask: "What is `${SPECIAL}`?"', 'choices: [a, "[x] b"]') + card('true'));
	const findings = ['SPECIAL', 'TAG'].map((variable): StackFinding => ({
		kind: 'unset',
		variable,
		line: 1,
		service: 'web'
	}));
	expect(withoutSpoilers(findings, steps, {})).toEqual(findings.slice(1));
	expect(withoutSpoilers(findings, steps, { 'one/predict': 0 })).toEqual(findings);
});
