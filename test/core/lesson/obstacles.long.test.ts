// Tests the message that a learner sees when a step can't be finished any more, and where its button takes them.
import { describe, expect, it } from 'vitest';
import { CuriousLearner, testCurious } from '../../../src/cli/lessons/curious/curious-learner.ts';
import { TerminalPlay } from '../../../src/cli/lessons/curious/terminal-play.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { situationOf } from '../../../src/cli/lessons/situation.ts';
import { tryBlame } from '../../../src/core/lesson/guide/blame-trial.ts';
import { lookAhead } from '../../../src/core/lesson/guide/look-ahead.ts';
import { doubtsAt } from '../../../src/core/lesson/guide/doubts.ts';
import { isObstacle, type Obstacle } from '../../../src/core/lesson/guide/finding.ts';
import { firstFinding } from '../../../src/core/lesson/guide/findings.ts';
import { StepDiagnosis, type Forecast } from '../../../src/core/lesson/guide/step-diagnosis.ts';
import { changesSince } from '../../../src/core/lesson/guide/learner-actions.ts';
import { runSolutions } from '../../../src/core/lesson/guide/solution-run.ts';
import { checksOf, formatAction, solutionOf, type Action, type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { playNow } from '../../../src/core/lesson/run/player.ts';
import { rootOf } from '../../../src/core/view/diagnosis/problem.ts';

const UNPLACEABLE = 'docker service update -d --constraint-add node.labels.x==y web';

const fence = (name: string, ...lines: string[]): string => ['```' + name, ...lines, '```'].join('\n');
const WAITING = 'The replicas are still starting.\n    waiting: true';
const step = (id: string, commands: string[], that: string, say = WAITING): string =>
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

const forecastOf = (play: TerminalPlay, isInVain = false): Forecast => ({
	isInVain,
	runs: () => runs,
	verdictOf: (trial) => playNow(tryBlame(trial, play.copy(), (recording) => new LessonPlay(lesson, recording)))
});

function obstacleIn(of: Lesson, play: TerminalPlay, forecast: Forecast): Obstacle | undefined {
	const diagnosis = new StepDiagnosis(of, play.runner.state.current, play.facts, forecast);
	const finding = firstFinding({ ...situationOf(play), isInVain: forecast.isInVain, diagnosis });
	return isObstacle(finding) ? finding : undefined;
}

const obstacleOf = (play: TerminalPlay, isInVain = false, of = lesson): Obstacle | undefined =>
	obstacleIn(of, play, forecastOf(play, isInVain));

describe('missing prerequisites of a step', () => {
	it.each([
		['scale', ['docker service rm web'], 'blocking', 'noService web'],
		['scale', ['docker service ls -q | xargs docker service rm'], 'blocking', 'noService web'],
		['scale', ['touch notes.txt', 'docker service ls && docker service rm web'], 'blocking', 'noService web'],
		['read', ['docker service remove web'], 'later', 'noService web'],
		['read', ['rm note.txt'], 'blocking', 'noFile /root/note.txt'],
		['scale', ['power off mgr1'], 'blocking', 'off mgr1'],
		['scale', ['power off mgr2', 'power off mgr3'], 'blocking', 'off mgr3']
	])('are reported in `%s` after %j, and going back restores them', (id, lines, kind, root) => {
		const play = after(id, ...lines, 'touch later.txt');
		const { problem, blame, ...obstacle } = obstacleOf(play)!;
		const cause = rootOf(problem!);
		expect([obstacle.kind, `${cause.kind} ${cause.name}`, blame!.input.text]).toEqual([kind, root, lines.at(-1)]);
		const undone = changesSince(blame!.input, play.facts).map(({ text }) => text);
		if (root !== 'off mgr1' && root !== 'off mgr3') expect(undone).toEqual(['touch later.txt']);
		expect(obstacleOf(play.undo(blame!.backTo))).toBeUndefined();
	});

	it("are reported before the solution's run is known, unless the step does something similar", () => {
		const kindAfter = (id: string): string | undefined => {
			const play = after(id, 'docker service remove web');
			return obstacleIn(lesson, play, { ...forecastOf(play), runs: () => undefined })?.kind;
		};
		expect([kindAfter('scale'), kindAfter('remove')]).toEqual(['blocking', undefined]);
	});

	it('are blamed on nothing until a copy has shown that going back helps', () => {
		const play = after('scale', 'docker service rm web');
		const given = (verdictOf: Forecast['verdictOf']): Obstacle | undefined =>
			obstacleIn(lesson, play, { ...forecastOf(play), verdictOf });
		expect(given(() => undefined)).toBeUndefined();
		expect(given(() => ({ is: 'unproven' }))).toEqual({
			kind: 'blocking',
			rule: 'blockingDamage',
			problem: expect.anything() as unknown
		});
	});

	it('are blamed on the older input if undoing the newer one is not enough', () => {
		const play = after('scale', 'docker service rm web', 'power off mgr1');
		expect(obstacleOf(play)?.blame?.input.text).toBe('docker service rm web');
	});

	it.each([
		['', 'blocking'],
		[fence('check', 'goal: T', 'test: "# fault power off mgr3"', "that: nodes.mgr2.role == 'worker'"), undefined]
	])('only include a wrong demotion if no test judges it (%#)', (tested, kind) => {
		const that = "swarm.managers == 2 && nodes.mgr2.role == 'worker' && nodes.mgr3.role == 'manager'";
		const choice = lessonOf(`${step('choose', ['docker node demote mgr2'], that)}\n\n${tested}`);
		const play = TerminalPlay.at(choice, 0);
		play.type([{ type: 'command', node: 'mgr1', text: 'docker node demote mgr3; sleep 20' }]);
		const solution = new LessonPlay(choice);
		const ownRuns = playNow(runSolutions(solution.runner, solution.machines));
		const forecast: Forecast = { isInVain: false, runs: () => ownRuns, verdictOf: () => ({ is: 'unproven' }) };
		expect(obstacleIn(choice, play, forecast)?.kind).toBe(kind);
	});

	it("are all that's reported in a challenge", () => {
		const challenge = { ...lesson, steps: lesson.steps.map((one) => ({ ...one, challenge: true })) };
		const [removed, unplaced] = ['docker service rm web', `${UNPLACEABLE}; sleep 20`].map(
			(line) => obstacleOf(after('scale', line), true, challenge)?.blame?.input.text
		);
		expect([removed, unplaced]).toEqual(['docker service rm web', undefined]);
	});

	it.each([
		['scale', ['rm note.txt']],
		['scale', ['power off wrk1']],
		['scale', ['reboot']],
		['scale', ['systemctl restart docker']],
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

describe('a repair', () => {
	const repairOf = (play: TerminalPlay, of = lesson): string | undefined => {
		const repair = obstacleOf(play, false, of)?.repair;
		return repair && formatAction(repair);
	};

	it.each([
		['power off mgr1', '# fault power on mgr1'],
		['docker service rm web', 'mgr1$ docker service create -d --name web nginx'],
		[`${UNPLACEABLE}; sleep 20`, 'mgr1$ docker service rollback web']
	])('is offered for `%s`, and the step works after it', (line, repair) => {
		const play = after('scale', line);
		expect(repairOf(play)).toBe(repair);
		play.type([obstacleOf(play)!.repair!, { type: 'wait', ms: 15_000 }, ...solutionOf(play.runner.step)]);
		expect(play.untilDone()).toBe(true);
	});

	it("isn't offered if it's not enough", () => {
		const obstacle = obstacleOf(after('scale', 'docker service rm web', 'power off mgr1'));
		expect([obstacle?.repair, obstacle?.blame?.input.text]).toEqual([undefined, 'docker service rm web']);
	});

	it("doesn't create a service again without its later settings", () => {
		expect(
			repairOf(after('scale', 'docker service update --env-add A=1 web', 'docker service rm web'))
		).toBeUndefined();
	});

	it("isn't offered if the learner has to find such a command", () => {
		const solution = fence('solution', 'mgr1$ docker service scale -d web=2');
		const hidden = fence('solution alt', 'mgr1$ docker service rollback web');
		const steps = [
			step('create', ['docker service create -d --name web nginx'], 'services.web.running == 1'),
			[step('scale', ['docker service scale -d web=2'], 'services.web.running == 2'), solution, hidden].join('\n\n')
		];
		const play = TerminalPlay.at(lessonOf(...steps), 1);
		play.type([{ type: 'command', node: 'mgr1', text: `${UNPLACEABLE}; sleep 20` }]);
		const obstacle = new CuriousLearner(play).obstacle();
		expect([obstacle?.kind, obstacle?.repair]).toEqual(['blocking', undefined]);
	});
});

describe('a restart', () => {
	const own = lessonOf(
		step('create', ['docker network create -d overlay back'], 'has(networks.back)'),
		step(
			'use',
			['docker network create -d overlay front'],
			'has(networks.front) && !has(networks.x)',
			'No.\n    restart: true'
		)
	);
	const run = (play: TerminalPlay, text: string): void => play.type([{ type: 'command', node: 'mgr1', text }]);

	it("leads to the learner's own start of the step, if the step can be finished from there", () => {
		const play = TerminalPlay.at(own, 1);
		run(play, 'docker network create -d overlay x');
		expect(new CuriousLearner(play).message()).toBe('No. [Restart this step]');
	});

	it("leads to our solutions if the trouble is older, and the note's advice isn't shown", () => {
		const play = TerminalPlay.at(own, 0);
		run(play, 'docker network create -d overlay back; docker network create -d overlay x');
		play.enter(1);
		run(play, 'docker network create -d overlay front');
		expect(new CuriousLearner(play).message()).toMatch(/^This goal is still open.* \[Start from our solution]$/);
	});
});

describe('a message that stays', () => {
	function messagesAfter(own: Lesson, ...lines: string[]): string[] {
		const learner = new CuriousLearner(TerminalPlay.at(own, 1));
		return lines.map((text) => {
			learner.play.type([{ type: 'command', node: 'mgr1', text }]);
			learner.wait();
			return learner.message();
		});
	}
	const create = step('create', ['docker service create --name web nginx'], 'services.web.running == 1');
	const scale = step('scale', ['docker service scale web=2'], 'services.web.desired == 2', 'Think again.');

	it("gets the goal's false part and a comparison after the second attempt, but not after a look", () => {
		const lines = ['docker service scale web=3', 'docker service ls', 'docker service scale web=4'];
		expect(messagesAfter(lessonOf(create, scale), ...lines)).toEqual([
			'Not yet: Think again.',
			'Not yet: Think again.',
			'Not yet: Think again. web has four replicas, and needs two. Run docker service scale web=2. [Compare with a solution]'
		]);
	});

	it('has the comparison before a restart', () => {
		const spoiled = step(
			'scale',
			['docker service scale web=2'],
			'services.web.desired == 2 && !has(networks.x)',
			'No.'
		);
		const attempt = 'docker service scale web=2';
		const [, second, third] = messagesAfter(
			lessonOf(create, spoiled),
			'docker network create -d overlay x',
			attempt,
			attempt
		);
		expect([second, third].map((text) => text!.match(/\[.*?]/g))).toEqual([
			['[Compare with a solution]'],
			['[Restart this step]', '[Compare with a solution]']
		]);
	});
});

describe('a countdown', () => {
	it.each([
		['elapsed(before.clock, 20)', 1],
		// The goal seems to need nothing but time, although its other half ends first.
		['elapsed(before.clock, 20) && clock < before.clock + 10.0', 0]
	])('for `%s` is shown %i times', (that, shown) => {
		const play = TerminalPlay.at(lessonOf(step('one', ['touch a'], that)), 0);
		play.type(solutionOf(play.runner.step));
		const learner = new CuriousLearner(play);
		expect(play.goals[0]!.waitsUntil).toBeGreaterThan(0);
		expect(learner.finding()?.kind).not.toBe('countdown');
		learner.wait();
		expect(learner.countdowns).toEqual({ shown, false: 0 });
	});
});

describe('waiting', () => {
	it('helps while replicas are starting', () => {
		const { runner, machines } = after('scale', 'docker service scale -d web=2');
		expect(playNow(lookAhead(runner, machines)).helpsUntil).toBeGreaterThan(0);
	});

	it("doesn't help if replicas can't start, so the page offers to rewind to before the cause", () => {
		const play = after('scale', UNPLACEABLE, 'docker service scale -d web=2');
		expect(doubtsAt(lesson, 2, play.facts, false)).toBeLessThan(play.world.sim.now + 5000);
		expect(playNow(lookAhead(play.runner, play.machines)).helpsUntil).toBe(0);
		expect(obstacleOf(play, true)).toMatchObject({ kind: 'blocking', blame: { input: { text: UNPLACEABLE } } });
	});

	it("doesn't help after rewinding to a time when an earlier step was incomplete", () => {
		const play = new TerminalPlay(lesson);
		for (const index of [0, 2]) play.enter(index);
		play.type([{ type: 'command', node: 'mgr1', text: 'docker service ls' }]);
		expect(obstacleOf(play, true)).toEqual({ kind: 'rewound', rule: 'unfinishedEarlierStep', restart: 'ours' });
	});
});

describe('the first finding', () => {
	const create = 'docker service create -d --name web nginx';
	const bare = (commands: string[], that: string): string =>
		step('one', commands, that).replace(/else:\n(?: .*\n)+/, '');
	function learnerAfter(own: Lesson, ...lines: string[]): CuriousLearner {
		const play = TerminalPlay.at(own, own.steps.length - 1);
		play.type(lines.map((text) => ({ type: 'command', node: 'mgr1', text })));
		return new CuriousLearner(play);
	}
	function inVain(learner: CuriousLearner, hintsOpened = 0): unknown {
		const situation = situationOf(learner.play, { isInVain: true, runs: () => [], verdictOf: () => undefined });
		return firstFinding({ ...situation, isInVain: true, hintsOpened });
	}

	it('is no plain fact while the learner follows the cards, but is one after a command of their own', () => {
		const network = 'docker network create -d overlay back';
		const own = lessonOf(bare([network, create], 'services.web.running == 1'));
		const following = learnerAfter(own, network, 'docker service ls');
		expect(following.note()).toContain('web');
		expect(following.finding()).toMatchObject({ kind: 'onPath', action: { text: create } });
		expect(learnerAfter(own, 'docker network create -d overlay mine').finding()).toEqual({
			kind: 'note',
			rule: 'wrongName'
		});
	});

	it("names the next card, and then a hint, but no restart that a copy hasn't tried", () => {
		const own = lessonOf(`${step('one', ['touch a', 'touch b'], 'false')}\n\n${fence('hint', 'Look closely.')}`);
		expect(inVain(learnerAfter(own, 'touch a', 'touch c'))).toMatchObject({
			kind: 'card',
			action: { text: 'touch b' }
		});
		const finished = learnerAfter(own, 'touch a', 'touch b');
		expect([inVain(finished), inVain(finished, 1)]).toEqual([
			{ kind: 'hint', rule: 'hintInsteadOfWaiting' },
			{ kind: 'inVain', rule: 'waitingInVain' }
		]);
	});

	it('is a hint if the commands have run, waiting is in vain, and nobody has a note', () => {
		const own = lessonOf(`${bare(['touch a'], 'false')}\n\n${fence('hint', 'Look closely.')}`);
		const learner = learnerAfter(own, 'touch a');
		expect([learner.finding(), inVain(learner)]).toEqual([undefined, { kind: 'hint', rule: 'hintInsteadOfWaiting' }]);
	});

	it("doesn't repeat the engine's promise of progress once waiting is in vain", () => {
		const learner = learnerAfter(lessonOf(bare([create, 'touch b'], 'services.web.running == 1')), create);
		expect(situationOf(learner.play).open?.check.found?.kind).toBe('waiting');
		expect([learner.finding(), inVain(learner)]).toMatchObject([{ kind: 'note' }, { kind: 'card' }]);
	});

	it("doesn't blame the settings of a service that's outside the step's subject", () => {
		const scale = 'docker service scale -d web=2';
		const own = lessonOf(
			step('create', [create, 'docker service create -d --name other nginx'], "converged('web') && converged('other')"),
			step('scale', [scale], "services.web.running == 2 && !ran('touch')")
		);
		const other = 'docker service update -d --constraint-add node.labels.x==y other; sleep 20';
		const obstacle = learnerAfter(own, other, 'touch a', scale).read(false);
		expect(obstacle).toEqual({ kind: 'stuck', rule: 'deadEnd', restart: 'own', isRepeated: true });
	});
});

describe('the keys of a note', () => {
	const kindsOf = (...says: string[]): unknown[] =>
		lessonOf(...says.map((say, i) => step(`s${i}`, ['ls'], 'false', say))).steps.map(
			(one) => checksOf(one)[0]!.else[0]!.kind
		);

	it('decide its kind, whatever it says', () => {
		expect(kindsOf('It is still starting.', 'Run `docker service rm web`.')).toEqual([undefined, undefined]);
		expect(kindsOf('Have a coffee.\n    waiting: true')).toEqual(['waiting']);
	});

	it.each([
		['waiting: soon', '`waiting` must be true or false'],
		['waiting: true\n    restart: true', "can't have both `waiting` and `restart`"],
		['silent: true', "a `silent` item can't have a `say`"]
	])('are checked: %j', (keys, message) => expect(() => kindsOf(`Text\n    ${keys}`)).toThrow(message));

	it.each([
		['restart', 'ls', 'asked'],
		['removes', 'docker service rm web', undefined],
		['waiting', 'docker service rm web', 'blocking']
	])('with `%s`, make `%s` lead to the obstacle %s', (key, text, kind) => {
		const own = lessonOf(
			step('create', ['docker service create -d --name web nginx'], 'services.web.running == 1'),
			step('scale', ['docker service scale -d web=2'], 'services.web.running == 2', `Text\n    ${key}: true`)
		);
		const play = TerminalPlay.at(own, 1);
		play.type([{ type: 'command', node: 'mgr1', text }]);
		expect(new CuriousLearner(play).obstacle()?.kind).toBe(kind);
	});
});

it('the simulated "curious learner" reports a step that can\'t be finished', () => {
	const broken = lessonOf(step('one', ['docker node ls'], 'services.size() == 1', 'Look again.'));
	expect(testCurious(broken, [1]).problems).toEqual([expect.stringMatching(/in play 1, .* and reads: Look again\./)]);
});
