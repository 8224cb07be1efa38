// One run of a code block: its actions and their outcome.
import type { PostButtonTexts } from '../../../../languages/en/post-buttons.ts';
import type { ActionResult, PostAction } from '../../../../post/post-types.ts';

export interface Run {
	actions: PostAction[];
	/** `lost` means that the lab didn't load, or that its simulation has stopped. */
	outcome: 'waiting' | 'running' | 'lost' | ActionResult[];
}

export type RunState = 'idle' | 'waiting' | 'running' | ActionResult['status'];

export const machinesOf = (actions: readonly PostAction[]): string[] => [
	...new Set(actions.map(({ machine }) => machine))
];

/** Returns the file name if the actions only save a file, otherwise undefined. */
export const fileOf = (actions: readonly PostAction[]): string | undefined =>
	actions.every((action) => action.type === 'file') ? actions[0]?.name : undefined;

export function describeRun(run: Run | undefined, mayFail: boolean, texts: PostButtonTexts): [RunState, string] {
	if (!run) return ['idle', ''];
	const { actions, outcome } = run;
	const where = (some: PostAction[]): string => texts.list(machinesOf(some));
	if (outcome === 'waiting') return ['waiting', texts.waiting];
	if (outcome === 'running') return ['running', texts.running(where(actions))];
	if (outcome === 'lost') return ['failed', texts.notRun];
	const failed = actions.filter((_, i) => outcome[i]?.status === 'failed');
	const stopped = actions.filter((_, i) => outcome[i]?.status === 'stopped');
	if (failed.length > 0) {
		if (mayFail) return ['failed', texts.failedAsExpected(where(failed))];
		if (failed.length === actions.length) return ['failed', texts.failed(where(failed))];
		return ['failed', texts.partlyFailed(failed.length, actions.length, where(failed))];
	}
	if (stopped.length > 0) return ['stopped', texts.stopped(where(stopped))];
	const file = fileOf(actions);
	return ['done', file ? texts.saved(file) : texts.ran(where(actions))];
}
