// Tests reloading at random moments: between two keys, during a command, or during a fault. The stored session must restore
// exactly the same trace, and the same text in every terminal.
import { expect, it } from 'vitest';
import { packRecording } from '../../../src/classroom/progress/pack.ts';
import { unpackRecording } from '../../../src/classroom/progress/unpack.ts';
import { Driver } from '../../../src/app/simulation/worker/driver.ts';
import { loadWorldFactory } from '../../../src/app/simulation/worker/world-factory.ts';
import type { FromWorker } from '../../../src/app/simulation/worker/protocol.ts';
import { fillCommand } from '../../../src/core/lesson/script/placeholders.ts';
import type { Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { withoutSizeMarks } from '../../../src/core/shell/terminal/size-mark.ts';
import { createRng, type Rng } from '../../../src/core/sim/rng.ts';
import { readLesson } from '../../../src/site/find-lessons.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { guidedLessons } from '../../course/guided.ts';
import { byTier } from '../../support/tiers.ts';

const SEED = Number(process.env['SEED'] ?? 1);
const LIVES = [
	'pi-swarm-mode',
	'deep-dive-build',
	...byTier([], ['classic-swarm', 'quick-start-services', 'access-updates'])
];
const MOMENTS = byTier(6, 40);

interface Moment {
	stored: string;
	hash: string;
	texts: Record<string, string>;
	steps: string;
}

const { files, course } = guidedLessons();

/** Types the lesson's commands with pauses, and takes snapshots at random moments. */
function live(lesson: Lesson, rng: Rng): Moment[] {
	const play = new LessonPlay(lesson);
	const { world, runner } = play;
	const { sim, view } = world;
	const texts = new Map<string, string>();
	for (const { name } of lesson.cluster.machines)
		world.terminal(name).onOutput((text) => texts.set(name, (texts.get(name) ?? '') + text));
	const moments: Moment[] = [];
	let seen = 0;
	const pause = (most: number): void => {
		sim.runUntil(sim.now + 1 + rng.int(most));
		// Reservoir sampling gives every moment the same chance, without knowing their number in advance.
		const place = moments.length < MOMENTS ? moments.length : rng.int(++seen + MOMENTS);
		if (place >= MOMENTS) return;
		moments[place] = {
			stored: packRecording(world.recording()),
			hash: sim.trace.hash(),
			texts: Object.fromEntries(texts),
			steps: JSON.stringify(runner.state)
		};
	};
	for (const [index, { solutions }] of lesson.steps.entries()) {
		play.enter(index);
		for (const action of solutions[0]?.actions ?? []) {
			if (action.type === 'fault') world.fault(action.text);
			const { node, text } = action.type === 'command' ? action : { node: '', text: '' };
			if (rng.chance(0.1)) world.terminal(lesson.cluster.machines[0]!.name).resize(60 + rng.int(90), 10 + rng.int(30));
			if (rng.chance(0.1))
				world.browse({ url: `http://${lesson.cluster.network}${rng.int(9)}/`, method: 'GET', body: '' }, () => {});
			for (const key of node === '' ? '' : `${fillCommand(text, node, view).replace(/\\\n/g, ' ')}\r`) {
				world.terminal(node).input(key);
				pause(120);
			}
			pause(9000);
		}
	}
	return moments;
}

async function reload({ stored }: Moment, lesson: Lesson): Promise<Omit<Moment, 'stored'>> {
	const told: FromWorker[] = [];
	const real = { now: 0 };
	const driver = new Driver(loadWorldFactory, {
		clock: () => real.now++,
		after(_ms, run) {
			const timer = setImmediate(run);
			return () => clearImmediate(timer);
		},
		post: (message) => told.push(message)
	});
	await driver.start({ recording: unpackRecording(stored), lesson, playing: false, speed: 100 });
	const texts: Record<string, string> = {};
	for (const message of told)
		if (message.type === 'output')
			texts[message.machine] = (texts[message.machine] ?? '') + withoutSizeMarks(message.text);
	const state = told.findLast((message) => message.type === 'frame' && message.lesson);
	return {
		hash: driver.hash(),
		texts,
		steps: JSON.stringify(state?.type === 'frame' ? state.lesson : undefined)
	};
}

it.each(LIVES)(`%s: a reload at ${MOMENTS} random moments restores everything`, async (id) => {
	const lesson = readLesson(
		files.find((file) => file.id === id && file.language === 'en')!,
		course
	);
	const moments = live(lesson, createRng(`${SEED}/${id}`));
	expect(moments).toHaveLength(MOMENTS);
	for (const [i, moment] of moments.entries()) {
		const where = `moment ${i} of seed ${SEED}, at ${unpackRecording(moment.stored).end} ms`;
		const after = await reload(moment, lesson);
		expect({ hash: after.hash, steps: after.steps }, where).toEqual({ hash: moment.hash, steps: moment.steps });
		for (const [machine, text] of Object.entries(moment.texts)) {
			// Split off the start of the output, because the first prompt may have been printed before the test started listening.
			const [first = '', rest] = [
				after.texts[machine]?.slice(0, -text.length),
				after.texts[machine]?.slice(-text.length)
			];
			expect(rest, `${machine}, ${where}`).toBe(text);
			expect(first.replace(/^\S*root@\S+ \$\S* $/, ''), `${machine}, ${where}`).toBe('');
		}
	}
	const sizes = moments.map(({ stored }) => stored.length);
	console.log(`${id}: ${moments.length} reloads, up to ${Math.max(...sizes)} characters stored`);
});
