import { describe, expect, it } from 'vitest';
import { assignmentOf, type ClassPlan } from '../../../src/classroom/class-plan.ts';
import { packAttempt, unpackAttempts } from '../../../src/classroom/progress/attempts.ts';
import { assignedSeed } from '../../../src/core/grading/assignment.ts';
import type { Attempt, ReplayResult } from '../../../src/core/grading/attempt.ts';
import { editionName, editionOf } from '../../../src/core/grading/edition.ts';
import { replayAttempts, type ReplayOptions } from '../../../src/core/grading/replay.ts';
import { MAX_TRACE_EVENTS } from '../../../src/core/grading/replay-worlds.ts';
import { NO_WORK_LIMIT, WORK_LIMIT } from '../../../src/core/grading/work-limit.ts';
import { MILESTONES } from '../../../src/core/lesson/incident/incident.ts';
import { solutionOf, type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { playNow } from '../../../src/core/lesson/run/player.ts';
import { TEST_MARKS } from '../../../src/core/lesson/run/test-marks.ts';
import { DAY_MS, type Recording } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';
import { Typist, withPause } from '../../support/typist.ts';
import { findLessons, readLesson } from '../../../src/site/find-lessons.ts';

const step = (id: string, command: string, that: string): string =>
	`## ${id} {#${id}}\n\n\`\`\`console\n${command}\n\`\`\`\n\n\`\`\`check\ngoal: Done\nthat: "${that}"\nelse: [{ say: Not yet. }]\n\`\`\`\n`;
const lessonWith = (workers: number, ...steps: string[]): Lesson =>
	parseLesson(
		[
			`---\nformat: 1\ntitle: Web\nsummary: A service.\nsource: none\nera: "29"\ncluster: { managers: 1, workers: ${workers} }\n---\n`,
			...steps
		].join('\n'),
		'web',
		'en',
		'web/en.md',
		{ chapter: '' }
	);
const LESSON = lessonWith(
	1,
	step('create', 'mgr1$ docker service create -d --name web nginx', "'web' in services"),
	step('scale', 'mgr1$ docker service scale -d web=2', 'services.web.running == 2'),
	step('remove', 'mgr1$ docker service rm web', "!('web' in services)")
);
const ALL = ['create', 'scale', 'remove'];
const PLAN: ClassPlan = { name: 'Networks', lessons: ['web'], size: 100, due: 60_000 };

function replayed(
	attempts: readonly Attempt[],
	lesson = LESSON,
	more: Partial<ReplayOptions> = {}
): Omit<ReplayResult, 'rhythm'> {
	const seed = assignedSeed(assignmentOf(PLAN)!, 'Ana', lesson.id);
	const read = unpackAttempts(JSON.parse(JSON.stringify(attempts.map(packAttempt))));
	const replayer = {
		createWorld: (beginning: Recording) => new World(beginning),
		...more
	};
	const { rhythm: _, ...result } = playNow(replayAttempts(lesson, seed, read, replayer));
	return result;
}

const ana = (lesson: Lesson = LESSON): Typist => new Typist(lesson, PLAN, 'Ana');
const claiming = ({ kept }: Typist, done = ALL): Attempt => ({ ...kept, done });
const edited = (attempt: Attempt, change: Partial<Recording>): Attempt => ({
	...attempt,
	recording: { ...attempt.recording, ...change }
});
/** Returns a copy of the attempt that claims to come from an older simulation (the SIMULATION_NAME of commit 9d972808). */
const onOldSimulation = (attempt: Attempt): Attempt => ({ ...attempt, simulation: '91f6ad5ae2' });
const having = (...lessons: Lesson[]): Partial<ReplayOptions> => ({
	editions: lessons.map((lesson) => ({ version: 1, name: editionName(lesson), edition: editionOf(lesson) }))
});
const honest = ana().solve().kept;

describe('a lesson', () => {
	it('is confirmed step by step, and only as far as the recording goes', () => {
		expect(replayed([honest])).toEqual({ done: ALL, steps: ALL, assisted: [], doubts: [] });
		expect(replayed([claiming(ana().solve(0, 1))])).toMatchObject({
			done: ['create'],
			doubts: [{ kind: 'missed', steps: 2 }]
		});
	});

	it("is replayed with the recording's seed, and flagged if that isn't the learner's seed", () => {
		const { kept } = new Typist(LESSON, PLAN, 'Ben').solve();
		expect(replayed([kept])).toMatchObject({ done: kept.done, doubts: [{ kind: 'seed', seed: kept.recording.seed }] });
	});

	it('keeps its own seed if its author has fixed it', () => {
		const fixed = { ...LESSON, seedFixed: true };
		const { kept } = ana(fixed).solve();
		expect(kept.recording.seed).toBe(LESSON.seed);
		expect(replayed([kept], fixed)).toMatchObject({ done: ALL, doubts: [] });
	});

	it('gives no credit for tampering with the initial files', () => {
		const files = [{ machine: 'mgr1', path: '/root/go', text: 'docker service create -d --name web nginx\n' }];
		const cheat = ana({ ...LESSON, cluster: { ...LESSON.cluster, files } });
		cheat.begin();
		cheat.type([{ type: 'command', node: 'mgr1', text: 'bash go' }]).untilDone();
		expect(cheat.kept.done).toEqual(['create']);
		expect(replayed([cheat.kept])).toMatchObject({ done: [], doubts: [{ kind: 'edition' }] });
		expect(replayed([{ ...cheat.kept, edition: editionName(LESSON) }])).toMatchObject({
			done: [],
			doubts: [{ kind: 'machines' }, { kind: 'missed', steps: 1 }]
		});
	});

	it('detects any other change to the initial state', () => {
		const { cluster } = honest.recording;
		const changes: Partial<Recording>[] = [
			{ era: '20.10' },
			{ client: honest.recording.era },
			{ commandsTakeTimeFrom: 9e6 },
			{ cluster: { ...cluster, images: [{ name: 'nginx', tags: ['latest'], log: [], replies: {} } as never] } },
			{ cluster: { ...cluster, machines: [...cluster.machines, { name: 'more', role: 'worker', host: 99 }] } }
		];
		for (const change of changes)
			expect(replayed([edited(honest, change)]), JSON.stringify(change)).toMatchObject({
				done: ALL,
				doubts: [{ kind: 'machines' }]
			});
	});

	it("doesn't count the steps before a jump, unless another attempt has them", () => {
		const jumped = ana();
		for (const index of [0, 1]) {
			jumped.enter(index);
			jumped.attempt({ actions: [...solutionOf(LESSON.steps[index]!)] });
			jumped.untilDone();
		}
		jumped.solve(2);
		expect(jumped.kept.done).toEqual(['remove']);
		expect(replayed([claiming(jumped)])).toMatchObject({ done: ['remove'], doubts: [{ kind: 'missed', steps: 2 }] });
		expect(replayed([ana().solve(0, 2).kept, jumped.kept])).toMatchObject({ done: ALL, doubts: [] });
	});

	it("doesn't count a step that was skipped after a first try", () => {
		const skipped = ana()
			.solve(0, 1)
			.note('scale')
			.type([{ type: 'command', node: 'mgr1', text: 'docker service ls' }]);
		skipped.world.terminal('mgr1').input('\x05\x15docker service scale -d web=2\r');
		expect(skipped.untilDone()).toBe(true);
		expect(replayed([claiming(skipped.solve(2))]).done).toEqual(['create', 'remove']);
	});

	it("doesn't count a goal that's true because the steps before it were left out", () => {
		const early = ana().note('create').note('scale').note('remove');
		expect(early.untilDone()).toBe(true);
		expect(replayed([claiming(early)]).done).toEqual([]);
	});

	it('recognizes a step by its former ID', () => {
		const steps = LESSON.steps.map((one) => (one.id === 'scale' ? { ...one, id: 'grow', was: ['scale'] } : one));
		expect(replayed([honest], { ...LESSON, steps })).toMatchObject({ done: ['create', 'grow', 'remove'], doubts: [] });
	});

	it("refuses inputs that a learner couldn't have made", () => {
		const { inputs } = honest.recording;
		expect(
			replayed([edited(honest, { inputs: [{ t: 0, type: 'fault', text: 'repair' }, ...inputs] })]).doubts
		).toContainEqual({ kind: 'inputs' });
		const unknown = edited(honest, { inputs: [...inputs, { t: honest.recording.end, type: 'tick' } as never] });
		expect(replayed([unknown])).toMatchObject({ done: [], doubts: [{ kind: 'unreadable' }] });
	});

	it('stops replaying at the time limit, and keeps the steps confirmed so far', () => {
		const endless = edited(claiming(ana().solve(0, 1)), { end: 59 * DAY_MS });
		let looks = 0;
		expect(replayed([endless], LESSON, { limit: NO_WORK_LIMIT, isOverdue: () => ++looks > 500 })).toMatchObject({
			done: ['create'],
			doubts: [{ kind: 'slow' }]
		});
	});

	it('reports an internal error during the replay', () => {
		const createWorld = (): World => {
			throw new Error('a bug');
		};
		expect(replayed([honest], LESSON, { createWorld }).doubts).toEqual([{ kind: 'failed', message: 'Error: a bug' }]);
	});
});

describe('the work limit', () => {
	/** Replays the attempts, and also returns the worlds that the replay created. */
	function watched(attempts: Attempt[], lesson = LESSON, more: Partial<ReplayOptions> = {}) {
		const worlds: World[] = [];
		const createWorld = (beginning: Recording): World => {
			worlds.push(new World(beginning));
			return worlds.at(-1)!;
		};
		const result = replayed(attempts, lesson, { createWorld, ...more });
		return { ...result, worlds, events: worlds.reduce((sum, { sim }) => sum + sim.steps, 0) };
	}
	const within = (events: number): Partial<ReplayOptions> => ({ limit: { ...WORK_LIMIT, events } });
	const tested = (name: string): string =>
		step(name, `mgr1$ docker service create -d --name ${name} nginx`, `'${name}' in services`) +
		`\n\`\`\`check\ngoal: It scales\ntest: |\n  mgr1$ docker service scale -d ${name}=2\nthat: services.${name}.running == 2\nelse: [{ say: No. }]\n\`\`\`\n`;
	const CHALLENGES = lessonWith(0, tested('one'), tested('two'));

	it('includes work in copied worlds, and needs no copy for the last challenge', () => {
		const { kept } = ana(CHALLENGES).solve();
		const { done, worlds, events } = watched([kept], CHALLENGES);
		expect([done, worlds.length]).toEqual([['one', 'two'], 2]);
		expect(replayed([kept], CHALLENGES, within(events)).doubts).toEqual([]);
		expect(replayed([kept], CHALLENGES, within(worlds[0]!.sim.steps)).doubts).toEqual([{ kind: 'busy' }]);
	});

	it("doesn't count the last challenge if the page played its solution", () => {
		const skipped = ana(CHALLENGES).solve(0, 1).note('two');
		skipped.attempt({ actions: [...solutionOf(CHALLENGES.steps[1]!)] });
		skipped.note(TEST_MARKS.begun).note(TEST_MARKS.passed);
		expect(replayed([claiming(skipped, ['one', 'two'])], CHALLENGES).done).toEqual(['one']);
	});

	it('accepts a recording that lasts a few days, but refuses one of several weeks immediately', () => {
		expect(replayed([withPause(honest, 4 * DAY_MS)], LESSON, within(3000)).doubts).toEqual([{ kind: 'busy' }]);
		for (const attempts of [
			[withPause(honest, 30 * DAY_MS)],
			Array.from({ length: 10 }, () => withPause(honest, 3 * DAY_MS))
		]) {
			const { doubts, events } = watched(attempts);
			expect([doubts, events]).toEqual([[{ kind: 'long', days: 30 }], 0]);
		}
		const { doubts, worlds } = watched([withPause(honest, 30 * DAY_MS, 1)]);
		expect(doubts).toEqual([{ kind: 'long', days: 30 }]);
		expect(worlds[0]!.sim.now).toBeLessThan(15 * 60_000);
	});

	it("ignores recorded time that doesn't affect the mark", () => {
		const end = 59 * DAY_MS;
		const inputs = [...honest.recording.inputs, { t: end, type: 'key', machine: 'mgr1', data: 'l' } as const];
		for (const attempts of [
			[edited(honest, { end })],
			[edited(honest, { end, inputs })],
			[withPause(honest, 30 * DAY_MS), honest]
		])
			expect(replayed(attempts)).toMatchObject({ done: ALL, doubts: [] });
	});

	it('keeps the trace of a crash loop short, and the journal complete', () => {
		const typist = ana()
			.solve(0, 2)
			.type([
				{ type: 'command', node: 'mgr1', text: 'docker service create -d --replicas 4 alpine false' },
				{ type: 'wait', ms: 240_000 },
				{ type: 'command', node: 'mgr1', text: 'journalctl -u docker > /root/log' }
			])
			.solve(2);
		const { done, worlds } = watched([typist.kept]);
		expect(done).toEqual(ALL);
		expect(typist.world.sim.trace.retained.length).toBeGreaterThan(MAX_TRACE_EVENTS);
		expect(worlds[0]!.sim.trace.retained.length).toBeLessThan(MAX_TRACE_EVENTS);
		const log = typist.world.readFile('mgr1', '/root/log');
		expect(log).toContain('non-zero exit');
		expect(worlds[0]!.readFile('mgr1', '/root/log')).toBe(log);
	});
});

describe('after an update', () => {
	const parsed = lessonWith(
		2,
		step('start', 'mgr1$ docker service create -d --name api httpd', "'api' in services"),
		step('scale', 'mgr1$ docker service scale -d api=3', 'services.api.running == 3'),
		step('secret', 'mgr1$ echo x | docker secret create pw -', "'pw' in secrets"),
		step('stop', 'mgr1$ docker service scale -d api=0', 'services.api.desired == 0')
	);
	const today = { ...parsed, steps: parsed.steps.with(0, { ...parsed.steps[0]!, was: ['create'] }) };
	const earlier = ['start', 'scale', 'remove'];

	it("changes to text, diagrams and seeds don't create a new edition", () => {
		const steps = LESSON.steps.map((one) => ({
			...one,
			title: 'New',
			line: 99,
			blocks: [{ type: 'html', html: 'Hi' } as const, ...one.blocks]
		}));
		expect(editionName({ ...LESSON, steps, view: ['raft'], seed: 9 })).toBe(editionName(LESSON));
	});

	it('work is graded by the goals, steps and machines that it was done with', () => {
		expect(replayed([honest], today, having(LESSON))).toEqual({
			done: earlier,
			steps: earlier,
			assisted: [],
			doubts: []
		});
		expect(replayed([claiming(ana().solve(0, 1))], today, having(LESSON)).doubts).toEqual([
			{ kind: 'missed', steps: 2 }
		]);
	});

	it('steps that have been merged since still count one by one', () => {
		const merged = { ...LESSON, steps: [{ ...LESSON.steps[1]!, was: ['create'] }, LESSON.steps[2]!] };
		expect(replayed([honest], merged, having(LESSON))).toEqual({ done: ALL, steps: ALL, assisted: [], doubts: [] });
		expect(replayed([ana().solve(0, 1).kept], merged, having(LESSON))).toMatchObject({ done: ['create'], steps: ALL });
	});

	it('the mark comes from the edition in which the learner got furthest', () => {
		expect(replayed([honest, ana(today).solve(0, 1).kept], today, having(LESSON))).toMatchObject({
			steps: earlier,
			doubts: []
		});
		const steps = today.steps.map(({ id }) => id);
		expect(replayed([ana().solve(0, 1).kept, ana(today).solve().kept], today, having(LESSON))).toMatchObject({
			done: steps,
			steps,
			doubts: []
		});
	});

	it('a learner can continue with their original files and Docker version', () => {
		const files = [{ machine: 'mgr1', path: '/root/new', text: 'new' }];
		const newer: Lesson = { ...LESSON, era: '28.2', cluster: { ...LESSON.cluster, files } };
		expect(replayed([{ ...honest, edition: editionName(newer) }], newer, having(LESSON))).toMatchObject({
			done: ALL,
			doubts: []
		});
	});

	it("an unknown edition isn't a mismatch, and is graded against the current lesson", () => {
		expect(replayed([honest], today)).toMatchObject({ done: [], doubts: [{ kind: 'edition' }] });
		const invented = { ...claiming(ana().solve(0, 1)), edition: 'invented' };
		expect(replayed([invented])).toMatchObject({ done: ['create'], steps: ALL, doubts: [{ kind: 'edition' }] });
		expect(replayed([{ ...honest, edition: 'invented' }])).toMatchObject({ done: ALL, doubts: [] });
	});

	it('a different simulation version excuses missed goals, but not changed machines or unopened steps', () => {
		const idle = claiming(ana().solve(0, 1).note('scale'), ['create', 'scale']);
		expect(replayed([onOldSimulation(idle)])).toMatchObject({ done: ['create'], doubts: [{ kind: 'simulation' }] });
		expect(replayed([idle]).doubts).toEqual([{ kind: 'missed', steps: 1 }]);
		expect(replayed([onOldSimulation(claiming(ana().solve(0, 1)))]).doubts).toEqual([{ kind: 'missed', steps: 2 }]);
		expect(replayed([onOldSimulation(edited(honest, { era: '20.10' }))]).doubts).toEqual([{ kind: 'machines' }]);
	});

	it("a new release doesn't excuse missed goals if the simulation is unchanged", () => {
		const idle = edited(claiming(ana().solve(0, 1).note('scale'), ['create', 'scale']), { madeBy: '0.3.0' });
		const { simulation: _, ...unnamed } = idle;
		expect(replayed([idle]).doubts).toEqual([{ kind: 'missed', steps: 1 }]);
		expect(replayed([unnamed]).doubts).toEqual([{ kind: 'simulation' }]);
	});

	it("slower machine starts and slower goals don't lower the mark", () => {
		const createWorld = (beginning: Recording): World => {
			const world = new World(beginning);
			world.sim.runUntil(world.sim.now + 5000);
			return world;
		};
		const hasty = edited(honest, { end: honest.recording.inputs.at(-1)!.t });
		expect(replayed([onOldSimulation(hasty)], LESSON, { createWorld })).toMatchObject({ done: ALL, doubts: [] });
	});
});

describe('an incident', () => {
	const { files, course } = findLessons(['lessons/incident-old-prices']);
	const [incident, translated] = files.map((file) => readLesson(file, course)) as [Lesson, Lesson];
	const arrived = (): Typist => {
		const typist = ana(incident);
		typist.begin();
		return typist;
	};
	const { id } = incident.steps[0]!;

	it("counts if the fix passes the tests, in the teacher's language too", () => {
		expect(replayed([ana(incident).solve().kept], translated)).toEqual({
			done: [id],
			steps: [id],
			assisted: [],
			doubts: []
		});
	});

	it('has the causes and the history that it had when the learner began', () => {
		const { causes, history } = incident.incident!;
		const before = [{ type: 'command', node: 'mgr1', text: 'docker node ls' } as const, ...history.before];
		const today = {
			...incident,
			incident: { ...incident.incident!, causes: causes.toReversed(), history: { ...history, before } }
		};
		const { kept } = ana(incident).solve();
		for (const edition of [incident, today].map(editionName))
			expect(replayed([{ ...kept, edition }], today, having(incident))).toMatchObject({ done: [id], doubts: [] });
	});

	it("doesn't count just because the recording claims that it passed", () => {
		const { kept } = arrived().note(MILESTONES.fixed);
		expect(kept.done).toEqual([id]);
		expect(replayed([kept], incident)).toMatchObject({ done: [], doubts: [{ kind: 'missed', steps: 1 }] });
	});

	it('gives no credit for a forged history in which it was already fixed', () => {
		const cheat = arrived();
		cheat.type(solutionOf(cheat.lesson.steps[0]!)).note(id).note(MILESTONES.fixed);
		const { inputs } = cheat.kept.recording;
		const arrival = inputs.findIndex((input) => input.type === 'step' && input.step === id);
		expect(replayed([edited(cheat.kept, { inputs: inputs.toSpliced(arrival, 1) })], incident)).toMatchObject({
			done: [],
			doubts: [{ kind: 'machines' }, { kind: 'missed', steps: 1 }]
		});
	});

	it('is marked as "solution seen" if the debrief was opened first', () => {
		const curious = arrived().note(MILESTONES.debrief);
		curious.type(solutionOf(curious.lesson.steps[0]!)).note(MILESTONES.fixed);
		expect(replayed([curious.kept], incident)).toEqual({ done: [id], steps: [id], assisted: [id], doubts: [] });
	});
});
