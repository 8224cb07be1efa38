import type { Play } from '../../../core/lesson/run/player.ts';
import type { AutoplayTarget } from '../../simulation/session/session.svelte.ts';
import { CLEAR_LINE } from '../../simulation/session/terminals.svelte.ts';
import { TerminalMachines } from '../autoplay/terminal-machines.ts';
import { KEYSTROKE_MS, keystrokesOf } from './pace.ts';

/** The time to see a whole command before it runs, in real ms. */
const BEFORE_ENTER_MS = 700;

export interface Typist {
	/** Returns true if commands appear at once instead of key by key. */
	isInstant(): boolean;
	/** Waits for `ms` of real time. */
	sleep(ms: number): Promise<void>;
}

/** Types commands slowly enough to watch. */
export class TypingMachines extends TerminalMachines {
	/** The machine whose prompt has an unfinished command. */
	typingOn: string | undefined;

	constructor(
		stage: AutoplayTarget,
		private readonly typist: Typist
	) {
		super(stage);
	}

	protected override *type(machine: string, text: string): Play {
		const { stage, typist } = this;
		this.typingOn = machine;
		stage.input(machine, CLEAR_LINE);
		for (const keys of keystrokesOf(text)) {
			if (!typist.isInstant()) yield typist.sleep(KEYSTROKE_MS);
			stage.input(machine, keys);
		}
		yield typist.sleep(BEFORE_ENTER_MS);
		this.typingOn = undefined;
		stage.input(machine, '\r');
		// A trailing backslash continues the line.
		if (text.endsWith('\\')) stage.input(machine, '\r');
	}
}
