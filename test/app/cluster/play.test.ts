// Tests the commands behind the picture's controls, the margin beside the rows, and the start page's live swarm.
import { describe, expect, it } from 'vitest';
import { overlap, type Box } from '../../../src/app/cluster/diagrams/layout/boxes.ts';
import { rowControls } from '../../../src/app/cluster/diagrams/play/controls.ts';
import { marginLayout, marginWidth } from '../../../src/app/cluster/diagrams/play/margin-layout.ts';
import { replicasLayout } from '../../../src/app/cluster/diagrams/replicas/replicas-layout.ts';
import { sceneOf } from '../../../src/app/cluster/diagrams/replicas/scene.ts';
import { typeCommand } from '../../../src/app/cluster/faults/type-command.ts';
import { commandOf, typistFor } from '../../../src/common/move-command.ts';
import { EMPTY_MARGIN, questionMargin, drawnShapesOf } from '../../../src/app/cluster/play/step-margin.ts';
import { toyCaption, toyRecording } from '../../../src/app/page/contents/demo/toy-state.ts';
import type { Session } from '../../../src/app/simulation/session/session.svelte.ts';
import { packAttempt, unpackAttempts } from '../../../src/classroom/progress/attempts.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { World } from '../../../src/common/eager-world.ts';
import { replayAttempts } from '../../../src/core/grading/replay.ts';
import { predictionsOf } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { playNow } from '../../../src/core/lesson/run/player.ts';
import { LANGUAGES } from '../../../src/core/locale/languages.ts';
import type { Move } from '../../../src/core/view/move.ts';
import { replicasView } from '../../../src/core/view/replicas/replicas.ts';
import { demo } from '../../../src/languages/en/demo.ts';
import { CLUSTER_TEXTS } from '../../../src/languages/narration/cluster-texts.ts';
import { Typist } from '../../support/typist.ts';
import { layoutProblems } from './diagrams/replicas-problems.ts';

const fence = (kind: string, ...lines: string[]): string => ['```' + kind, ...lines, '```', ''].join('\n');
const step = (id: string, commands: string[], check: string, before = ''): string =>
	`## ${id} {#${id}}\n${before}${fence('console', ...commands)}${fence('check', 'goal: Done', check)}`;
const LESSON = parseLesson(
	[
		'---\nformat: 1\ntitle: Web\nsummary: A service.\ncluster: { managers: 3, workers: 2 }\n---',
		step('create', ['mgr1$ docker service create --name web --replicas 4 -p 8080:80 nginx'], "that: converged('web')"),
		step(
			'scale',
			['mgr1$ docker service scale web=5'],
			'draw: { tasks: { web: { wrk1: 1+, wrk2: 1 } }, managers: 3 }',
			fence('predict', 'ask: Where?', 'point: node', 'of: web', 'because: Why.')
		),
		step('request', ['mgr1$ curl wrk1:8080'], "that: requests.exists(r, r.ok && r.via == 'wrk1')"),
		step('visit', ['mgr1$ visitors 8080'], 'that: visitors.served > 3'),
		step('depose', ['mgr2$ fault power off mgr1'], "that: swarm.quorum && swarm.leader != 'mgr1'"),
		step('split', ['mgr2$ fault partition wrk2'], 'that: swarm.split'),
		step('heal', ['mgr2$ fault heal'], 'that: "!swarm.split"')
	].join('\n'),
	'web',
	'en',
	'web/en.md',
	{ chapter: '' }
);
const MACHINES = LESSON.cluster.machines.map(({ name }) => name);
const learner = (): Typist => new Typist(LESSON, { name: 'Ops', lessons: ['web'], size: 100, due: 60_000 }, 'Ana');

it('a lesson that is played in the picture gets the same mark as a typed one', () => {
	const moves: Move[] = [
		{ kind: 'scale', service: 'web', from: 4, to: 5 },
		{ kind: 'request', machine: 'wrk1', port: 8080 },
		{ kind: 'visitors', port: 8080, perSecond: 5 },
		{ kind: 'power', machine: 'mgr1', turnsOn: false },
		{ kind: 'split', machines: ['wrk2'] },
		{ kind: 'heal' }
	];
	const pressed = learner().solve(0, 1);
	const input = (machine: string, keys: string): void => pressed.world.terminal(machine).input(keys);
	const session = { input, terminals: { fromButtons: new Set(), screens: { type: input } } } as unknown as Session;
	for (const [i, move] of moves.entries()) {
		pressed.enter(i + 1);
		typeCommand(session, typistFor(move, pressed.world.view, MACHINES)!, commandOf(move, '29'));
		pressed.until(() => false, 15_000);
		pressed.untilDone();
	}
	expect(
		pressed.world.view.commands.slice(1).map(({ machine, line, code }) => `${machine}$ ${line} → ${code}`)
	).toEqual([
		'mgr1$ docker service scale -d web=5 → 0',
		'mgr1$ curl -m 3 wrk1:8080 → 0',
		'mgr1$ visitors 8080 --every 200ms → 0',
		'mgr2$ fault power off mgr1 → 0',
		'mgr2$ fault partition wrk2 → 0',
		'mgr2$ fault heal partition → 0'
	]);
	const [byPicture, byKeys] = [pressed, learner().solve()].map(({ kept, lesson }) => {
		const createWorld = (beginning: typeof kept.recording): World => new World(beginning);
		const { rhythm: _, ...mark } = playNow(
			replayAttempts(LESSON, lesson.seed, unpackAttempts([packAttempt(kept)]), { createWorld })
		);
		return mark;
	});
	expect(byPicture).toEqual(byKeys);
	expect(byPicture).toMatchObject({ done: LESSON.steps.map(({ id }) => id), assisted: [], doubts: [] });
});

