// Tests the list of what a step's tests tried.
import { describe, expect, it } from 'vitest';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { deedText, resultText } from '../../../src/common/trial-text.ts';
import { testFix } from '../../../src/core/lesson/incident/test-fix.ts';
import { variantOf } from '../../../src/core/lesson/incident/variant.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { listTrials, MAX_TRIALS } from '../../../src/core/lesson/report/list-trials.ts';
import { TestLog } from '../../../src/core/lesson/report/test-log.ts';
import type { TrialList } from '../../../src/core/lesson/report/trial.ts';
import { playNow } from '../../../src/core/lesson/run/player.ts';
import { testStep } from '../../../src/core/lesson/run/test-step.ts';
import { trials as en } from '../../../src/languages/en/trials.ts';
import { trials as zh } from '../../../src/languages/zh-CN/trials.ts';
import { incidents } from '../../course/incidents/incidents.ts';

const fence = (name: string, ...lines: string[]): string => ['```' + name, ...lines, '```'].join('\n');
const goal = (that: string, ...test: string[]): string =>
	fence('check', 'goal: G', 'test: |', ...test.map((line) => `  ${line}`), `that: "${that}"`, 'within: 0s');

function playOf(cluster: string, options: string, goals: readonly string[]): LessonPlay {
	const create = `docker service create -q --name web -p 8080:80 ${options} nginx`;
	const text = [
		`---\nformat: 1\ntitle: T\nsummary: S\nsource: https://example.org\nera: "29"\ncluster: { ${cluster} }\n---`,
		'## A {#a}',
		fence('console', `mgr1$ ${create}`),
		fence('check', 'goal: G', 'that: has(services.web)'),
		...goals
	].join('\n\n');
	const play = new LessonPlay(parseLesson(text, 'a', 'en', 'a.md', { chapter: 'a' }));
	play.enter(0);
	play.attempt({ actions: [{ type: 'command', node: 'mgr1', text: create }] });
	return play;
}

const test = (play: LessonPlay, log?: TestLog) =>
	playNow(testStep(play.runner, play.machines, (recording) => new LessonPlay(play.lesson, recording), log));

function listOf(cluster: string, options: string, ...goals: string[]): TrialList {
	const log = new TestLog();
	return listTrials(log, test(playOf(cluster, options, goals), log)?.report);
}

const linesOf = ({ trials }: TrialList, t = en): string[] =>
	trials.map((one) =>
		`${one.verdict} ${deedText(one, t)}${t.colon}${resultText(one, t)}`
			.replace(/\d+\s(s\b|秒)/, 'N $1')
			.replaceAll('`', '')
	);

const cut = (machine: string, from: string): string[] => [
	`# fault power off ${machine}`,
	'# wait 40s',
	`${from}$ curl -fsS -m 3 -o /dev/null 127.0.0.1:8080 && docker service update -d --label-add off=${machine} web`,
	`# fault power on ${machine}`,
	'# wait 30s'
];
const SMALL = 'managers: 1, workers: 2';

