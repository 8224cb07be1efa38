// Tests that an invariant's site is tried whatever has broken it, and that earlier hand-ins keep their points.
import { describe, expect, it } from 'vitest';
import { assignmentOf, type ClassPlan } from '../../../src/classroom/class-plan.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { newReport } from '../../../src/cli/lessons/report.ts';
import { playSeed } from '../../../src/cli/lessons/test.ts';
import { World } from '../../../src/common/eager-world.ts';
import { assignedSeed } from '../../../src/core/grading/assignment.ts';
import type { Attempt } from '../../../src/core/grading/attempt.ts';
import { replayAttempts } from '../../../src/core/grading/replay.ts';
import { solutionOf, type Action, type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { playNow } from '../../../src/core/lesson/run/player.ts';
import { isMark } from '../../../src/core/lesson/run/test-marks.ts';
import { Typist } from '../../support/typist.ts';

const fence = (name: string, ...lines: string[]): string => ['```' + name, ...lines, '```'].join('\n');
const run = (text: string): Action => ({ type: 'command', node: 'mgr1', text });

/** Returns a lesson in which `shop` passes its requests on to `prices`, which the invariant doesn't name. */
function shopLesson(site = '8080'): Lesson {
	const text = [
		'---\nformat: 1\ntitle: T\nsummary: S\nera: "29"\ncluster: { managers: 1 }\n---',
		'## Start {#start}',
		fence(
			'console',
			'mgr1$ docker network create -d overlay back',
			'mgr1$ docker service create --name prices --network back nginx',
			"mgr1$ echo 'server { listen 80; location / { proxy_pass http://prices; } }' | docker config create shop -",
			'mgr1$ docker service create --name shop --network back -p 8080:80 --config src=shop,target=/etc/nginx/conf.d/default.conf nginx',
			'mgr1$ curl -f 127.0.0.1:8080'
		),
		fence('check', 'goal: Start', "that: ran('curl')"),
		'## Look {#look}',
		fence('always', 'name: shop', 'say: Up', 'broken: Down.', "that: serves('shop', 8080)", `site: ${site}`),
		fence('console', 'mgr1$ docker node ls'),
		fence('check', 'goal: Look', "that: ran('docker node ls')")
	];
	return parseLesson(text.join('\n\n'), 'shop', 'en', 'shop/en.md', { chapter: '' });
}
const LESSON = shopLesson();
const LOOK = solutionOf(LESSON.steps[1]!);
const HARMLESS = 'docker service scale prices=2';
const BREAKING = 'docker service rm prices';

function finishesAfter(...lines: string[]): boolean {
	const play = new LessonPlay(LESSON);
	play.enter(0);
	play.attempt(LESSON.steps[0]!.solutions[0]!);
	play.enter(1);
	play.attempt({ actions: [...lines.map(run), ...LOOK] });
	return play.untilDone() && play.runner.state.steps[1]!.done;
}

it.each([
	BREAKING,
	`${BREAKING}; docker node ls`,
	`visitors 8080; sleep 5; ${BREAKING}; docker node ls`,
	`${BREAKING}; curl -m 3 127.0.0.1:8080`,
	'docker service scale -d prices=0',
	'docker service update --network-rm back prices',
	'docker service update --image redis prices',
	'docker service update -d --constraint-add node.role==worker prices; sleep 10',
	'docker pause $(docker ps -qf name=prices)'
])('`%s` keeps the step open', (line) => expect(finishesAfter(line)).toBe(false));

it('a harmless change to another service lets the step end', () => expect(finishesAfter(HARMLESS)).toBe(true));

it('`lesson test` names the request that failed, rather than a condition that is true', () => {
	const lesson = shopLesson('80');
	const report = newReport(lesson);
	playSeed(lesson, 1, report);
	expect(report.problems.join()).toMatch(/`site: 80`[^]*The request to `80` failed[^]*Published ports: 8080 \(shop\)/);
	expect(report.problems.join()).not.toContain('serves(');
});

describe('a hand-in that changed a service which the invariant does not name', () => {
	const plan: ClassPlan = { name: 'Shop', lessons: ['shop'], size: 100, due: 60_000 };
	const pointsOf = (attempt: Attempt): string[] =>
		playNow(
			replayAttempts(LESSON, assignedSeed(assignmentOf(plan)!, 'Ana', 'shop'), [attempt], {
				createWorld: (beginning) => new World(beginning)
			})
		).done;
	const working = (line: string): Typist =>
		new Typist(LESSON, plan, 'Ana')
			.solve(0, 1)
			.note('look')
			.type([run(line), ...LOOK]);
	/** Returns the work as a page that didn't try the site has saved it. */
	const untried = (line: string): Attempt => ({ ...working(line).kept, done: ['start', 'look'] });

	it.each([HARMLESS, BREAKING])('keeps the points that 1.21.0 gave it: %s', (line) => {
		expect(pointsOf({ ...untried(line), simulation: '1.21.0' })).toEqual(['start', 'look']);
	});

	it('needs an answer from the site now', () => {
		expect(pointsOf(untried(BREAKING))).toEqual(['start']);
		const ana = working(HARMLESS);
		ana.untilDone();
		expect(ana.world.inputs.some((input) => isMark(input, 'passed'))).toBe(true);
		expect(pointsOf(ana.kept)).toEqual(['start', 'look']);
		expect(pointsOf({ ...ana.kept, simulation: 'a later one' })).toEqual(['start', 'look']);
	});
});
