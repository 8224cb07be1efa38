// Plays the core with detours, stops at random moments, and compares what the diagrams, their text versions and the
// line say with the simulation itself. `LESSON=id,id` chooses the lessons, `PLAYS=1,2` the detours, `SEED=n` the moments.
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { testCurious } from '../../../src/cli/lessons/curious/curious-learner.ts';
import { TerminalPlay } from '../../../src/cli/lessons/curious/terminal-play.ts';
import { solutionOf, type Action, type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import type { LessonPlay } from '../../../src/cli/lessons/play.ts';
import type { World } from '../../../src/core/world/world.ts';
import { isChosen } from '../chosen.ts';
import { courseLesson } from '../course.ts';
import { guidedLessons } from '../guided.ts';
import { Audit } from './audit.ts';
import { atEveryBeat } from './beats.ts';
import { spyOnSwarmNodes } from './reality.ts';

const PLAYS = process.env['PLAYS']?.split(',').map(Number) ?? [2];
const SEED = process.env['SEED'] ?? '1';
const SAMPLE = ['swarm-replicas', 'swarm-managers'];
/** Each of these kinds of claim must have been checked. */
const KINDS = [
	'machine',
	'raft',
	'quorum',
	'split',
	'count',
	'task',
	'update',
	'colour',
	'port',
	'request',
	'arrow',
	'beat',
	'why',
	'all succeed',
	'hanging',
	'visitors',
	'action',
	'log',
	'exchange',
	'timer',
	'history',
	'total',
	'reason',
	'version'
];
/** The largest share of texts that may be neither checked nor known to claim nothing. */
const MAX_UNRECOGNISED = 0.025;
const { core } = parse(readFileSync('lessons/course.yaml', 'utf8')) as { core: string[] };
const lessonOf = (id: string): Lesson =>
	courseLesson(guidedLessons().files.find((file) => file.id === id && file.language === 'en')!);

const run = (text: string): Action => ({ type: 'command', node: 'mgr1', text });
const fault = (text: string): Action => ({ type: 'fault', text });
const wait = (seconds: number): Action => ({ type: 'wait', ms: seconds * 1000 });
const curl = [run('curl -s wrk1:8080'), wait(3)];

/** Detours that the curious learner seldom takes. Each goes on from the end of the one before it. */
const DETOURS: Record<string, Action[]> = {
	'more requests after a prediction': [
		run(
			'docker service create --name web --replicas 2 -p 8080:80 --constraint node.role==worker --hostname web traefik/whoami'
		),
		...[curl, curl, curl, curl, curl].flat()
	],
	'updates that are rolled back, on request and after a failure': [
		run('docker service update --env-add COLOR=blue web'),
		run('docker service rollback web'),
		run('docker service update --update-failure-action rollback --entrypoint /missing web'),
		run('docker service ps web'),
		wait(10)
	],
	'visitors whose requests hang': [
		run('visitors 8080'),
		wait(5),
		fault('power off wrk2'),
		...[1, 2, 3].flatMap(() => [run('docker node ls'), wait(1)]),
		wait(30),
		run('visitors off')
	],
	'a leader that is cut off': [
		fault('power on wrk2'),
		run('docker service update --detach --constraint-rm node.role==worker web'),
		run('docker node promote wrk1 wrk2'),
		wait(10),
		fault('partition mgr1 | wrk1 wrk2'),
		wait(40)
	]
};

beforeAll(() => {
	const spy = spyOnSwarmNodes();
	return () => spy.mockRestore();
});

const audit = new Audit();

test('what the page says is true during detours that have left false marks behind', () => {
	const play = TerminalPlay.at(lessonOf('swarm-mesh'), 0);
	audit.watch(play, SEED, 3);
	play.type(Object.values(DETOURS).flat());
	expect(audit.falseClaims()).toEqual([]);
});

test('arrows and counts are true while every node forwards, and a node with a task stops', () => {
	const play = TerminalPlay.at(lessonOf('swarm-mesh'), 0);
	const look = audit.watch(play, SEED, 0);
	const looks = (count: number, seconds: number): void => {
		for (let i = 0; i < count; i++) {
			play.type([wait(seconds)]);
			look(false);
		}
	};
	play.type([run('docker service create --name web --replicas 3 -p 8080:80 traefik/whoami')]);
	play.type([run('for node in mgr1 wrk1 wrk2; do curl -s $node:8080; curl -s $node:8080; done')]);
	looks(1, 1);
	play.type([run('visitors 8080 --timeout 2s')]);
	looks(1, 15);
	play.type([fault('stop wrk2')]);
	looks(8, 3);
	play.type([fault('power off wrk1')]);
	looks(20, 1.5);
	expect(audit.falseClaims()).toEqual([]);
});

test('what the page says is true at every beat of slow motion', () => {
	const [play, twin] = [0, 1].map(() => TerminalPlay.at(lessonOf('swarm-mesh'), 0)) as [TerminalPlay, TerminalPlay];
	const look = audit.watch(play, SEED, 0);
	for (const one of [play, twin])
		one.type([
			run('docker service create --name web --replicas 3 -p 8080:80 traefik/whoami'),
			run('docker node promote wrk1 wrk2'),
			wait(10)
		]);
	const beatsOf = (act: (world: World) => void): string[] => {
		const beats: string[] = [];
		atEveryBeat([play.world, twin.world], act, 40_000, (beat) => {
			beats.push(beat.is);
			look(false, beat);
		});
		return beats;
	};
	const command = (line: string): string[] => beatsOf((world) => world.run('mgr1', line, () => {}));
	const breaking = (text: string): string[] => beatsOf((world) => void world.fault(text));
	expect(command('docker service scale web=4')).toEqual(['ask', 'answer']);
	expect(command('curl wrk1:8080; curl wrk2:8080; curl wrk1:81')).toEqual(['trip', 'trip', 'trip']);
	expect(breaking('partition mgr1 | wrk1 wrk2')).toEqual(expect.arrayContaining(['timeout', 'ask', 'answer']));
	expect(breaking('power off wrk1')).toContain('ask');
	expect(audit.falseClaims()).toEqual([]);
});

test.each(core.filter((id) => isChosen(id, SAMPLE)))('%s: what the page says is true at random moments', (id) => {
	const lesson = lessonOf(id);
	let worlds = 0;
	const begin = (play: LessonPlay): void => void audit.watch(play, `${SEED} ${id} ${worlds++}`, 1);
	// The curious learner doesn't play projects, so those are played by their solutions.
	if (lesson.project) {
		const play = TerminalPlay.at(lesson, 0);
		begin(play);
		for (const [index, step] of lesson.steps.entries()) {
			if (index > 0) play.enter(index);
			play.type(solutionOf(step));
			play.untilDone();
		}
	} else testCurious(lesson, PLAYS, { begin });
	expect(audit.falseClaims()).toEqual([]);
});

afterAll(() => {
	console.log(audit.summary());
	for (const kind of KINDS) expect(audit.checked.get(kind) ?? 0, kind).toBeGreaterThan(0);
	for (const place of ['picture', 'text version', 'line'])
		expect(audit.places.get(place) ?? 0, place).toBeGreaterThan(0);
	expect(audit.unrecognisedShare).toBeLessThan(MAX_UNRECOGNISED);
});
