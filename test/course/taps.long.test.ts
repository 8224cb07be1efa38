// Plays the puzzle lessons as on a phone without its keyboard, and counts the taps. Cards are tapped, and every other
// command is put together from chips. browser/lessons/by-touch does the same with real taps, and also counts swipes.
import { expect, it } from 'vitest';
import { World } from '../../src/common/eager-world.ts';
import { solutionOf } from '../../src/core/lesson/lesson-types.ts';
import { attachRunner } from '../../src/core/lesson/run/attach-runner.ts';
import { lessonRecording } from '../../src/core/lesson/run/lesson-recording.ts';
import { playNow } from '../../src/core/lesson/run/player.ts';
import { playStep, WorldMachines } from '../../src/core/lesson/run/world-machines.ts';
import { chipsFor } from '../../src/core/world/chips.ts';
import { COURSE, courseLesson } from './course.ts';
import { cardFor, inChips, MAX_TAPS, TAPPED_LESSONS } from './taps.ts';

/** Counts the taps that build a command and run it. */
function tapsFor(world: World, machine: string, command: string): number {
	const wanted = inChips(command);
	const earlier = world.view.commands.map(({ line }) => line);
	let taps = 1;
	for (let line = ''; line.trim() !== wanted.trim(); taps++) {
		const lines = [...playNow(chipsFor(world, { machine, line, earlier })).map((chip) => chip.line), `${line} `];
		const [best] = lines.filter((one) => wanted.startsWith(one)).sort((a, b) => b.length - a.length);
		if (best === undefined) throw new Error(`no chip leads from "${line}" to "${command}"`);
		line = best;
	}
	return taps;
}

it.each(TAPPED_LESSONS)('no puzzle of %s needs more than 40 taps, and chips leave the world as it is', (id) => {
	const lesson = courseLesson(COURSE.files.find((file) => file.id === id && file.language === 'zh-CN')!);
	const world = new World(lessonRecording(lesson));
	const runner = attachRunner(world, lesson);
	const machines = new WorldMachines(world);
	const counts: Record<string, number> = {};
	for (const [index, step] of lesson.steps.entries()) {
		const actions = [...solutionOf(step)];
		// One tap for each question, and one for Next.
		let taps = step.blocks.filter(({ type }) => type === 'predict' || type === 'quiz').length + 1;
		let [isInTerminal, shown] = [false, 'mgr1'];
		const count = (): void => {
			const action = actions.shift()!;
			if (action.type !== 'command' && action.type !== 'fault') return;
			const isCard = cardFor(step, action) >= 0;
			if (isCard === isInTerminal) taps++;
			isInTerminal = !isCard;
			const machine = action.type === 'command' ? action.node : world.machines.find(({ isOn }) => isOn)!.hostname;
			const before = [world.sim.trace.count, world.sim.nextAt(), world.inputs.length];
			const command = action.type === 'fault' ? `fault ${action.text}` : action.text;
			taps += isCard ? 1 : Number(machine !== shown) + tapsFor(world, machine, command);
			shown = machine;
			expect([world.sim.trace.count, world.sim.nextAt(), world.inputs.length]).toEqual(before);
		};
		playNow(playStep(lesson, index, machines, runner, count));
		expect(runner.state.steps[index]!.done, step.id).toBe(true);
		counts[step.id] = taps;
	}
	console.log(
		`${id}: ${Object.entries(counts)
			.map((pair) => pair.join(' '))
			.join(', ')}`
	);
	expect(Math.max(...Object.values(counts))).toBeLessThanOrEqual(MAX_TAPS);

	const replay = new World(world.recording());
	attachRunner(replay, lesson);
	replay.sim.runUntil(world.sim.now);
	expect(replay.sim.trace.hash()).toBe(world.sim.trace.hash());
});
