import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { FUNCTION_NAMES } from '../../../src/core/lesson/expressions/functions.ts';
import { holds } from '../../../src/core/lesson/expressions/evaluate.ts';
import { checksOf, type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';

function lessonWith(that: string, define: string[] = []): Lesson {
	const front = [
		'format: 1',
		'title: T',
		'summary: S',
		'source: s',
		'cluster: { managers: 1, workers: 1, formed: true }'
	];
	if (define.length > 0) front.push('define:', ...define.map((line) => `  ${line}`));
	const check = ['```check', 'goal: G', `that: ${JSON.stringify(that)}`, '```'];
	const text = [
		'---',
		...front,
		'---',
		'## A {#a}',
		'Text.',
		'## B {#b}',
		...check,
		'```solution',
		'mgr1$ ls',
		'```',
		''
	].join('\n');
	return parseLesson(text, 'a', 'en', 'en.md', { chapter: '' });
}

/** Starts the lesson at its second step. The first step has created three replicas of `web`. */
function started(that = 'false') {
	const play = new LessonPlay(lessonWith(that));
	const run = (text: string, node = 'mgr1') => play.attempt({ actions: [{ type: 'command', node, text }] });
	const expectTrue = (...statements: string[]) => {
		const { now, before } = play.runner.snapshots();
		expect(statements.filter((one) => !holds(one, now, before))).toEqual([]);
	};
	play.enter(0);
	run(
		'docker network create -d overlay back; docker service create --name web --network back --replicas 3 -p 80:80 nginx:alpine'
	);
	play.enter(1);
	return { play, run, expectTrue, goal: () => play.runner.state.steps[1]!.checks[0]! };
}

describe('functions', () => {
	it('distinguish an update from a rollback and from a new service', () => {
		const { run, expectTrue } = started();
		expectTrue(
			"converged('web', 3)",
			"!converged('web', 2)",
			"!converged('toString')",
			"!updated('web')",
			'answers(80) && !answers(81)'
		);
		run('docker service scale web=4');
		expectTrue("mostDown('web') == 0", "!replaced('web')", "running('web', 'nginx').size() == 4");
		run('docker service update --force --update-parallelism 3 web');
		expectTrue("updated('web')", "mostDown('web') == 3", "tasksOf('web').size() == 8");
		run('docker service update --force --update-parallelism 1 web');
		expectTrue("mostDown('web') == 1");
		run(
			'docker service update --update-parallelism 0 --update-failure-action rollback --entrypoint false web; sleep 30'
		);
		expectTrue("rolledBack('web')", "converged('web')", "!updated('web')");
		run('docker service create --name db --network back redis');
		expectTrue("connected('web', 'db')");
		run('docker service rm web; docker service create --name web nginx:alpine');
		expectTrue("replaced('web')", "!updated('web')", "!sameService('web')", "!connected('web', 'db')");
	});

	it("don't count a machine in a separate swarm as a member", () => {
		const { run, expectTrue } = started();
		expectTrue("member('wrk1')", 'allReady()');
		run('docker swarm leave; docker swarm init', 'wrk1');
		expectTrue("!member('wrk1')", '!allReady()', "member('mgr1')");
	});

	it('find programs by pattern', () => {
		const { run, expectTrue } = started();
		run(
			'docker service ps --no-trunc web; docker exec {{container web}} nslookup web; echo false > a.sh; sh a.sh; sleep 1'
		);
		expectTrue(
			"ran('docker service ls|ps web --no*')",
			"!ran('docker service ps !*trunc') && !ran('docker service') && !ran('docker service ps db')",
			"ran('mgr1$ docker service ps') && !ran('wrk1$ docker service ps') && ran('web$ nslookup')",
			"ran(['ping', 'nslookup']) && !ran('nslookup', time)",
			"lastFailed('a.sh') && runs('a.sh').size() == 1 && successes('a.sh') == []"
		);
		run('echo true > a.sh; sh ./a.sh');
		expectTrue("!lastFailed('a.sh')");
	});

	it("tell a command's options from the words after its image", () => {
		const { run, expectTrue } = started();
		run('docker service create -d --name late nginx:alpine -p 81:80');
		expectTrue(
			"operands(runs('docker service create')[0]) == ['nginx:alpine', '-p', '81:80']",
			"services.late.args == ['-p', '81:80'] && services.web.args == []"
		);
	});

	it('predict when a goal will be reached if it only needs time to pass', () => {
		const { play, run, goal } = started("runningFor('web', 40) && ran('ls')");
		expect(goal().waitsUntil).toBeUndefined();
		run('ls');
		const { waitsUntil } = goal();
		expect(waitsUntil).toBeGreaterThan(play.world.sim.now);
		expect(play.untilDone()).toBe(true);
		expect(goal().at).toBe(waitsUntil);
	});

	it('count the seconds for which visitors are served', () => {
		const { play, run, goal, expectTrue } = started('servedFor(10, 81)');
		run('visitors 81');
		run('sleep 15');
		expect(goal()).toEqual({ passed: false, say: '', rule: 'look', found: { kind: 'visitorsFailing' } });
		run('docker service create -d --name other -p 81:80 nginx:alpine');
		expect(play.until(() => goal().waitsUntil !== undefined, 30_000)).toBe(true);
		const { waitsUntil } = goal();
		play.untilDone();
		expect(Math.abs(goal().at! - waitsUntil!)).toBeLessThan(1500);
		expectTrue('servedFor(10) && !servedFor(20) && !servedFor(10, 80)');
	});

	it('are all in the manual', () => {
		const listed = readFileSync('docs/lessons/functions.md', 'utf8').match(/(?<=^\| `)\w+/gm)!;
		expect(listed.sort()).toEqual([...FUNCTION_NAMES].sort());
	});
});

describe('`define`', () => {
	it('expands defined names, except in strings and field names', () => {
		const lesson = lessonWith("!isOn('web', 1 + 1) && services.web.id == text('a.txt')", [
			"web: services['web']",
			'isOn(node, count): web.on[node] == count',
			'text(name): files[name].text'
		]);
		expect(checksOf(lesson.steps[1]!)[0]!.that).toBe(
			"!(services['web'].on['web'] == (1 + 1)) && services.web.id == files['a.txt'].text"
		);
		expect(lesson.goalFiles?.map(([name]) => name)).toEqual(['a.txt']);
	});

	const doubling = Array.from({ length: 40 }, (_, i) => `a${i + 1}: a${i} + a${i}`);
	it.each([
		['a', ['a: a'], /en.md:8: there's a mistake in `a`: Unknown variable: a/],
		['true', ['tasks: time'], /en.md:8: `tasks` is a field/],
		['true', ['a-b: time'], /en.md:8: `a-b` must be a name/],
		['web.runing == 1', ['web: services.web'], /en.md:15: `services` has no field `runing`/],
		['a(1, 2)', ['a(n): n > 1'], /en.md:15: .*write `a\(n\)`/],
		['a(1', ['a(n): n > 1'], /en.md:15: .*write `a\(n\)`/],
		['true', ['a0: time', ...doubling], /too long when its names are written out/]
	])('names the line of a mistake: %s', (that, define, message) => {
		expect(() => lessonWith(that, define)).toThrow(message);
	});
});
