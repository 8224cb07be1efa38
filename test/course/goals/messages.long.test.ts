// Tests which message the page puts first, in situations in which learners were misled.
import { expect, test } from 'vitest';
import { goalsInFront } from '../../../src/app/course/lesson/goals/goals-in-front.ts';
import { CuriousLearner } from '../../../src/cli/lessons/curious/curious-learner.ts';
import { TerminalPlay } from '../../../src/cli/lessons/curious/terminal-play.ts';
import { situationOf } from '../../../src/cli/lessons/situation.ts';
import { allowsNextCard, isObstacle, type GuideFinding } from '../../../src/core/lesson/guide/finding.ts';
import { firstFinding } from '../../../src/core/lesson/guide/findings.ts';
import { leftOver } from '../../../src/core/lesson/guide/left-over.ts';
import { isErrorRule } from '../../../src/core/lesson/guide/ranking.ts';
import { solutionOf, type Action } from '../../../src/core/lesson/lesson-types.ts';
import { diagnosis } from '../../../src/languages/en/diagnosis.ts';
import { quoteApart } from '../../../src/languages/narration/problem-text.ts';
import { COURSE, courseLesson } from '../course.ts';

/** A command after its prompt, a fault, or a number of seconds to wait. */
type Line = string | number;

function actionOf(line: Line): Action {
	if (typeof line === 'number') return { type: 'wait', ms: line * 1000 };
	const [, node, text] = /^(\w+)\$ (.*)/.exec(line) ?? [];
	return node ? { type: 'command', node, text: text! } : { type: 'fault', text: line };
}

function playAt(place: string): TerminalPlay {
	const [id, step] = place.split('/');
	const lesson = courseLesson(COURSE.files.find((file) => file.id === id && file.language === 'en')!);
	return TerminalPlay.at(
		lesson,
		lesson.steps.findIndex((one) => one.id === step)
	);
}

/** Returns the message once the learner has waited for as long as the page suggests. */
function messageAfter(play: TerminalPlay, ...lines: Line[]): GuideFinding | undefined {
	const learner = new CuriousLearner(play);
	play.type(lines.map(actionOf));
	learner.read(false);
	return learner.finding();
}

test('a fault that is tried a second time still has its repair ahead', () => {
	const attempt = ['power off leader', 30, 'repair', 30];
	const lines = [...attempt, 'mgr1$ docker node promote wrk1 wrk2', 10, 'power off leader', 60];
	expect(messageAfter(playAt('ship-finale/leader'), ...lines)).toEqual({
		kind: 'onPath',
		rule: 'cardsBeingFollowed',
		action: { type: 'fault', text: 'repair' }
	});
});

test("a command that failed before the repair doesn't lead to a restart", () => {
	const promote = ['mgr1$ docker node promote wrk1', 10];
	const cycle = ['power off mgr1', 45, 'wrk1$ docker service scale web=8', 'power on mgr1', 30];
	const again = ['power off mgr1', 20, 'power on mgr1', 30];
	expect(isObstacle(messageAfter(playAt('swarm-managers/spare'), ...promote, ...cycle, ...again))).toBe(false);
});

test("an earlier step's right answer isn't blamed for what a fault does to another service", () => {
	const play = playAt('swarm-replicas/memory');
	const index = play.runner.state.current;
	play.type([
		...solutionOf(play.runner.step).slice(0, -1),
		actionOf('mgr1$ docker service update web --reserve-memory=600m')
	]);
	expect(play.untilDone()).toBe(true);
	play.enter(index + 1);
	play.type(solutionOf(play.runner.step));
	expect(play.untilDone()).toBe(true);
	play.enter(index + 2);
	play.type(solutionOf(play.runner.step).slice(0, 1));
	const tries = ['partition wrk1', 2, 'heal', 10, 'power off wrk1', 30, 'power on wrk1', 20];
	const message = messageAfter(play, ...tries, 'partition wrk2', 35);
	expect((isObstacle(message) && message.blame?.input.text) || '').not.toContain('--reserve-memory');
	expect(new CuriousLearner(play).note()).toContain('fault repair');
	expect(message?.kind === 'note' || (isObstacle(message) && message.isInNote)).toBe(true);
});

test('in a step that asks for a fault, the note about the wrong one stays', () => {
	const play = playAt('swarm-replicas/twice');
	play.type(solutionOf(play.runner.step).slice(0, 1));
	expect(messageAfter(play, 'power off wrk2', 30)).toMatchObject({ kind: 'blocking', isInNote: true });
});

test("the next card isn't named while a task is pending", () => {
	const play = playAt('ship-finale/worker');
	const [, ...withoutLabel] = solutionOf(play.runner.step);
	play.type([...withoutLabel.slice(0, 3), actionOf(20)]);
	expect(allowsNextCard(new CuriousLearner(play).finding())).toBe(false);
});