describe('the list of trials', () => {
	it.each([
		[0, false],
		[1, true]
	])('after a task that exits with %i, says that the update was paused: %s', (code, isSaid) => {
		const update = `mgr1$ docker service update -d --restart-condition none --args 'sh -c "sleep 1; exit ${code}"' web`;
		const lines = linesOf(listOf(SMALL, '', goal("services.web.update == 'paused'", update, '# wait 20s')));
		expect(lines).toHaveLength(1);
		expect(lines[0]!.includes('paused')).toBe(isSaid);
	});

	it('says what came of each power cut, across goals', () => {
		const goals = [goal('test.code == 0', ...cut('mgr3', 'mgr1')), goal('test.code == 0', ...cut('mgr1', 'mgr2'))];
		const list = listOf('managers: 3, workers: 0', '--replicas 3', ...goals);
		expect(linesOf(list)).toEqual([
			'passed mgr3 loses power: mgr1 stayed the leader, a change was accepted, and the request was answered.',
			expect.stringMatching(/^passed mgr1 loses power: mgr[23] became the leader after N s, a change was accepted/)
		]);
		expect(linesOf(list, zh)[0]).toBe('passed mgr3 断电：mgr1 仍是领导者，集群接受了一次修改，请求得到了响应。');
		expect(list.trials.map(({ diagram }) => diagram)).toEqual(['raft', 'raft']);
	});

	it.each([
		[['# fault stop wrk1'], 'Docker stops on wrk1:'],
		[['mgr1$ docker kill {{container web}}'], 'Running tasks are killed:'],
		[
			[
				'mgr1$ docker swarm update --autolock',
				'# wait 3s',
				'mgr1$ service docker restart',
				'mgr1$ echo {{unlock-key}} | docker swarm unlock'
			],
			'Docker restarts on mgr1 and mgr1 is unlocked:'
		]
	])('names what %j does', (actions, said) => {
		const list = listOf(SMALL, '--constraint node.role==manager', goal('test.code == 0', ...actions, '# wait 20s'));
		expect(linesOf(list)).toEqual([expect.stringContaining(said)]);
	});

	it('ends at the failure, and leaves out what the report says', () => {
		const cuts = [...cut('wrk2', 'mgr1'), ...cut('wrk1', 'mgr1'), ...cut('mgr1', 'wrk1')];
		const log = new TestLog();
		const { report } = test(playOf(SMALL, '--constraint node.hostname==wrk1', [goal('test.code == 0', ...cuts)]), log)!;
		const list = listTrials(log, report);
		expect(linesOf(list)).toEqual([
			'tried wrk2 loses power: a change was accepted, and the request was answered.',
			'failed wrk1 loses power: '
		]);
		expect(report.seen).toMatchObject([{ kind: 'requests' }]);
		// The machine gets its power back in the failure's millisecond, which the picture mustn't show.
		expect(list.trials[1]).toMatchObject({ to: report.at - 1, moments: [{ kind: 'down', machines: ['wrk1'] }] });
	});

	it('tells a rollback from a finished update, and says when visitors were served again', () => {
		const update = (change: string): string[] => [`mgr1$ docker service update -d ${change} web`, '# wait 60s'];
		const options = '--update-order start-first --update-failure-action rollback';
		const actions = [
			'mgr1$ visitors 8080 --every 1s',
			...update('--entrypoint false'),
			'# reboot',
			'# wait 60s',
			...update('--force')
		];
		const list = listOf(SMALL, options, goal('test.code == 0', ...actions));
		expect(linesOf(list)).toEqual([
			expect.stringMatching(/^passed web is updated: the update was rolled back after N s, and /),
			expect.stringMatching(/^passed mgr1, wrk1 and wrk2 reboot: .*visitors were served again after N s\.$/),
			expect.stringMatching(/^passed The tasks of web are replaced: the update finished after N s, and /)
		]);
		expect(list.trials[0]!.diagram).toBe('rollout');
	});

	it("doesn't blame a goal's test for what the next one does in the same millisecond", () => {
		const goals = [
			goal('true', 'mgr1$ docker service scale web=2'),
			goal('true', '# fault power off mgr1', '# wait 5s')
		];
		expect(linesOf(listOf(SMALL, '', ...goals))).toEqual([
			expect.stringMatching(/^passed web is scaled to 2 replicas: 1 new task started on \w+\.$/),
			'passed mgr1 loses power: the swarm was left without a leader.'
		]);
	});

	it('stays short with many machines', () => {
		const workers = Array.from({ length: 7 }, (_, i) => `wrk${i + 1}`);
		const cuts = workers.flatMap((name) => cut(name, 'mgr1'));
		const scalings = [2, 3, 4, 5, 6, 7].flatMap((n) => [`mgr1$ docker service scale web=${n}`]);
		expect(linesOf(listOf('managers: 1, workers: 7', '--replicas 2', goal('test.code == 0', ...cuts)))).toEqual([
			'passed wrk1, wrk2, wrk3, wrk4 and 3 more lose power, one at a time: all 7 requests were answered.'
		]);
		const { trials, omitted } = listOf(SMALL, '', goal('test.code == 0', ...scalings));
		expect([trials.length, omitted]).toEqual([MAX_TRIALS, 1]);
	});

	it('has nothing to watch if the test only looks', () => {
		const list = listOf(
			SMALL,
			'',
			goal('test.code == 0', 'mgr1$ docker node ls'),
			goal('test.code == 0', 'wrk1$ curl -s 127.0.0.1:8080')
		);
		expect(linesOf(list)).toEqual(['passed wrk1 sends requests: the request was answered.']);
		expect(list.isWorthWatching).toBe(false);
	});

	it("doesn't change the test", () => {
		const hashes = [new TestLog(), undefined].map((log) => {
			const play = playOf(SMALL, '', [goal('test.code == 0', ...cut('wrk1', 'mgr1'))]);
			test(play, log);
			return play.world.sim.trace.hash();
		});
		expect(hashes[0]).toBe(hashes[1]);
	});

	it("keeps an incident's versions and placements to itself", () => {
		const [{ languages }] = incidents((id) => id === 'incident-complaints-at-every-release') as [
			ReturnType<typeof incidents>[0]
		];
		const play = new LessonPlay(
			variantOf(
				languages.find(({ language }) => language === 'en')!,
				1
			)
		);
		play.begin();
		const log = new TestLog();
		const { report } = playNow(
			testFix(play.runner, play.machines, (recording) => new LessonPlay(play.lesson, recording), log)
		);
		const list = listTrials(log, report);
		expect(linesOf(list).at(-1)).toBe('failed rialto_web is updated: the update finished after N s.');
		expect(list.trials.map(({ diagram }) => diagram)).not.toContain('rollout');
	});
});
