import type { ClusterView } from './cluster.ts';
import { diagnoseHang } from './diagnosis/hangs.ts';
import type { Effect } from './reducers/actions.ts';

/** What the user last did in this step, at the virtual time `t`. `isShared` marks what came with a shared session. */
export type LastAction = { t: number; seq: number; isShared?: true } & (
	| { is: 'done'; effects: readonly Effect[] }
	/** A command that's hanging, because its manager has no leader. */
	| { is: 'waiting'; machine: string }
);

/** Returns the action for the pictures to name. A command that's hanging hasn't done anything yet, but it counts. */
export function lastActionIn(view: ClusterView, now: number): LastAction | undefined {
	const { action, step, commands } = view;
	const whose = (t: number): Pick<LastAction, 'isShared'> => (t < view.ownSince ? { isShared: true } : {});
	const hanging = commands.findLast(
		(command) =>
			command.code === undefined && command.seq > step.seq && diagnoseHang(view, command, now, false)?.kind === 'leader'
	);
	if (hanging && hanging.seq >= (action?.seq ?? 0))
		return { is: 'waiting', t: hanging.at, seq: hanging.seq, machine: hanging.machine, ...whose(hanging.at) };
	// What an incident's setup did is for the learner to find out.
	if (!action || action.effects.some(({ isHistory }) => isHistory)) return undefined;
	if (commands.findLast(({ seq }) => seq === action.seq)?.isHistory) return undefined;
	return { is: 'done', ...action, ...whose(action.t) };
}
