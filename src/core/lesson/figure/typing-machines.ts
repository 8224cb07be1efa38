import { keysOf } from '../../shell/terminal/keys.ts';
import { BRACKETED_PASTE_ON } from '../../shell/line-editor/line-editor.ts';
import { TYPING_DELAY_MS } from '../../world/run-queue.ts';
import type { RunResult, World } from '../../world/world.ts';
import { screenText } from '../export/screen-text.ts';
import type { LessonCommand } from '../lesson-types.ts';
import { COMMAND_LIMIT_MS, TIMED_OUT, type Play } from '../run/player.ts';
import { WorldMachines } from '../run/world-machines.ts';

/** How long to wait for a prompt before treating the terminal as busy or frozen. */
const PROMPT_TIMEOUT_MS = 10_000;
const MAX_OUTPUT_LENGTH = 1_000_000;
/** The shortest interval between two calls of `onScreen` for a running command, in virtual ms. */
const SCREEN_INTERVAL_MS = 500;
/** How many of a running command's last characters `onScreen` gets, so that a long output costs no more than a short one. */
const MAX_REPORTED_LENGTH = 20_000;

/** Returns what a terminal has shown as plain text, without the next prompt. */
function outputIn(shown: string): string {
	const prompt = shown.lastIndexOf(BRACKETED_PASTE_ON);
	return screenText(prompt < 0 ? shown : shown.slice(0, prompt));
}

/** Runs commands by typing them into the world's terminals, so that they're visible when the recording is opened. */
export class TypingMachines extends WorldMachines {
	/** Called with a running command's output as plain text: at intervals, and once more when it has ended. */
	onScreen: ((text: string) => void) | undefined;

	constructor(private readonly whole: World) {
		super(whole);
	}

	/**
	 * Types a command and waits for it to finish. All output is returned as `stdout`, because a terminal merges both
	 * streams.
	 */
	override *run({ node, text, typed = [] }: LessonCommand): Play<RunResult> {
		const machine = this.whole.machine(node);
		const terminal = this.whole.terminal(node);
		const isReady = (): boolean => {
			let isShown = false;
			if (machine.isOn && machine.tty.isAtPrompt) machine.tty.whenShown(() => (isShown = true));
			return isShown || !machine.isOn;
		};
		if (!machine.isOn || !(yield* this.stepUntil(isReady, PROMPT_TIMEOUT_MS)))
			return { code: TIMED_OUT, stdout: '', stderr: `${node} ${machine.isOn ? "doesn't respond" : 'has no power'}.` };
		let shown = '';
		const stopListening = terminal.onOutput((more) => (shown += more));
		terminal.input(`\x1b[200~${text}\x1b[201~`);
		yield* this.wait(0);
		yield* this.stepUntil(isReady, PROMPT_TIMEOUT_MS);
		shown = '';
		terminal.input('\r');
		yield* this.wait(0);
		const isOver = (): boolean => isReady() || shown.length > MAX_OUTPUT_LENGTH;
		for (const line of typed) if (!(yield* this.stepUntil(isOver, TYPING_DELAY_MS))) terminal.input(keysOf(line));
		let reported = { t: -Infinity, length: 0 };
		const report = (): void => {
			const { now } = this.whole.sim;
			if (!this.onScreen || shown.length === reported.length || now - reported.t < SCREEN_INTERVAL_MS) return;
			reported = { t: now, length: shown.length };
			this.onScreen(outputIn(shown.slice(-MAX_REPORTED_LENGTH)));
		};
		yield* this.stepUntil(isOver, COMMAND_LIMIT_MS, report);
		stopListening();
		this.onScreen?.(outputIn(shown));
		if (isReady()) {
			const code = this.cluster.commands.findLast((one) => one.machine === node)?.code ?? 0;
			return { code, stdout: outputIn(shown), stderr: '' };
		}
		terminal.input(keysOf('^C'));
		yield* this.wait(0);
		return { code: TIMED_OUT, stdout: screenText(shown), stderr: "it didn't end by itself." };
	}

	/** Advances the simulation until `isDone` returns true or `ms` have passed. Returns false on timeout. */
	private *stepUntil(isDone: () => boolean, ms: number, onStep?: () => void): Play<boolean> {
		const { sim } = this.whole;
		const end = sim.now + ms;
		while (!isDone() && sim.now < end) {
			yield* this.wait(Math.min(end, sim.nextAt() ?? end) - sim.now);
			onStep?.();
			yield;
		}
		return isDone();
	}
}
