import { hasEarlyCommand } from '../../panes/xterm/early/take-over.ts';
import type { Facts } from '../../simulation/session/facts.svelte.ts';

/** The most milliseconds that the diagrams wait in each stage. The line may be incomplete, or its command may never end. */
const LIMIT_MS = { loading: 3000, running: 1500 };

type Stage = keyof typeof LIMIT_MS | 'over';

/**
 * A command that was entered before the machines had started. It has the connection to itself while the worker loads its code,
 * and the processor while it runs.
 */
class FirstCommand {
	/** Settles when the command has its code; undefined if there's no such command. */
	loaded: Promise<void> | undefined;
	private stage = $state<Stage>('loading');
	private hasLooked = false;

	/** Looks for the command when it's first called, which has to be when the machines have started. */
	stageIn(facts: Facts): Stage {
		if (!this.hasLooked && hasEarlyCommand()) this.loaded = new Promise((resolve) => this.follow(facts, resolve));
		this.hasLooked = true;
		return this.loaded ? this.stage : 'over';
	}

	private follow(facts: Facts, onLoaded: () => void): void {
		const enter = (stage: Stage): void => {
			this.stage = stage;
			onLoaded();
			clearTimeout(timer);
			if (stage === 'over') stopWatching();
			else timer = setTimeout(() => enter('over'), LIMIT_MS[stage]);
		};
		let timer = setTimeout(() => enter('over'), LIMIT_MS.loading);
		const stopWatching = facts.watch((events) => {
			if (events.some(({ type }) => type === 'command.end')) enter('over');
			else if (events.some(({ type }) => type === 'command')) enter('running');
		});
	}
}

export const firstCommand = new FirstCommand();
