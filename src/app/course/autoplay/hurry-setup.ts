import type { CommandView } from '../../../core/view/cluster.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';

/** Virtual milliseconds after which something must have gone wrong. */
const MOST_MS = 120_000;
const hurried = new WeakSet<CommandView>();

/** Skips the wait for a command that only prepares a lesson. After the step's last one, also the wait for its goals. */
export async function hurrySetup(session: Session, command: CommandView, isLast: boolean): Promise<void> {
	const { begun, facts, playback, time } = session;
	if (hurried.has(command) || session.phase !== 'live') return;
	hurried.add(command);
	const step = facts.presentLesson?.current ?? -1;
	const isWanted = (): boolean =>
		session.begun === begun && facts.presentLesson?.current === step && playback.isPlaying && !time.isInPast;
	const isWaiting = (): boolean =>
		command.code === undefined || (command.code === 0 && isLast && !facts.presentLesson?.steps[step]?.done);
	while (!session.stopped && isWanted() && isWaiting() && playback.status.now < command.at + MOST_MS) {
		await playback.skipWait();
		// The frame that tells what has happened can come after the answer.
		await new Promise((resolve) => setTimeout(resolve, 50));
	}
}
