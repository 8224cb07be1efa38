import type { PageTexts } from '../../../languages/en/page.ts';
import type { Token } from '../../xterm/tokens.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { markOf } from './marks.ts';

/** Returns the token from another terminal that can be inserted on this machine, with the label for its button. */
export function tokenOffer(
	session: Session,
	machine: string,
	t: PageTexts['terminal']
): { token: Token; label: string } | undefined {
	const token = session.terminals.offeredToken(machine);
	if (!token) return undefined;
	// Don't offer a join token or command to a machine that's already in a swarm.
	const isForJoining = token.text !== token.token || token.token.startsWith('SWMTKN');
	if (isForJoining && markOf(session, machine).state !== 'none') return undefined;
	if (token.text === token.token)
		return { token, label: token.token.startsWith('SWMKEY') ? t.insertKey(token.from) : t.insertToken(token.from) };
	return { token, label: t.insertCommand(token.from, token.isForManagers) };
}
