import type { Lesson, LessonCommand } from '../../core/lesson/lesson-types.ts';
import { COMMAND_LIMIT_MS, playNow, resultOf, type Play } from '../../core/lesson/run/player.ts';
import { playSteps, WorldMachines } from '../../core/lesson/run/world-machines.ts';
import type { Recording } from '../../core/world/recording.ts';
import type { RunResult, World } from '../../core/world/world.ts';
import { LessonPlay } from '../lessons/play.ts';

/** Delay between keystrokes. */
const KEY_MS = 40;
const ENTER_MS = 400;
/** Pause before each line of input to an interactive program, so that viewers can read its output. */
const LINE_MS = 2300;

/**
 * Runs a lesson's whole solution, and returns the recording.
 * @param isTyped true to type the commands into the terminals key by key
 */
export function solutionRecording(lesson: Lesson, isTyped: boolean): Recording {
	const { world, runner } = new LessonPlay(lesson);
	const machines = isTyped ? new TypedMachines(world) : new WorldMachines(world);
	playNow(playSteps(lesson, lesson.steps.length, machines, runner));
	// Pause at the end, so that viewers can read the last output.
	playNow(machines.wait(1000));
	return world.recording();
}

/** Runs commands by typing them into the terminals key by key. Their output isn't captured. */
class TypedMachines extends WorldMachines {
	constructor(private readonly typedIn: World) {
		super(typedIn);
	}

	override *run(command: LessonCommand): Play<RunResult> {
		const { node, text, typed = [] } = command;
		if (/^fault\s/.test(text)) return yield* super.run(command);
		const { sim, view } = this.typedIn;
		const terminal = this.typedIn.terminal(node);
		const commands = (): typeof view.commands => view.commands.filter(({ machine }) => machine === node);
		const before = commands().length;
		yield* this.press(node, text.replaceAll('\n', '\r'));
		yield* this.wait(ENTER_MS);
		terminal.input('\r');
		for (const line of typed) {
			yield* this.wait(LINE_MS);
			if (line === '^C') terminal.input('\x03');
			else yield* this.press(node, `${line}\r`);
		}
		const limit = sim.now + COMMAND_LIMIT_MS;
		const isDone = (): boolean => commands().length > before && commands().every(({ code }) => code !== undefined);
		while (!isDone() && (sim.nextAt() ?? Infinity) < limit) sim.step();
		yield* this.wait(ENTER_MS);
		return resultOf(undefined);
	}

	private *press(machine: string, keys: string): Play {
		for (const key of keys) {
			this.typedIn.terminal(machine).input(key);
			yield* this.wait(KEY_MS);
		}
	}
}
