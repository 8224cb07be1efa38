// Tests that viewing a past moment of a session shows exactly the state that the session had at that time.
import { afterAll, expect, it } from 'vitest';
import { Driver } from '../../../../src/app/simulation/worker/driver.ts';
import { loadWorldFactory } from '../../../../src/app/simulation/worker/world-factory.ts';
import type { PastState } from '../../../../src/app/simulation/worker/protocol.ts';
import { fillCommand } from '../../../../src/core/lesson/script/placeholders.ts';
import type { Lesson } from '../../../../src/core/lesson/lesson-types.ts';
import { createRng, type Rng } from '../../../../src/core/sim/rng.ts';
import { ClusterView, type SeenEvent } from '../../../../src/core/view/cluster.ts';
import { reviveView } from '../../../../src/core/view/revive.ts';
import { readLesson } from '../../../../src/site/find-lessons.ts';
import { LessonPlay } from '../../../../src/cli/lessons/play.ts';
import { textAlternativesOf } from '../../../course/claims/text-alternatives.ts';
import { guidedLessons } from '../../../course/guided.ts';
import { byTier } from '../../../support/tiers.ts';

const SEED = Number(process.env['SEED'] ?? 1);
const LIVES = [
	'pi-swarm-mode',
	'ship-stack',
	...byTier([], ['access-mesh', 'deep-dive-managers', 'quick-start-services', 'access-updates'])
];
const MOMENTS = byTier(36, 200);
/** How many of the sampled moments are also tested by branching from them. Each branch needs a replay from the start. */
const BRANCHES = 12;

interface Moment {
	t: number;
	hash: string;
	texts: Record<string, string>;
	alternatives: string[];
	steps: string;
}

const { files, course } = guidedLessons();
let looks = 0;
let branches = 0;

/** Types the lesson's commands with pauses, and takes snapshots at random moments. */
function live(lesson: Lesson, rng: Rng): { play: LessonPlay; moments: Moment[] } {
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
		const place = moments.length < MOMENTS ? moments.length : rng.int(++seen + MOMENTS);
		if (place < MOMENTS)
			moments[place] = {
				t: sim.now,
				hash: sim.trace.hash(),
				texts: Object.fromEntries(texts),
				alternatives: textAlternativesOf(view, sim.now),
				steps: JSON.stringify(runner.state)
			};
		// Advance the clock, so that the next input isn't part of this snapshot's millisecond.
		sim.runUntil(sim.now + 1);
	};
	// A page doesn't get the heartbeats from before it started, so it only knows the election timers after the next one.
	sim.runUntil(sim.now + 1500);
	for (const [index, { solutions }] of lesson.steps.entries()) {
		play.enter(index);
		for (const action of solutions[0]?.actions ?? []) {
			if (action.type === 'fault') world.fault(action.text);
			if (action.type === 'change') play.attempt({ actions: [action] });
			const { node, text } = action.type === 'command' ? action : { node: '', text: '' };
			for (const key of node === '' ? '' : `${fillCommand(text, node, view).replace(/\\\n/g, ' ')}\r`) {
				world.terminal(node).input(key);
				pause(120);
			}
			for (let i = 0; i < 6; i++) pause(2000);
		}
	}
	return { play, moments };
}

/** Replays a whole recording in a new driver, as after a reload. */
async function replayed(play: LessonPlay, lesson: Lesson): Promise<Driver> {
	let now = 0;
	const page = new ClusterView();
	const driver = new Driver(loadWorldFactory, {
		clock: () => now++,
		after(_ms, run) {
			const timer = setImmediate(run);
			return () => clearImmediate(timer);
		},
		post(message) {
			if (message.type === 'frame') for (const event of message.events) page.apply(event);
		}
	});
	await driver.start({ recording: play.world.recording(), lesson, playing: false, speed: 1 });
	driver.pause();
	const { view, sim } = play.world;
	await expect.poll(() => page.now).toBe(view.now);
	expect(textAlternativesOf(page, sim.now)).toEqual(textAlternativesOf(view, sim.now));
	return driver;
}

function compare(past: PastState, view: ClusterView, moment: Moment, where: string): void {
	expect(JSON.stringify(past.lesson), where).toBe(moment.steps);
	expect(textAlternativesOf(view, moment.t), where).toEqual(moment.alternatives);
	// Compare only the end of the output, because the first prompt may have been printed before the test started listening.
	for (const [machine, text] of Object.entries(moment.texts))
		expect(past.output[machine]!.endsWith(text), `${machine}, ${where}`).toBe(true);
}

it.each(LIVES)(`%s: restores ${MOMENTS} random moments, and branches from ${BRANCHES}`, async (id) => {
	const lesson = readLesson(
		files.find((file) => file.id === id && file.language === 'en')!,
		course
	);
	const rng = createRng(`${SEED}/${id}`);
	const { play, moments } = live(lesson, rng);
	expect(moments).toHaveLength(MOMENTS);
	const driver = await replayed(play, lesson);
	const machines = lesson.cluster.machines.map(({ name }) => name);
	let shown: { t: number; view: ClusterView } | undefined;
	for (const moment of moments) {
		const where = `at ${moment.t} ms, seed ${SEED}`;
		const past = driver.look({ at: moment.t, machines, ...(shown && { since: shown.t }) });
		expect(past.t).toBe(moment.t);
		if (past.view) shown = { t: past.t, view: reviveView(past.view) };
		else {
			shown!.t = past.t;
			past.events!.forEach((event: SeenEvent) => shown!.view.apply(event));
		}
		compare(past, shown!.view, moment, where);
		looks++;
	}
	const later = moments.toSorted((a, b) => b.t - a.t).filter((_, i) => i % Math.ceil(MOMENTS / BRANCHES) === 0);
	for (const moment of later) {
		const past = await driver.branch(moment.t);
		expect(driver.hash()).toBe(moment.hash);
		compare(past, reviveView(past.view!), moment, `branch at ${moment.t} ms, seed ${SEED}`);
		branches++;
	}
});

afterAll(() => {
	expect(looks).toBe(LIVES.length * MOMENTS);
	expect(branches).toBe(LIVES.length * BRANCHES);
	console.log(`${looks} moments and ${branches} branches, as when they were lived through`);
});
