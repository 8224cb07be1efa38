import { describe, expect, it } from 'vitest';
import { packSession, unpackSession } from '../../../src/app/work/links/link-data.ts';
import { matchesLesson } from '../../../src/classroom/progress/unpack.ts';
import type { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { testLesson } from '../../../src/cli/lessons/test.ts';
import type { Attempt } from '../../../src/core/grading/attempt.ts';
import { editionName, editionOf } from '../../../src/core/grading/edition.ts';
import { replayAttempts } from '../../../src/core/grading/replay.ts';
import { lessonRecording } from '../../../src/core/lesson/run/lesson-recording.ts';
import type { Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { playNow } from '../../../src/core/lesson/run/player.ts';
import type { StepState } from '../../../src/core/lesson/run/runner.ts';
import { TEST_MARKS } from '../../../src/core/lesson/run/test-marks.ts';
import { readRecording } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';
import { Typist } from '../../support/typist.ts';

const fence = (name: string, ...lines: string[]): string => ['```' + name, ...lines, '```\n\n'].join('\n');
const CREATE = 'docker service create --name web nginx';
const FRAGILE = 'docker service create --name web --restart-condition none nginx';
const RUNS = fence('check', 'goal: Runs', 'that: services.web.running == 1', 'holds: true', 'else: [say: Stopped.]');
const LISTED = fence('check', 'goal: Listed', `that: programs.exists(p, p.name == 'docker node ls')`);
const SURVIVES = fence(
	'check',
	'goal: Survives',
	'test: |',
	'  leader$ docker kill {{container web}}',
	'  # wait 15s',
	'that: test.code == 0 && services.web.running == 1',
	'within: 0s',
	'else: [say: It stayed down.]'
);
const HEAD = '---\nformat: 1\ntitle: A\nsummary: B\nsource: https://example.com\ncluster: { managers: 1 }\n---\n';
const lessonOf = (...fences: string[]): Lesson =>
	parseLesson(
		`${HEAD}## Web {#web .challenge}\n\n${fences.join('')}${fence('solution', `mgr1$ ${CREATE}`)}`,
		'web',
		'en',
		'web/en.md',
		{ chapter: '' }
	);
const TESTED = lessonOf(RUNS, SURVIVES);

const begin = (lesson: Lesson): Typist =>
	new Typist(lesson, { name: 'Ops', lessons: ['web'], size: 100, due: 60_000 }, 'Ana').note('web');
const type = (play: Typist, ...lines: string[]): Typist =>
	play.type(lines.map((text) => ({ type: 'command', node: 'mgr1', text })));
const stateOf = ({ runner }: LessonPlay): StepState => runner.state.steps[0]!;

describe('a goal with `holds`', () => {
	it('has to be true when the others are reached, unlike a plain one', () => {
		const lines = [CREATE, 'docker service rm web', 'docker node ls'];
		const play = type(begin(lessonOf(RUNS, LISTED)), ...lines);
		expect(play.goals).toMatchObject([{ passed: false, say: 'Stopped.' }, { passed: true }]);
		expect(type(play, CREATE).untilDone()).toBe(true);
		expect(type(begin(lessonOf(RUNS.replace('true', 'false'), LISTED)), ...lines).untilDone()).toBe(true);
	});

	it("becomes unmet if it's broken after the last step, but the step stays complete", () => {
		const play = type(begin(lessonOf(RUNS)), CREATE, 'docker service rm web');
		expect(play.untilDone()).toBe(false);
		expect(play.kept.done).toEqual(['web']);
	});
});

describe('a goal with a `test`', () => {
	it('is tried on a copy, and again after the next command', () => {
		const play = type(begin(TESTED), FRAGILE);
		const { testRound } = stateOf(play);
		expect(play.untilDone()).toBe(false);
		expect(play.failure).toMatchObject({ goal: 1, say: 'It stayed down.' });
		expect(play.failure!.played[0]!.action).toHaveProperty('text', expect.stringMatching(/^docker kill \w{12}$/));
		expect(play.runner.snapshots().now.services['web']!.running).toBe(1);
		type(play, 'docker service update --restart-condition any web');
		expect(stateOf(play).testRound).toBeGreaterThan(testRound!);
		expect(play.untilDone()).toBe(true);
		expect(stateOf(play.copy()).done).toBe(true);
	});

	it("isn't reached by a state that's about to end", () => {
		const play = type(begin(TESTED), `${FRAGILE} sleep 20`);
		expect(play.untilDone()).toBe(false);
		expect(play.failure).toMatchObject({ goal: 0, say: 'Stopped.' });
	});

	it("is marked as untested on machines that can't be copied", () => {
		const play = begin(TESTED);
		play.runner.canBeCopied = false;
		expect(stateOf(type(play, FRAGILE))).toMatchObject({ done: true, checks: [{}, { isUntested: true }] });
	});

	it('rejects wrong attempts and accepts alternative solutions', () => {
		const problems = (more: string): string =>
			testLesson(lessonOf(RUNS, SURVIVES, fence('hint', 'Think.'), more), { seeds: 0 }).problems.join();
		expect(problems(fence('wrong', `mgr1$ ${FRAGILE}`, '# => stayed down'))).toBe('');
		expect(problems(fence('wrong', `mgr1$ ${CREATE}`, '# => stayed down'))).toContain('too weak');
		expect(problems(fence('solution alt', `mgr1$ ${FRAGILE}`))).toContain('It stayed down.');
	});

	it("requires another goal, and can't be combined with `holds`", () => {
		expect(() => lessonOf(SURVIVES)).toThrow('also needs a goal without a `test`');
		expect(() => lessonOf(RUNS, SURVIVES.replace('within: 0s', 'holds: true'))).toThrow("can't have `holds`");
	});
});

describe('grading', () => {
	const graded = (attempt: Attempt, today = TESTED, ...earlier: Lesson[]): string[] =>
		playNow(
			replayAttempts(today, attempt.recording.seed, [attempt], {
				createWorld: (beginning) => new World(beginning),
				editions: earlier.map((one) => ({ version: 1, name: editionName(one), edition: editionOf(one) }))
			})
		).done;

	it('repeats the test at the time at which it passed', () => {
		const play = type(begin(TESTED), FRAGILE);
		play.untilDone();
		type(play, 'docker service update --restart-condition any web').untilDone();
		expect(graded(type(play, 'docker service rm web').kept)).toEqual(['web']);
	});

	it.each([
		[FRAGILE, [TEST_MARKS.begun, TEST_MARKS.passed]],
		[FRAGILE, [TEST_MARKS.passed]],
		['true', [TEST_MARKS.begun, TEST_MARKS.passed]]
	])("doesn't trust `%s` with the marks %j", (line, marks) => {
		const { kept } = marks.reduce((play, mark) => play.note(mark), type(begin(TESTED), line));
		expect(kept.done).toEqual(['web']);
		expect(graded(kept)).toEqual([]);
	});

	it("uses the tests of the learner's edition", () => {
		const untested = lessonOf(RUNS);
		expect(graded(type(begin(untested), FRAGILE).kept, TESTED, untested)).toEqual(['web']);
		const forged = type(begin(TESTED), FRAGILE).note(TEST_MARKS.begun).note(TEST_MARKS.passed);
		expect(graded(forged.kept, untested, TESTED)).toEqual([]);
	});
});

it('continues saved machines and links of a lesson that has moved to other addresses', async () => {
	const moved = { ...TESTED, cluster: { ...TESTED.cluster, network: '192.168.1.' } };
	const recording = readRecording(JSON.stringify(lessonRecording(TESTED)));
	expect(matchesLesson(recording, moved)).toBe(true);
	const link = packSession({ recording, hash: '0', note: '', terminals: [] }, true);
	const opened = await unpackSession(link, () => Promise.resolve(lessonRecording(moved)));
	expect(opened.recording.cluster.network).toBe('10.0.0.');
});

it.each([
	['a state', SURVIVES, 15],
	['a command', SURVIVES.replace('docker kill {{container web}}', 'sleep 3; false'), 3]
])('knows when the test of %s failed, so that its film can stop there', (_, goal, seconds) => {
	const play = type(begin(lessonOf(RUNS, goal)), FRAGILE);
	expect(play.untilDone()).toBe(false);
	expect(Math.floor((play.failure!.at - play.failure!.from) / 1000)).toBe(seconds);
});
