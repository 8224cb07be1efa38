// Tests that every action that `swarmlab lesson test` accepts also works in the page's autoplay and in exports.
import { expect, it } from 'vitest';
import { Driver } from '../../src/app/simulation/worker/driver.ts';
import { scheduleTimeout } from '../../src/app/simulation/worker/host.ts';
import { loadWorldFactory } from '../../src/app/simulation/worker/world-factory.ts';
import type { FromWorker } from '../../src/app/simulation/worker/protocol.ts';
import { lessonRecording } from '../../src/core/lesson/run/lesson-recording.ts';
import { solutionOf } from '../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../src/core/lesson/parse/parse.ts';
import { solutionRecording } from '../../src/cli/export/solution.ts';
import { LessonPlay } from '../../src/cli/lessons/play.ts';

const lessonWith = (line: string) =>
	parseLesson(
		`---
format: 1
title: Patience
summary: A solution that takes its time.
source: https://example.org/
cluster: { managers: 1, workers: 1 }
---

## Wait {#wait}

\`\`\`check
goal: The service is running
that: services.web.running == 1
\`\`\`

\`\`\`solution
${line}
mgr1$ docker service create --detach --name web nginx
\`\`\`

## Look {#look}

There it is.
`,
		'patience',
		'en',
		'en.md',
		{ chapter: '' }
	);

it.each([
	['# wait 1h', { type: 'wait', ms: 3_600_000 }],
	['# wait 1.5m', { type: 'wait', ms: 90_000 }],
	['# wait  500ms ', { type: 'wait', ms: 500 }],
	['# fault power off wrk1', { type: 'fault', text: 'power off wrk1' }]
])("`%s` in a solution does the same in tests, in the page's jump and in exports", async (line, action) => {
	const lesson = lessonWith(line);
	expect(solutionOf(lesson.steps[0]!)[0]).toEqual(action);

	const play = new LessonPlay(lesson);
	play.enter(0);
	play.attempt(lesson.steps[0]!.solutions[0]!);
	expect(play.untilDone()).toBe(true);
	play.enter(1);
	const { inputs } = play.world.recording();
	expect(inputs.find(({ type }) => type === 'run')!.t - inputs[0]!.t).toBe('ms' in action ? action.ms : 0);

	const posted: FromWorker[] = [];
	const driver = new Driver(loadWorldFactory, {
		clock: () => performance.now(),
		after: scheduleTimeout,
		post: (one) => posted.push(one)
	});
	await driver.start({ recording: lessonRecording(lesson), lesson, step: 1, playing: false, speed: 1 });
	expect(posted.filter(({ type }) => type === 'stopped')).toEqual([]);
	expect(driver.hash()).toBe(play.world.sim.trace.hash());

	expect(solutionRecording(lesson, false).inputs).toEqual(inputs);
});
