// Tests that a goal isn't ticked out of order or for another object, and that an invariant only minds its own requests.
import { describe, expect, it } from 'vitest';
import { TerminalPlay } from '../../../src/cli/lessons/curious/terminal-play.ts';
import { editionOf, restoreLesson } from '../../../src/core/grading/edition.ts';
import { checksOf, type Action, type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { isInvariantInTrouble } from '../../../src/core/view/ingress/invariant-requests.ts';
import { COURSE, courseLesson } from '../course.ts';

function playAt(place: string): TerminalPlay {
	const [id, step] = place.split('/');
	const lesson = courseLesson(COURSE.files.find((one) => one.id === id && one.language === 'en')!);
	return TerminalPlay.at(
		lesson,
		lesson.steps.findIndex((one) => one.id === step)
	);
}

/** Reads `wrk1$ docker ps`, or a number of seconds to wait. */
function actionOf(line: string | number): Action {
	if (typeof line === 'number') return { type: 'wait', ms: line * 1000 };
	const [, node, text] = /^(\w+)\$ (.*)/.exec(line)!;
	return { type: 'command', node: node!, text: text! };
}

const ticksOf = ({ goals }: TerminalPlay): boolean[] => goals.map(({ passed }) => passed);

describe('in the course', () => {
	it.for<[place: string, goal: number, detour: (string | number)[]]>([
		[
			'ship-compose/exec',
			2,
			['mgr1$ docker compose up -d db', 'mgr1$ docker exec $(docker ps -qf name=db) redis-cli flushall']
		],
		[
			'swarm-replicas/twice',
			3,
			[
				'mgr1$ docker service create --name billing --constraint node.role==worker nginx',
				'mgr1$ fault power off wrk1',
				40,
				'mgr1$ fault power on wrk1',
				60
			]
		],
		[
			'deep-dive-services/look',
			1,
			[
				'mgr1$ docker service create --name web-fee -p 8080:80 nginx',
				'mgr1$ docker service create --name web-fe --replicas 5 nginx'
			]
		],
		[
			'deep-dive-services/global',
			2,
			['mgr1$ docker service create -d --name other --mode global nginx', 'mgr1$ docker service scale other=2']
		]
	])('%s leaves goal %i open after a detour', ([place, goal, detour]) => {
		const play = playAt(place);
		play.type([...detour, 5].map(actionOf));
		expect(ticksOf(play)[goal - 1]).toBe(false);
	});

	it("the stack's database can also be flushed from another task on its network", () => {
		const play = playAt('ship-compose/exec');
		const client =
			'mgr1$ docker service create --name cli --constraint node.role==manager --network shop_default redis';
		play.type([client, 'mgr1$ docker exec $(docker ps -qf name=cli) redis-cli -h db flushall', 1].map(actionOf));
		expect(ticksOf(play)[1]).toBe(true);
	});

	it("the shop's invariant doesn't mind a request for the dashboard", () => {
		const play = playAt('live-running/dashboard');
		play.type([actionOf('laptop$ curl -fsS https://admin.example.com/apis/services')]);
		expect(play.world.view.journeys.recent.at(-1)!.hops.at(-1)!.failure).toBe('certificate');
		expect(isInvariantInTrouble(play.runner.step.always![0]!, play.world.view)).toBe(false);
	});

	it("the registry's invariant doesn't mind the pulls of a service that keeps failing", () => {
		const play = playAt('ship-finale/write');
		const { view, sim } = play.world;
		const seen = new Set<boolean>();
		sim.trace.listen(({ type }) => {
			if (type.startsWith('ingress.')) seen.add(isInvariantInTrouble(play.runner.step.always![0]!, view));
		});
		const create = 'mgr1$ docker service create -d 127.0.0.1:5000/tasting';
		play.type([`${create}:v1`, `${create}:v9`, 20].map(actionOf));
		expect([...seen]).toEqual([false]);
	});
});

describe('`follows`', () => {
	const check = (that: string, more = ''): string => `\`\`\`check\ngoal: G\nthat: ${that}\n${more}\`\`\`\n`;
	const parse = (...checks: string[]): Lesson =>
		parseLesson(
			`---\nformat: 1\ntitle: T\nsummary: S\ncluster: { managers: 1 }\n---\n## S {#s}\n${checks.join('')}\`\`\`solution\nmgr1$ ls\n\`\`\`\n`,
			'own',
			'en',
			'own.md',
			{ chapter: '' }
		);
	const FOLLOWS = 'follows: true\n';
	const REMOVED = check(`"!has(services.db) && ran('docker service rm db')"`, FOLLOWS);
	const [CREATE, REMOVE] = ['mgr1$ docker service create --name db', 'mgr1$ docker service rm db'];

	it.for(['', 'holds: true\n'])('keeps a goal open until the one above has been reached: %j', (more) => {
		const play = TerminalPlay.at(parse(check('services.db.running == 2', more), REMOVED), 0);
		const after = (...lines: string[]): boolean => {
			play.type([...lines, 1].map(actionOf));
			return ticksOf(play)[1]!;
		};
		expect(after(`${CREATE} nginx`, REMOVE)).toBe(false);
		expect(after(`${CREATE} --replicas 2 nginx`)).toBe(false);
		expect(after(REMOVE)).toBe(true);
	});

	it('is part of the edition, so work on an earlier one is graded without it', () => {
		const first = check('has(services.db)');
		const [earlier, today] = [parse(first, REMOVED.replace(FOLLOWS, '')), parse(first, REMOVED)];
		const followsIn = (edition: Lesson, current: Lesson): unknown =>
			checksOf(restoreLesson(editionOf(edition), current).steps[0]!)[1]!.follows;
		expect([followsIn(earlier, today), followsIn(today, earlier)]).toEqual([undefined, true]);
	});

	it.for<[string[], string]>([
		[[REMOVED], 'the first one in its step'],
		[[check('swarm.quorum'), check('swarm.quorum', 'follows: 1\n')], 'must be true or false'],
		[[check('swarm.quorum'), check('test.code == 0', 'test: mgr1$ ls\n'), REMOVED], 'can have a `test`']
	])('reports mistakes: %#', ([checks, message]) => expect(() => parse(...checks)).toThrow(message));
});
