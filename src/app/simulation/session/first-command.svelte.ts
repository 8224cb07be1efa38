import { earlyMachine, hasEarlyCommand } from '../../xterm/early/take-over.ts';
import type { Session } from './session.svelte.ts';

/** How long to wait for an early command to begin, and then to answer, in ms. It may be incomplete, or never end. */
const LIMIT_MS = { loading: 3000, running: 1500 };

/**
 * Tracks a command that the user entered before the machines had started. The diagrams and the step's help wait for its
 * answer, so that they don't compete with it for bandwidth and CPU.
 */
class FirstCommand {
	/** Resolves when the early command has begun, so that its code is downloaded. Undefined if there's no such command. */
	begun: Promise<void> | undefined;
	private isOver = $state(false);
	private hasLooked = false;

	/** The first call starts tracking the command, and must be made once the machines have started. */
	isAwaitedIn(session: Session): boolean {
		if (!this.hasLooked && hasEarlyCommand())
			this.begun = new Promise((resolve) => this.follow(session, earlyMachine()!, resolve));
		this.hasLooked = true;
		return this.begun !== undefined && !this.isOver;
	}

	private follow({ facts, terminals }: Session, machine: string, onBegun: () => void): void {
		const stop = $effect.root(() => {
			const hasBegun = $derived(facts.cluster.commands.length > 0);
			const hasAnswered = $derived(facts.cluster.commands.at(-1)?.code !== undefined && !!terminals.lineOf(machine));
			$effect(() => {
				if (hasBegun) onBegun();
				const timer = setTimeout(end, hasAnswered ? 0 : LIMIT_MS[hasBegun ? 'running' : 'loading']);
				return () => clearTimeout(timer);
			});
		});
		const end = (): void => {
			stop();
			this.isOver = true;
			onBegun();
		};
	}
}

export const firstCommand = new FirstCommand();
