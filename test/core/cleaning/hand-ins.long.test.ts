import { afterAll, describe, expect, it } from 'vitest';
import { solutionRecording } from '../../../src/cli/export/solution.ts';
import { cleanAttempts } from '../../../src/core/cleaning/clean-attempts.ts';
import { findValues } from '../../../src/core/cleaning/find-values.ts';
import { stringsIn } from '../../../src/core/formats/strings-in.ts';
import type { Attempt, ReplayResult } from '../../../src/core/grading/attempt.ts';
import { editionName } from '../../../src/core/grading/edition.ts';
import { replayAttempts } from '../../../src/core/grading/replay.ts';
import { keystrokeSamples } from '../../../src/core/grading/rhythm.ts';
import { SIMULATION_NAME } from '../../../src/core/grading/simulation-name.ts';
import { checksOf, solutionOf, type Action, type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { playNow } from '../../../src/core/lesson/run/player.ts';
import { Knowledge } from '../../../src/core/redaction/setup/scan.ts';
import { withWholeFiles } from '../../../src/core/world/file-inputs.ts';
import type { Recording } from '../../../src/core/world/recording.ts';
import { COURSE, courseLesson } from '../../course/course.ts';
import { byTier } from '../../support/tiers.ts';
import { createWorld, leaksIn } from './learner.ts';

/** Returns the passwords in a lesson's solutions, without the swarm's own keys. */
const passwordsOf = ({ steps }: Lesson): string[] => [
	...new Set(
		stringsIn(steps.map(solutionOf))
			.flatMap((text) => findValues({ text, kind: 'command', name: '' }, new Knowledge()).hits)
			.flatMap(({ excerpt: { text } }) => (/[{}]|^SWM/.test(text) ? [] : text))
	)
];

const LESSONS = COURSE.files
	.filter(({ language }) => language === 'en')
	.map(courseLesson)
	.filter(
		(lesson) =>
			!lesson.incident && (passwordsOf(lesson).length > 0 || /docker login|htpasswd/.test(JSON.stringify(lesson.steps)))
	)
	.filter(({ id }) => byTier(['ship-secrets', 'quick-start-names'].includes(id), true));

const TRIED = ['Wrong4Login', 'Xk82mQ7vLp3Zr9w'];
const DETOUR = (node: string): Action[] => [
	{ type: 'command', node, text: 'docker login -u ada', typed: [TRIED[0]!] },
	{ type: 'command', node, text: `printf ${TRIED[1]} | docker secret create mine -; docker secret rm mine` }
];

/** Returns the lesson as a learner plays it who tries their own passwords, and chooses one wherever the lesson lets them. */
function withOwnPasswords(lesson: Lesson): { played: Lesson; own: string[] } {
	const fixed = JSON.stringify([lesson.cluster, lesson.steps.map(checksOf), lesson.steps.map(({ always }) => always)]);
	const free = passwordsOf(lesson).filter((password) => !fixed.includes(password) && password !== 'swarmlab');
	const own = free.map((_, i) => `Vq${i}-own7Zebra${i}`);
	const steps = lesson.steps.map((step, index) => {
		const text = free.reduce((all, password, i) => all.replaceAll(password, own[i]!), JSON.stringify(solutionOf(step)));
		const actions = [
			...(JSON.parse(text) as Action[]),
			...(index === 0 ? DETOUR(lesson.cluster.machines[0]!.name) : [])
		];
		return { ...step, solutions: [{ actions, line: 0 }] };
	});
	return { played: { ...lesson, steps }, own: [...own, ...TRIED] };
}

/** Delays each key a little, as a person does. The keys keep their order. */
const unevenly = (recording: Recording): Recording => ({
	...recording,
	inputs: recording.inputs.map((input, i, all) =>
		input.type === 'key' && input.data !== '\r' && all[i + 1]?.t === input.t + 40
			? { ...input, t: input.t + (i % 2) * (10 + ((i * 7) % 29)) }
			: input
	)
});

const textOf = ({ inputs, cluster }: Recording): string =>
	withWholeFiles(inputs, cluster)
		.map((input) => (input.type === 'key' ? input.data : JSON.stringify(input)))
		.join('');

describe("a hand-in with the learner's own passwords", () => {
	const asked: string[] = [];
	afterAll(() =>
		console.log(`The learner would be asked in ${asked.length} of ${LESSONS.length} lessons. ${asked.join(', ')}`)
	);

	it('is tried in some lessons', () => expect(LESSONS.length).toBeGreaterThan(1));

	it.each(LESSONS)('earns the same marks in $id, and a copy is still noticed', (lesson) => {
		const { played, own } = withOwnPasswords(lesson);
		const recording = unevenly(solutionRecording(played, true));
		const done = lesson.steps.map(({ id }) => id);
		const attempt: Attempt = { recording, done, edition: editionName(lesson), simulation: SIMULATION_NAME };
		const grade = (one: Attempt): ReplayResult => playNow(replayAttempts(lesson, lesson.seed, [one], { createWorld }));
		const work = [{ lesson, editions: [], seed: lesson.seed, attempts: [attempt] }];
		let handedIn = cleanAttempts(work, { createWorld });
		expect(handedIn.values.map(({ value }) => value).sort()).toEqual(own.toSorted());
		expect(leaksIn(textOf(handedIn.attempts[0]![0]!.recording), own)).toEqual([]);
		if (handedIn.needed.length > 0) {
			asked.push(lesson.id);
			handedIn = cleanAttempts(work, { createWorld, kept: handedIn.needed.map(({ value }) => value) });
		}
		const before = grade(attempt);
		expect(before.done.length).toBeGreaterThan(done.length / 2);
		expect(before.rhythm).not.toEqual([]);
		expect(grade(handedIn.attempts[0]![0]!)).toEqual(before);
		expect(keystrokeSamples([handedIn.attempts[0]![0]!.recording])).toEqual(before.rhythm);
	});
});
