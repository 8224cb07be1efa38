import { expect, test } from 'vitest';
import { parseLesson } from '../../src/core/lesson/parse/parse.ts';
import { recordedLesson } from '../../src/core/lesson/draft/record.ts';
import { formatAction } from '../../src/core/lesson/lesson-types.ts';
import { numberedMachines, DEFAULT_NETWORK } from '../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION, type Recording } from '../../src/core/world/recording.ts';
import { World } from '../../src/common/eager-world.ts';
import { testLesson } from '../../src/cli/lessons/test.ts';
import { textsIn } from '../../src/languages/all.ts';
import { COMPLETE_LANGUAGES, type Language } from '../../src/core/locale/languages.ts';

/** A recorded session in a sandbox with one manager and one worker. */
const PLAYED: Recording = {
	version: RECORDING_VERSION,
	seed: 3,
	era: '28.2',
	cluster: { machines: numberedMachines(1, 1), formed: true, network: DEFAULT_NETWORK },
	lesson: '',
	inputs: [
		{ t: 20_000, type: 'key', machine: 'mgr1', data: 'docker service create -d --name web --replicas 2 nginx\r' },
		{ t: 45_000, type: 'key', machine: 'mgr1', data: 'docker node update --availability drain wrk1\r' },
		{ t: 70_000, type: 'fault', text: 'power off wrk1' }
	],
	end: 100_000
};
const lessonOf = (language: Language): string =>
	recordedLesson(PLAYED, new World(PLAYED), textsIn(language).authoring.recorded);
const parsed = (language: Language) =>
	parseLesson(lessonOf(language), 'recorded', language, 'recorded.md', { chapter: '' });

test('a sandbox session becomes a lesson, with its commands in steps and goals that pass', () => {
	const lesson = parsed('en');
	expect(lesson.steps.map((step) => step.solutions[0]!.actions.map(formatAction))).toEqual([
		['mgr1$ docker service create -d --name web --replicas 2 nginx', '# wait 25s'],
		['mgr1$ docker node update --availability drain wrk1', '# wait 25s'],
		['# fault power off wrk1']
	]);
	const report = testLesson(lesson, { seeds: 1 });
	expect(report.checks).toBe(3);
	// The draft has no predictions, because the author has to add those.
	expect(report.problems.filter((problem) => !problem.includes('no `predict`'))).toEqual([]);
});

test('the draft has the same solutions in both languages', () => {
	const [en, zh] = COMPLETE_LANGUAGES.map(parsed);
	expect(zh!.steps.map((step) => step.solutions)).toEqual(en!.steps.map((step) => step.solutions));
	expect(lessonOf('zh-CN')).toContain('让 `web` 运行 2 个任务');
});

test('reports an unnecessary command in a solution', () => {
	const text = lessonOf('en').replaceAll('mgr1$ docker node update', 'mgr1$ docker node ls\nmgr1$ docker node update');
	const lesson = parseLesson(text, 'recorded', 'en', 'recorded.md', { chapter: '' });
	const { mutations, needless } = testLesson(lesson, { seeds: 0, mutate: () => true });
	expect(mutations).toBe(3);
	expect(needless).toEqual([expect.stringContaining('without `mgr1$ docker node ls`')]);
});
