// Tests that a step isn't complete without the lesson's app, and that the page names the input that broke it.
import { describe, expect, it } from 'vitest';
import { CuriousLearner } from '../../../src/cli/lessons/curious/curious-learner.ts';
import { TerminalPlay } from '../../../src/cli/lessons/curious/terminal-play.ts';
import { editionOf, restoreLesson } from '../../../src/core/grading/edition.ts';
import { solutionOf, type Action, type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { savedEditions } from '../../../src/site/editions.ts';
import { COURSE, courseLesson } from '../course.ts';

const lessonOf = (id: string): Lesson =>
	courseLesson(COURSE.files.find((one) => one.id === id && one.language === 'en')!);
const run = (text: string): Action => ({ type: 'command', node: 'mgr1', text });
const pause: Action = { type: 'wait', ms: 20_000 };

function playAt(lesson: Lesson, id: string): TerminalPlay {
	return TerminalPlay.at(
		lesson,
		lesson.steps.findIndex((step) => step.id === id)
	);
}
const stateOf = ({ runner: { state } }: TerminalPlay) => state.steps[state.current]!;

const SET_PASSWORD = `docker run --rm --network shop_back mariadb:11.4 mariadb -hdb -ublog -psencha -e "SET PASSWORD = PASSWORD('x')"`;

describe('in the course', () => {
	it.each<[string, string, string, (solution: readonly Action[]) => Action[], string]>([
		[
			'a stack that is removed and deployed again',
			'ship-secrets',
			'hours',
			() =>
				[
					'sed -i s/18:00/20:00/ hours.html',
					'docker stack rm shop',
					'sleep 20',
					'docker stack deploy -c compose.yaml shop'
				].map(run),
			'docker stack rm shop'
		],
		[
			'a file that is deployed as the wrong stack',
			'ship-database',
			'staff',
			(solution) => [
				...solution.slice(0, -1),
				run('docker stack deploy -c staff/compose.yaml shop'),
				pause,
				solution.at(-1)!
			],
			'docker stack deploy -c staff/compose.yaml shop'
		],
		[
			'a password that only a request can find',
			'ship-secrets',
			'config',
			(solution) => [run(SET_PASSWORD), ...solution],
			'docker run --rm --network shop_back'
		],
		[
			'a mistake in the file, which going back has to undo as well',
			'ship-secrets',
			'config',
			(solution) => [run("sed -i 's/WORDPRESS_DB_USER: blog/WORDPRESS_DB_USER: blg/' compose.yaml"), ...solution],
			'docker stack deploy -c compose.yaml'
		]
	])('%s keeps the step open, is blamed, and can be undone', (_, id, step, actionsFor, blamed) => {
		const play = playAt(lessonOf(id), step);
		const solution = solutionOf(play.runner.step);
		play.type(actionsFor(solution));
		const obstacle = new CuriousLearner(play).read(false);
		expect(obstacle).toMatchObject({
			kind: 'broken',
			blame: { input: { text: expect.stringContaining(blamed) as string } }
		});
		expect(play.untilDone()).toBe(false);
		expect(stateOf(play).done).toBe(false);
		const rewound = play.undo(obstacle!.blame!.backTo);
		rewound.type(solution);
		expect(rewound.untilDone()).toBe(true);
	});

	it("the repair of swapped ports isn't blamed, in this step or in a later one", () => {
		const play = playAt(lessonOf('access-mesh'), 'publish');
		const learner = new CuriousLearner(play);
		const update = (flag: string): Action =>
			({ ...run(`docker service update ${flag} 80:8080 web-server`), node: 'manager' }) as Action;
		const [card, ...rest] = solutionOf(play.runner.step);
		play.type([update('--publish-add'), card!, update('--publish-rm')]);
		for (const [index, step] of [...play.lesson.steps.entries()].slice(play.runner.state.current)) {
			play.enter(index);
			expect(learner.obstacle(), step.id).toBeUndefined();
			play.type(step.id === 'publish' ? rest : solutionOf(step));
			expect(play.untilDone(), step.id).toBe(true);
		}
	});

	it('an edition from before the invariants has none', () => {
		const lesson = lessonOf('first-swarm');
		const old = savedEditions(lesson.id).findLast(({ version }) => version === 1)!;
		expect(restoreLesson(old.edition, lesson).steps.flatMap(({ always = [] }) => always)).toEqual([]);
		expect(editionOf(restoreLesson(editionOf(lesson), { ...lesson, steps: [] }))).toEqual(editionOf(lesson));
	});
});

describe('in a lesson of your own', () => {
	const ALWAYS = "```always\nname: site\nsay: It answers\nbroken: It's down.\nthat: serves('web')\n```\n";
	const step = (head: string, command: string, that = `ran('${command}')`, more = ''): string =>
		`## S {${head}}\n${more}\`\`\`console\nmgr1$ ${command}\n\`\`\`\n\`\`\`check\ngoal: G\nthat: ${that}\n\`\`\`\n`;
	const parse = (...steps: string[]): Lesson =>
		parseLesson(
			`---\nformat: 1\ntitle: T\nsummary: S\ncluster: { managers: 1 }\n---\n${steps.join('')}`,
			'own',
			'en',
			'own.md',
			{ chapter: '' }
		);
	const lesson = parse(
		step('#create', 'docker service create --name web -p 80:80 nginx', "serves('web')"),
		step('#look', 'docker node ls', undefined, ALWAYS),
		step('#stop breaks="site"', 'docker service scale web=0', 'services.web.running == 0')
	);

	it('the step waits for a short gap to end, and nothing is reported', () => {
		const play = playAt(lesson, 'look');
		play.type([run('docker kill $(docker ps -q)'), run('docker node ls')]);
		expect(stateOf(play)).toMatchObject({ done: false, checks: [{ passed: true }] });
		expect(new CuriousLearner(play).read(false)).toBeUndefined();
		expect(stateOf(play).done).toBe(true);
	});

	it('a step that was done is reported once the invariant breaks, until it is repaired', () => {
		const play = playAt(lesson, 'look');
		play.type([run('docker node ls'), run('docker service scale -d web=0'), run('touch notes'), pause, pause]);
		expect(new CuriousLearner(play).obstacle()?.blame?.input.text).toBe('docker service scale -d web=0');
		play.type([run('docker service scale web=1')]);
		expect(new CuriousLearner(play).obstacle()).toBeUndefined();
	});

	it('a step can suspend it', () => {
		expect(lesson.steps.map(({ always }) => always?.length)).toEqual([undefined, 1, undefined]);
	});

	it.each([
		[
			step('#a breaks="sight"', 'ls', undefined, ALWAYS),
			/own.md:7.*no `always` fence up to this step is called `sight`.*site/
		],
		[
			step('#a', 'ls', undefined, ALWAYS.replace('that:', 'site: 80; ls\nthat:')),
			/`site` must be a port or an address/
		],
		[step('#a', 'ls', undefined, ALWAYS + ALWAYS), /already defines `site`/],
		[step('#a', 'ls', undefined, ALWAYS.replace(/broken.*\n/, '')), /`broken` is missing/]
	])('mistakes are reported: %#', (source, message) => expect(() => parse(source)).toThrow(message));
});
