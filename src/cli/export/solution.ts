import type { Lesson, LessonCommand } from '../../core/lesson/lesson-types.ts';
import { COMMAND_LIMIT_MS, playNow, resultOf, type Play } from '../../core/lesson/run/player.ts';
import { playSteps, WorldMachines } from '../../core/lesson/run/world-machines.ts';
import type { Recording } from '../../core/world/recording.ts';
import type { RunResult, World } from '../../core/world/world.ts';
import { LessonPlay } from '../lessons/play.ts';

/** Between two letters, and before a command is sent. */
const KEY_MS = 40;
const ENTER_MS = 400;
/** How long somebody looks at what a program says before typing the next line to it. */
const LINE_MS = 2300;

/**
 * Plays a lesson's solution from beginning to end.
 * @param isTyped whether its commands are typed into the terminals, as a person would
 */
export function solutionRecording(lesson: Lesson, isTyped: boolean): Recording {
	const { world, runner } = new LessonPlay(lesson);
	const machines = isTyped ? new TypedMachines(world) : new WorldMachines(world);
	playNow(playSteps(lesson, lesson.steps.length, machines, runner));
	// So that the last output can be read.
	playNow(machines.wait(1000));
	return world.recording();
}

/** A world whose commands are typed letter by letter. What they print stays in the terminals. */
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
