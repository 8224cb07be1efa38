import { hasEarlyCommand } from '../../xterm/early/take-over.ts';
import type { Facts } from '../../simulation/session/facts.svelte.ts';

/**
 * How long the diagrams wait for each phase of the first command, in ms. The timeouts are needed because the command
 * may be incomplete or never finish.
 */
const LIMIT_MS = { loading: 3000, running: 1500 };

type Phase = keyof typeof LIMIT_MS | 'over';

/**
 * Tracks a command that the user entered before the machines had started. The diagrams wait for this command, so that
 * they don't compete with it for bandwidth and CPU.
 */
class FirstCommand {
	/** Resolves when the command's code has loaded. Undefined if no command was entered early. */
	loaded: Promise<void> | undefined;
	private phase = $state<Phase>('loading');
	private hasLooked = false;

	/**
	 * Returns the early command's current phase. The first call starts tracking the command, and must be made once the
	 * machines have started.
	 */
	phaseIn(facts: Facts): Phase {
		if (!this.hasLooked && hasEarlyCommand()) this.loaded = new Promise((resolve) => this.follow(facts, resolve));
		this.hasLooked = true;
		return this.loaded ? this.phase : 'over';
	}

	private follow(facts: Facts, onLoaded: () => void): void {
		const enter = (phase: Phase): void => {
			this.phase = phase;
			onLoaded();
			clearTimeout(timer);
			if (phase === 'over') stopWatching();
			else timer = setTimeout(() => enter('over'), LIMIT_MS[phase]);
		};
		let timer = setTimeout(() => enter('over'), LIMIT_MS.loading);
		const stopWatching = facts.watch((events) => {
			if (events.some(({ type }) => type === 'command.end')) enter('over');
			else if (events.some(({ type }) => type === 'command')) enter('running');
		});
	}
}

export const firstCommand = new FirstCommand();
