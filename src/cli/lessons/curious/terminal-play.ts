import { environmentBefore } from '../../../core/lesson/guide/missing-actions.ts';
import { readFiles, saveAgain, writtenSince } from '../../../core/lesson/guide/own-files.ts';
import { hasTypedBefore, lastUndoableAction, ownStart, rewoundTo } from '../../../core/lesson/guide/undoable-action.ts';
import { waitsIn } from '../../../core/lesson/guide/waits.ts';
import type { Action, Lesson, LessonCommand } from '../../../core/lesson/lesson-types.ts';
import { COMMAND_LIMIT_MS, playActions, playNow, TIMED_OUT, type Play } from '../../../core/lesson/run/player.ts';
import { playSteps, WorldMachines } from '../../../core/lesson/run/world-machines.ts';
import { keysOf, keysOfCommand } from '../../../core/shell/terminal/keys.ts';
import type { CommandView } from '../../../core/view/cluster.ts';
import { TYPING_DELAY_MS, type RunResult } from '../../../core/world/run-queue.ts';
import { LessonPlay } from '../play.ts';

/** How long the learner watches a command that the page has called stuck, in virtual ms. */
const HANG_MS = 45_000;
/** The learner's pause after each command, in virtual ms. */
const PAUSE_MS = 250;

/** Plays a lesson as the page does: commands are typed into terminals, and can be interrupted and undone. */
export class TerminalPlay extends LessonPlay {
	private readonly typist = new Typist(this);

	/** Starts a lesson at a step, as "Start from our solution" does. */
	static at(lesson: Lesson, index: number): TerminalPlay {
		const play = new TerminalPlay(lesson);
		playNow(playSteps(lesson, index, play.machines, play.runner));
		play.enter(index);
		play.type(environmentBefore(lesson, index));
		return play;
	}

	type(actions: readonly Action[]): void {
		playNow(playActions(actions, this.typist));
	}

	/** Returns a new play that ends just before the last action up to the virtual time `until`. */
	undo(until: number): TerminalPlay {
		const recording = this.world.recording();
		const action = lastUndoableAction(recording, this.world.view.commands, until)!;
		return new TerminalPlay(this.lesson, rewoundTo(recording, action));
	}

	/** Like `undo`, but saves the learner's files again, as a trouble box's way back does. */
	goBack(until: number): TerminalPlay {
		const written = writtenSince(until, this.world.fileChanges(), this.lesson);
		const play = this.undo(until);
		playNow(saveAgain(playNow(readFiles(written, this.machines)), play.machines));
		return play;
	}

	/** Returns a new play at the learner's own start of the current step, as "Restart this step" does. */
	restartStep(): TerminalPlay {
		const recording = this.world.recording();
		const index = this.runner.state.current;
		const start = ownStart(recording.inputs, this.lesson, index)!;
		const play = new TerminalPlay(this.lesson, rewoundTo(recording, start));
		if (!hasTypedBefore(recording.inputs, start)) play.type(environmentBefore(this.lesson, index));
		return play;
	}
}

class Typist extends WorldMachines {
	constructor(private readonly play: LessonPlay) {
		super(play.world);
	}

	/** Types a command, and presses Ctrl-C if it hangs. The result has no output, because that goes to the terminal. */
	override *run({ node, text, typed = [] }: LessonCommand): Play<RunResult> {
		const { world } = this.play;
		const terminal = world.terminal(node);
		const before = world.view.commands.length;
		const own = (): CommandView[] => world.view.commands.slice(before).filter(({ machine }) => machine === node);
		const hasEnded = (): boolean => own().every(({ code }) => code !== undefined);
		const isStuck = (): boolean => !['slow', 'leader', undefined].includes(waitsIn(world).hangs[node]?.kind);
		for (const keys of keysOfCommand(text)) terminal.input(keys);
		yield* this.wait(PAUSE_MS);
		for (const answer of typed) {
			yield* this.until(hasEnded, TYPING_DELAY_MS);
			if (!hasEnded()) terminal.input(keysOf(answer));
		}
		const limit = this.now + COMMAND_LIMIT_MS;
		for (let wasStuck = false; !hasEnded() && this.now < limit && !(wasStuck && isStuck());) {
			wasStuck = isStuck();
			yield* this.until(hasEnded, HANG_MS);
		}
		for (const key of ['\x03', '\x04']) {
			if (!hasEnded()) terminal.input(key);
			yield* this.until(hasEnded, HANG_MS);
		}
		return { code: own().at(-1)?.code ?? TIMED_OUT, stdout: '', stderr: '' };
	}
}
