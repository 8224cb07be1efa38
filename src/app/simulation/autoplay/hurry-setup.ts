import type { CommandView } from '../../../core/view/cluster.ts';
import type { Session } from '../session/session.svelte.ts';

/** Timeout for fast-forwarding a setup command, in virtual ms. */
const TIMEOUT_MS = 120_000;
const hurried = new WeakSet<CommandView>();

/**
 * Fast-forwards until a lesson's setup command ends. If `isLast` is true, continues until the step's goals are reached.
 */
export async function hurrySetup(session: Session, command: CommandView, isLast: boolean): Promise<void> {
	const { initial, facts, playback, time } = session;
	if (hurried.has(command) || session.phase !== 'live') return;
	hurried.add(command);
	const step = facts.presentLesson?.current ?? -1;
	const isWanted = (): boolean =>
		session.initial === initial && facts.presentLesson?.current === step && playback.isPlaying && !time.isInPast;
	const isWaiting = (): boolean =>
		command.code === undefined || (command.code === 0 && isLast && !facts.presentLesson?.steps[step]?.done);
	while (!session.stopped && isWanted() && isWaiting() && playback.status.now < command.at + TIMEOUT_MS) {
		await playback.skipWait();
		// Wait briefly, because the worker's state update can arrive after its response to `skipWait`.
		await new Promise((resolve) => setTimeout(resolve, 50));
	}
}
