import type { Shortfall } from '../../../core/sandbox/goal-check.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import type { PuzzleEnd } from '../../simulation/session/ui-state.ts';
import { useTool } from '../../simulation/worker-client/client.ts';

/** Tests a puzzle's fix on a copy. */
class FixCheck {
	isRunning = $state(false);
	/** What was wrong with each goal at the last test. */
	result = $state.raw<readonly (Shortfall | undefined)[] | 'crashed'>();

	constructor(private readonly session: Session) {}

	async run(): Promise<void> {
		const { session } = this;
		if (this.isRunning || session.phase !== 'live') return;
		this.isRunning = true;
		this.result = undefined;
		try {
			await session.time.toNow();
			const result = (this.result = await useTool('checkFix', await session.recording()));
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
