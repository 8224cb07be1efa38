import type { DeployedStack } from '../../../core/drill/deployed-stack.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';

/** The sandboxes that play one of the drill's own runs. Their files are copies, and some are made up. */
export const watchedRuns = new WeakSet<Session>();

/** Returns the stack that was last deployed in a sandbox, unless that has to stay a secret. */
export async function sandboxStack(session: Session | undefined): Promise<DeployedStack | undefined> {
	if (!session || watchedRuns.has(session)) return undefined;
	await session.started();
	if (session.isCauseHidden || session.stopped || session.phase !== 'live') return undefined;
	if (!session.time.isInPast) await session.files.save();
	return session.call('deployedStack');
}
