// Tests that a blocked step names the object that the learner broke and the input that broke it, and nothing else.
// `LESSON=id,id` plays only some lessons, and `PLAYS=1,2` chooses the breakages.
import { expect, test } from 'vitest';
import { CuriousLearner } from '../../../src/cli/lessons/curious/curious-learner.ts';
import { respelled } from '../../../src/cli/lessons/curious/respell.ts';
import { TerminalPlay } from '../../../src/cli/lessons/curious/terminal-play.ts';
import { checksOf, solutionOf, type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { IS_FULL, SAMPLES } from '../../support/tiers.ts';
import { chosen } from '../chosen.ts';
import { courseLesson } from '../course.ts';
import { guidedLessons } from '../guided.ts';
import { breakStep, noticeText, type Outcome } from './break-step.ts';

const PLAYS = process.env['PLAYS']?.split(',').map(Number) ?? (IS_FULL ? [1, 2] : [1]);
const { files } = guidedLessons();
const lessonOf = (id: string, language = 'en'): Lesson =>
	courseLesson(files.find((file) => file.id === id && file.language === language)!);
const lessons = chosen(files, SAMPLES.broken)
	.filter(({ language }) => language === 'en')
	.map(courseLesson)
	.filter(({ project }) => !project);
const outcomes: Outcome[] = [];

test.each(lessons)('$id: no breakage is blamed on something else, and the language makes no difference', (lesson) => {
	const chinese = lessonOf(lesson.id, 'zh-CN');
	for (const [index, step] of lesson.steps.entries()) {
		if (step.challenge || checksOf(step).length === 0) continue;
		for (const seed of PLAYS) {
			const outcome = breakStep(lesson, index, seed);
			if (outcome) outcomes.push(outcome);
			if (!outcome || outcome.verdict === 'harmless') continue;
			const { verdict, isAtOnce, did, read } = outcome;
			expect.soft(verdict, `${did} => ${read}`).not.toBe('wrong');
			expect.soft(breakStep(chinese, index, seed), did).toMatchObject({ verdict, isAtOnce });
		}
	}
});

test("an earlier mistake gets the blame if the step's own command has only brought it to light", () => {
	const lesson = lessonOf('access-mesh');
	const index = lesson.steps.findIndex(({ id }) => id === 'away');
	expect(breakStep(lesson, index, 1)).toMatchObject({ kind: 'reservation', verdict: 'named' });
});

test('95 % of the blocked steps name their cause', () => {
	const blocked = outcomes.filter(({ verdict }) => verdict !== 'harmless');
	const named = blocked.filter(({ verdict }) => verdict === 'named');
	const guessed = named.filter(({ read }) => read.startsWith('suspected'));
	const kinds = new Set(blocked.map(({ kind }) => kind));
	console.log(
		`${outcomes.length} breakages, of which ${blocked.length} of ${kinds.size} kinds blocked their step. ${named.length} were named: ${named.filter(({ isAtOnce }) => isAtOnce).length} before the next command, and ${guessed.length} as a possible reason.`
	);
	for (const { verdict, did, read } of blocked) if (verdict !== 'named') console.log(`${verdict}: ${did} => ${read}`);
	expect(named.length / blocked.length).toBeGreaterThanOrEqual(0.95);
});

test.each(lessons)("$id: a step's own faults aren't reported, however they're spelled", (lesson) => {
	const play = TerminalPlay.at(lesson, 0);
	const learner = new CuriousLearner(play);
	const reported = new Set<string>();
	const look = (): boolean => {
		const obstacle = learner.obstacle();
		if (obstacle) reported.add(`${play.runner.step.id}: ${obstacle.kind} ${noticeText(obstacle)}`);
		return false;
	};
	for (const [index, step] of lesson.steps.entries()) {
		play.enter(index);
		look();
		for (const action of solutionOf(step)) {
			play.type([action.type === 'command' ? { ...action, text: respelled(action.text, lesson.era) } : action]);
			look();
		}
		play.untilDone();
		play.until(look, 5000);
	}
	expect([...reported]).toEqual([]);
});

test.each([
	[
		'ship-resources',
		'fit',
		'mgr1',
		'docker node update --availability drain wrk1',
		/placed, because `wrk1` is drained/
	],
	['ship-resources', 'measure', 'mgr1', 'docker stack rm shop', /he stack `shop` is gone/],
	['ship-updates', 'open', 'wrk2', 'iptables -I INPUT -p udp --dport 4789 -j DROP', /blocks port 4789 on `wrk2`/],
	['ship-script', 'status', 'mgr1', 'rm deploy.sh', /deploy.sh` is gone/],
	['deep-dive-logs', 'driver', 'mgr1', 'docker service rm api; sleep 20', /he service `api` is gone/],
	['quick-start-names', 'dnsrr', 'node1', 'docker swarm leave', /`node1` is no longer in the swarm/],
	['deep-dive-build', 'tokens', 'mgr1', 'iptables -A INPUT -p tcp --dport 2377 -j DROP', /blocks port 2377 on `mgr1`/]
])('%s, %s: %s$ %s is named in place of the note', (id, stepId, node, text, sentence) => {
	const lesson = lessonOf(id);
	const index = lesson.steps.findIndex((step) => step.id === stepId);
	const play = TerminalPlay.at(lesson, index);
	const learner = new CuriousLearner(play);
	play.type([{ type: 'command', node, text }]);
	for (const action of solutionOf(lesson.steps[index]!))
		if (learner.obstacle()?.kind !== 'blocking') play.type([action]);
	const obstacle = learner.read(false);
	expect(obstacle).toMatchObject({ kind: 'blocking', blame: { input: { text } } });
	expect(noticeText(obstacle!)).toMatch(sentence);
	expect(obstacle).not.toHaveProperty('isInNote');
});

test.each([
	[
		'quick-start-names/dnsrr',
		'blocking',
		['moby$ fault block node1 4789', 'moby$ docker exec {{container redis1}} ping -c1 tasks.redis2 | tail -2']
	],
	[
		'deep-dive-logs/daemon',
		undefined,
		[
			`wrk1$ echo '{ "log-driver": "syslog" }' > /etc/docker/daemon.json`,
			'wrk1$ service docker restart',
			'wrk1$ service docker restart',
			'mgr1$ docker service create --name talk --network app --constraint node.hostname==wrk1 example/api:v1',
			'mgr1$ journalctl | grep ready',
			'mgr1$ journalctl | grep ready'
		]
	]
])("%s: after the learner's own attempt, the notice is %s", (place, kind, lines) => {
	const [id, stepId] = place.split('/');
	const lesson = lessonOf(id!);
	const play = TerminalPlay.at(
		lesson,
		lesson.steps.findIndex((step) => step.id === stepId)
	);
	play.type(lines.map((line) => ({ type: 'command', node: line.slice(0, 4), text: line.slice(6) })));
	expect(new CuriousLearner(play).read(false)?.kind).toBe(kind);
});