it('scales on a manager that has a quorum, and on any manager if none has', () => {
	const pressed = learner().solve(0, 1);
	const typistAfter = (fault: string): string | undefined => {
		pressed.world.fault(fault);
		pressed.until(() => false, 45_000);
		return typistFor({ kind: 'scale', service: 'web', from: 4, to: 5 }, pressed.world.view, MACHINES);
	};
	expect(typistAfter('partition mgr1')).toBe('mgr2');
	expect(typistAfter('power off mgr3')).toBe('mgr1');
});

describe.each(LANGUAGES)('in %s, the margin and the controls', (language) => {
	const texts = CLUSTER_TEXTS[language];
	const { world, runner } = learner().solve(0, 2);
	const [scale, state] = [LESSON.steps[1]!, runner.state.steps[1]!];
	const question = predictionsOf(scale)[0]!;
	const margins = [
		questionMargin({ question, guess: undefined, result: undefined }, world.view, texts),
		questionMargin({ question, guess: 0, result: state.verdicts[0] }, world.view, texts),
		{ ...EMPTY_MARGIN, shapes: drawnShapesOf(scale, [0], state) }
	];
	it('give each button for a side a name of its own', () => {
		const sides = {
			...question,
			point: { ...question.point!, at: 'side' as const, targets: [['mgr1'], ['wrk1', 'wrk2']] }
		};
		const { pointers } = questionMargin({ question: sides, guess: undefined, result: undefined }, world.view, texts);
		expect(new Set([...pointers.values()].map((one) => one.is === 'choice' && one.name)).size).toBe(3);
	});

	const isWithin = (part: Box, { x, y, width, height }: Box): boolean =>
		part.x >= x && part.y >= y && part.x + part.width <= x + width && part.y + part.height <= y + height;

	it.each([
		{ width: 974, height: 316, fills: true },
		{ width: 574, height: 316, fills: true },
		{ width: 390, height: 180 }
	])('have their words, and cover no others at $width px', (space) => {
		const view = replicasView(world.view, () => 'worker');
		const scene = sceneOf(view, { now: view.now, texts });
		const options = { ...space, texts, aside: marginWidth(space.width), scaled: view.services[0]!.id };
		const layout = replicasLayout([scene], options)(scene);
		expect(layoutProblems(layout)).toEqual([]);
		const items = margins
			.map((one) => marginLayout(one, layout.frame, texts))
			.flatMap((one) => [...one.pointers, ...one.shapes]);
		expect(items).toHaveLength(5 + 5 + 3);
		for (const item of items) {
			expect(item.labels.map(({ text }) => text).join('')).not.toBe('');
			expect(item.labels.filter((label) => !isWithin(label, item))).toEqual([]);
			expect(layout.frame.rows.some((row) => overlap(row, item))).toBe(false);
		}
		const controls = rowControls(layout.frame, () => false);
		expect(controls.map(({ isAtRest }) => isAtRest)).toEqual(Array.from({ length: 9 }, () => false));
		expect(controls.filter((control) => !isWithin(control, { x: 0, y: 0, ...layout }))).toEqual([]);
	});
});

it('a machine that has left the swarm twice has one power switch', () => {
	const play = new LessonPlay(LESSON);
	const lines = [
		'docker swarm leave',
		'docker swarm join --token {{worker-token}} mgr1:2377',
		'sleep 1; docker swarm leave'
	];
	play.attempt({ actions: lines.map((text) => ({ type: 'command', node: 'wrk1', text })) });
	const texts = CLUSTER_TEXTS.en;
	const view = replicasView(play.world.view, () => 'worker');
	const scene = sceneOf(view, { now: view.now, texts });
	const { frame } = replicasLayout([scene], { width: 974, height: 316, texts })(scene);
	expect(frame.rows).toHaveLength(6);
	expect(rowControls(frame, () => false).filter(({ key }) => key === 'power wrk1')).toHaveLength(1);
});

it("the start page's swarm says what's happening, and its panel only what the managers know", () => {
	const recording = toyRecording();
	const world = new World(recording);
	world.sim.runUntil(recording.end);
	const captionsAfter = (fault: string): string[] => {
		world.fault(fault);
		const captions = Array.from(
			{ length: 600 },
			() => (world.sim.runUntil(world.sim.now + 100), toyCaption(world.view, demo))
		);
		return captions.filter((caption, i) => caption !== captions[i - 1]);
	};
	const { toy } = demo;
	expect(toyCaption(world.view, demo)).toBe(toy.well);
	expect(world.view.visitors.get('80')!.tally).toMatchObject({
		failed: 0,
		served: expect.toSatisfy((n: number) => n > 5)
	});

	world.fault('power off wrk1');
	world.sim.runUntil(world.sim.now + 1000);
	const texts = CLUSTER_TEXTS.en;
	const scene = sceneOf(
		replicasView(world.view, () => 'worker'),
		{ now: world.sim.now, texts }
	);
	const { panel } = replicasLayout([scene], { width: 974, height: 316, texts })(scene);
	expect(panel.services[0]!.labels.map(({ text }) => text)).toEqual(['web', '8 of 8', texts.replicas.asListed]);

	expect(captionsAfter('power off wrk1')).toEqual([toy.unnoticed('wrk1'), toy.replacing, toy.recovered('wrk1')]);
	expect(captionsAfter('power off mgr1')[0]).toBe(toy.electing);
	expect(captionsAfter('power off mgr2')).toEqual([toy.noMajority]);
});
