import { untrack } from 'svelte';
import type { Shortfall } from '../../../core/sandbox/goal-check.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import type { PuzzleEnd } from '../../simulation/session/ui-state.ts';
import { ToolWorker } from '../../simulation/worker-client/client.ts';

/** Tests a puzzle's fix on a copy. */
class FixCheck {
	isRunning = $state(false);
	/** What was wrong with each goal at the last test. */
	result = $state.raw<readonly (Shortfall | undefined)[] | 'crashed'>();
	private readonly worker = new ToolWorker();

	constructor(private readonly session: Session) {}

	/** Keeps a copy ready for the next test while the puzzle is open. Call it in an effect. */
	keepReady(): void {
		const isOpen = $derived(this.session.phase === 'live' && !this.session.puzzleEnd);
		$effect(() => (isOpen ? this.worker.hold() : undefined));
		$effect(() => {
			// Errors are ignored, because the test repeats the work and reports them.
			if (isOpen && !this.isRunning)
				untrack(() => this.session.recording())
					.then((recording) => this.worker.use('prepareFix', recording))
					.catch(() => {});
		});
	}

	async run(): Promise<void> {
		const { session } = this;
		if (this.isRunning || session.phase !== 'live') return;
		this.isRunning = true;
		this.result = undefined;
		try {
			await session.time.toNow();
			const result = (this.result = await this.worker.use('checkFix', await session.recording()));
			if (result.every((shortfall) => !shortfall)) endPuzzle(session, 'solved');
		} catch (error) {
			console.error(error);
			this.result = 'crashed';
		}
		this.isRunning = false;
	}
}

export function endPuzzle(session: Session, how: PuzzleEnd): void {
	session.puzzleEnd = how;
	session.changed();
}

const checks = new WeakMap<Session, FixCheck>();

/** Returns a session's check, which outlives the pane, because a phone only has that while it's in front. */
export function fixCheckOf(session: Session): FixCheck {
	if (!checks.has(session)) checks.set(session, new FixCheck(session));
	return checks.get(session)!;
}
