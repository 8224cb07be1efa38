// Tests the message that a learner sees when a step can't be finished any more, and where its button takes them.
import { describe, expect, it } from 'vitest';
import { testCurious } from '../../../src/cli/lessons/curious/curious-learner.ts';
import { TerminalPlay } from '../../../src/cli/lessons/curious/terminal-play.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { lookAhead } from '../../../src/core/lesson/guide/look-ahead.ts';
import { doubtsAt, obstacleIn, type Obstacle } from '../../../src/core/lesson/guide/obstacle.ts';
import { suggestsWaiting, withoutPromises } from '../../../src/core/lesson/guide/patience.ts';
import { runSolutions } from '../../../src/core/lesson/guide/solution-run.ts';
import type { Action, Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { playNow } from '../../../src/core/lesson/run/player.ts';

const fence = (name: string, ...lines: string[]): string => ['```' + name, ...lines, '```'].join('\n');
const step = (id: string, commands: string[], that: string, say = 'The replicas are still starting.'): string =>
	[
		`## ${id} {#${id}}`,
		fence('console', ...commands.map((command) => `mgr1$ ${command}`)),
		fence('check', 'goal: G', `that: ${that}`, 'else:', `  - say: ${say}`)
	].join('\n\n');

function lessonOf(...steps: string[]): Lesson {
	const head = '---\nformat: 1\ntitle: T\nsummary: S\nsource: https://example.org\nminutes: 5\nera: "28.2"\n';
	return parseLesson(
		`${head}cluster: { managers: 3, workers: 1 }\n---\n\n${steps.join('\n\n')}\n`,
		'own',
		'en',
		'own.md',
		{
			chapter: ''
		}
	);
}

const lesson = lessonOf(
	step('create', ['docker service create -d --name web nginx', 'echo hello > note.txt'], 'services.web.running == 1'),
	step('read', ['cat note.txt'], "ran('cat note.txt')", "You haven't read it."),
	step('scale', ['docker service scale -d web=2'], 'services.web.running == 2'),
	step('remove', ['docker service rm web', 'docker node ls'], "ran('docker node ls') && !('web' in services)")
);
const solved = new LessonPlay(lesson);
const runs = playNow(runSolutions(solved.runner, solved.machines));

/** Starts the lesson at step `id`, and runs each line as a fault or as a command on mgr1. */
function after(id: string, ...lines: string[]): TerminalPlay {
	const index = lesson.steps.findIndex((one) => one.id === id);
	const play = TerminalPlay.at(lesson, index);
	const actionOf = (text: string): Action =>
		text.startsWith('power') ? { type: 'fault', text } : { type: 'command', node: 'mgr1', text };
	play.type(lines.map(actionOf));
	return play;
}

const obstacleOf = (play: TerminalPlay, isInVain = false, of = lesson): Obstacle | undefined =>
	obstacleIn(of, play.runner.state.current, play.facts, runs, isInVain);

describe('missing prerequisites of a step', () => {
	it.each([
		['scale', ['docker service rm web', 'docker service ls'], 'needed', 'service web'],
		['read', ['docker service remove web'], 'neededLater', 'service web'],
		['read', ['rm note.txt'], 'needed', 'file mgr1:/root/note.txt'],
		['scale', ['power off mgr1'], 'needed', 'machine mgr1'],
		['scale', ['power off mgr2', 'power off mgr3'], 'needed', 'quorum ']
	])('are reported in `%s` after %j, and going back restores them', (id, lines, kind, resource) => {
		const play = after(id, ...lines);
		const obstacle = obstacleOf(play);
		expect(obstacle).toMatchObject({ kind, resource });
		const restored = play.undo(obstacle!.cause!.t);
		expect([obstacleOf(restored), restored.runner.inventory!.present.has(resource as 'quorum ')]).toEqual([
			undefined,
			true
		]);
	});

	it.each([
		['scale', ['rm note.txt']],
		['scale', ['power off wrk1']],
		['scale', ['power off mgr1', 'power on mgr1']],
		['scale', ['docker service create -d --name mine nginx', 'docker service rm mine']],
		['create', ['docker service create -d --name web redis', 'docker service rm web']],
		['remove', ['docker service remove web']]
	])("aren't reported in `%s` after %j", (id, lines) => {
		expect(obstacleOf(after(id, ...lines))).toBeUndefined();
	});

	it("don't include an object that the learner removed one step early", () => {
		const play = after('scale', 'docker service scale web=2', 'docker service rm web');
		play.enter(3);
		expect(obstacleOf(play)).toBeUndefined();
	});

	it("aren't reported in a project", () => {
		const project = { ...lesson, project: {} } as Lesson;
		expect(obstacleOf(after('scale', 'docker service rm web'), true, project)).toBeUndefined();
	});
});

describe('waiting', () => {
	it('helps while replicas are starting', () => {
		const { runner, machines } = after('scale', 'docker service scale -d web=2');
		expect(playNow(lookAhead(runner, machines))).toBeGreaterThan(0);
	});

	it("doesn't help if replicas can't start, so the page offers to rewind to before the likely cause", () => {
		const change = 'docker service update -d --constraint-add node.labels.x==y web';
		const play = after('scale', change, 'docker service scale -d web=2');
		expect(doubtsAt(lesson, 2, play.facts, false)).toBeLessThan(play.world.sim.now + 5000);
		expect(playNow(lookAhead(play.runner, play.machines))).toBe(0);
		expect(obstacleOf(play, true)).toMatchObject({ kind: 'change', cause: { text: change } });
	});

	it("doesn't help after rewinding to a time when an earlier step was incomplete", () => {
		const play = new TerminalPlay(lesson);
		for (const index of [0, 2]) play.enter(index);
		play.type([{ type: 'command', node: 'mgr1', text: 'docker service ls' }]);
		expect(obstacleOf(play, true)).toEqual({ kind: 'rewound' });
	});

	it.each([
		['The swarm is still replacing the replicas.', ''],
		[
			'Traefik is starting. If it takes more than a minute, read its log.',
			'If it takes more than a minute, read its log.'
		],
		['Some of the five containers aren’t running yet.', 'Some of the five containers aren’t running yet.'],
		['管理节点已经发现了。继续观察图中的变化。', '管理节点已经发现了。']
	])('is suggested by "%s"', (say, rest) => {
		expect([suggestsWaiting(say), withoutPromises(say)]).toEqual([true, rest]);
	});

	it.each(['Docker is still running on <code>wrk1</code>.', 'You haven’t scaled it yet.', '你还没有扩容。'])(
		'isn’t suggested by "%s"',
		(say) => expect([suggestsWaiting(say), withoutPromises(say)]).toEqual([false, say])
	);
});

it('the simulated "curious learner" reports a step that can\'t be finished', () => {
	const broken = lessonOf(step('one', ['docker node ls'], 'services.size() == 1', 'Look again.'));
	expect(testCurious(broken, [1]).problems).toEqual([expect.stringMatching(/in play 1, .* and reads: Look again\./)]);
});