test('a note leaves room to name the next card, but only for a learner who follows the cards', () => {
	const [following, straying] = [playAt('swarm-mesh/who'), playAt('swarm-mesh/who')];
	following.type(solutionOf(following.runner.step).slice(0, 1));
	const messages = [messageAfter(following), messageAfter(straying, 'mgr1$ docker service create --name web nginx')];
	expect(messages.map((message) => [message?.kind, allowsNextCard(message)])).toEqual([
		['note', true],
		['note', false]
	]);
});

test("the page doesn't suggest waiting for an update that the learner should look at", () => {
	const play = playAt('deep-dive-updates/remember');
	play.type(solutionOf(play.runner.step).slice(0, 1));
	expect(allowsNextCard(new CuriousLearner(play).finding())).toBe(true);
});

test("a reached goal doesn't return to the front while the right command replaces its task", () => {
	const play = playAt('swarm-mesh/private');
	play.type([
		...solutionOf(play.runner.step).slice(0, 4),
		actionOf('mgr1$ docker service update -d --publish-rm 6379 db')
	]);
	const { checks } = play.runner.state.steps[play.runner.state.current]!;
	play.until(() => !checks[0]!.passed, 30_000);
	const open = checks.flatMap(({ passed }, i) => (passed ? [] : i));
	expect([open[0], goalsInFront(open, checks)[0]]).toEqual([0, 2]);
});

test('an outage is blamed on the input that began it, even if the way back leads further', () => {
	const lines = ['partition mgr1', 30, 'heal', 20, 'power off mgr1', 30];
	expect(messageAfter(playAt('swarm-managers/freeze'), ...lines)).toMatchObject({
		kind: 'broken',
		blame: { input: { text: 'power off mgr1' } }
	});
});

test("a failed command is about its error, and not about an earlier step's detour", () => {
	const play = playAt('swarm-replicas/constraints');
	play.type([actionOf('mgr1$ docker node update --availability drain mgr1'), ...solutionOf(play.runner.step)]);
	expect(play.untilDone()).toBe(true);
	play.enter(play.runner.state.current + 1);
	play.type(solutionOf(play.runner.step).slice(0, -1));
	const message = messageAfter(play, 'mgr1$ docker service update --reserve-memory 600 web');
	expect([message?.kind, isErrorRule(message?.rule)]).toEqual(['note', true]);
});

test("a right deploy isn't blamed while its update is still running", () => {
	const play = playAt('ship-updates/rollback');
	const deploy = (edit: string): string[] => [
		`mgr1$ sed -i '${edit}' compose.yaml`,
		'mgr1$ docker stack deploy -c compose.yaml shop'
	];
	messageAfter(play, ...deploy('s/web:v3/web:v4/'), 60);
	messageAfter(
		play,
		...deploy('s/web:v4/web:v3/; s/^        order: start-first/&\\n        failure_action: rollback/')
	);
	expect(isObstacle(messageAfter(play, ...deploy('s/web:v3/web:v4/')))).toBe(false);
	expect(play.goals[0]!.passed).toBe(true);
});

test('a way back stays while the trial for a broken invariant is still running', () => {
	const play = playAt('first-swarm/scale');
	play.type([actionOf('mgr1$ docker service rm web'), actionOf(30)]);
	const situation = situationOf(play, {
		isInVain: false,
		runs: () => undefined,
		verdictOf: ({ invariant }) => (invariant === undefined ? { is: 'repaired', repair: 0, isBlocked: true } : undefined)
	});
	expect(firstFinding(situation)).toMatchObject({ kind: 'broken', repair: { node: 'mgr1' } });
});

test('a node that has left is offered the command that joins it again', () => {
	expect(messageAfter(playAt('deep-dive-scale/even'), 'wrk1$ docker swarm leave')).toMatchObject({
		repair: { node: 'wrk1', text: expect.stringContaining('docker swarm join') as unknown }
	});
});

test("a reached goal doesn't ask for its card's spelling", () => {
	expect(messageAfter(playAt('access-mesh/bridge'), 'docker1$ curl 172.17.0.2')).toMatchObject({
		kind: 'onPath',
		action: { node: 'manager' }
	});
	const play = playAt('quick-start-services/telnet');
	const telnet: Action = {
		type: 'command',
		node: 'moby',
		text: 'telnet localhost 6379',
		typed: ['set test aaa', 'quit']
	};
	play.type([telnet, actionOf('node2$ redis-cli get test')]);
	expect(play.untilDone()).toBe(true);
	expect(leftOver(play.lesson, play.runner.state.current, play.facts).actions).toEqual([]);
});

test('two equal commands are told apart by their time', () => {
	const inputs = [61_000, 125_200, 125_700].map((t) => ({ t, text: 'docker stack deploy shop' }));
	const all = [...inputs, { t: 130_000, text: 'ls' }];
	const quotes = all.map((one) => quoteApart(one, all, diagnosis));
	expect(new Set(quotes).size).toBe(4);
	expect([quotes[0], quotes[3]]).toEqual([expect.stringMatching(/^`docker stack deploy shop` \(at 0?1:01\)$/), '`ls`']);
});
