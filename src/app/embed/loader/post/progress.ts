// One run of a code block: its actions and their outcome.
import type { PostButtonTexts } from '../../../../languages/en/post-buttons.ts';
import type { ActionResult, BlockProgress, PostAction } from '../../../../post/post-types.ts';

export interface Run {
	/** The planned machine of each action. */
	machines: string[];
	/** The file's name, if the block only saves one. */
	file: string | undefined;
	/** The machine that the reader selected, or ''. */
	choice: string;
	/**
	 * `lost` means that the lab didn't load, or that its simulation has stopped. `interrupted` means that the page was
	 * closed or reloaded during the run.
	 */
	outcome: 'waiting' | 'running' | 'asking' | 'lost' | 'interrupted' | ActionResult[];
	/** How far an interrupted run had got. */
	progress?: BlockProgress;
}

/** Returns how many of an interrupted run's actions haven't started, or 0 for any other run. */
export const actionsLeft = ({ machines, progress }: Run): number =>
	progress ? machines.length - progress.results.length - (progress.typed ? 1 : 0) : 0;

export type RunState = 'idle' | 'waiting' | 'running' | 'asking' | 'expected' | ActionResult['status'];

/** A remark beside a block's status. Its label opens the lines, or follows `href` if there is one. */
export interface Note {
	label: string;
	lines: string[];
	href?: string;
}

export const machinesOf = (actions: readonly PostAction[]): string[] => [
	...new Set(actions.map(({ machine }) => machine))
];

/** Returns the file name if the actions only save a file, otherwise undefined. */
export const fileOf = (actions: readonly PostAction[]): string | undefined =>
	actions.every((action) => action.type === 'file') ? actions[0]?.name : undefined;

export function describeRun(run: Run | undefined, mayFail: boolean, texts: PostButtonTexts): [RunState, string] {
	if (!run) return ['idle', ''];
	const { machines, file, outcome } = run;
	if (outcome === 'waiting' || outcome === 'asking') return [outcome, texts[outcome]];
	if (outcome === 'running') return ['running', texts.running(texts.list([...new Set(machines)]))];
	if (outcome === 'lost') return ['failed', texts.notRun];
	if (outcome === 'interrupted') {
		const [all, left] = [machines.length, actionsLeft(run)];
		const where = texts.list([...new Set(machines.with(-1, run.progress?.typed?.machine ?? machines.at(-1)!))]);
		return ['stopped', left > 0 ? texts.partlyStarted(all - left, all) : texts.started(where)];
	}
	const results = outcome.map((result, i) => ({ ...result, machine: result.ranOn ?? machines[i]! }));
	const where = (some: typeof results): string => texts.list([...new Set(some.map(({ machine }) => machine))]);
	const ended = (wanted: ActionResult['status']): typeof results =>
		results.filter(({ status, remark }) => status === wanted && !remark);
	const remarked = (...wanted: ActionResult['remark'][]): typeof results =>
		results.filter(({ remark }) => wanted.includes(remark));
	const [failed, stopped, done] = [ended('failed'), ended('stopped'), ended('done')];
	const [shown, skipped] = [remarked('shown'), remarked('unanswered', 'missing')];
	if (mayFail && failed.length + shown.length > 0)
		return ['failed', texts.failedAsExpected(where([...failed, ...shown]))];
	if (failed.length === results.length) return ['failed', texts.failed(where(failed))];
	if (failed.length > 0) return ['failed', texts.partlyFailed(failed.length, results.length, where(failed))];
	if (skipped.length === results.length) return ['stopped', texts.remarks[skipped[0]!.remark!]];
	if (skipped.length > 0) return ['stopped', texts.partlyRun(skipped.length, results.length)];
	if (shown.length > 0) return ['expected', texts.remarks.shown];
	if (stopped.length > 0) return ['stopped', texts.stopped(where(stopped))];
	if (done.length > 0) return ['done', file ? texts.saved(file) : texts.ran(where(done))];
	if (remarked('unsimulated').length > 0) return ['stopped', texts.remarks.unsimulated];
	return ['done', remarked('already').length > 0 ? texts.remarks.already : texts.remarks.unneeded];
}

/** Returns the note under a block's status, such as which IDs were replaced or that a command was skipped. */
export function noteOn(run: Run | undefined, texts: PostButtonTexts): Note | undefined {
	const results = run?.outcome;
	if (!Array.isArray(results)) return undefined;
	const labelsByLine = new Map<string, string>();
	for (const { written, real, label } of results.flatMap(({ replaced = [] }) => replaced))
		labelsByLine.set(
			texts.replaced(written, label && label !== real ? `${real} · ${label}` : real),
			`${written} → ${real}`
		);
	for (const { remark } of results) {
		if (!remark) continue;
		const count = results.filter((result) => result.remark === remark).length;
		const share = texts.share(texts.remarks[remark], count, results.length);
		if (count < results.length) labelsByLine.set(share, share);
		if (remark === 'unneeded') labelsByLine.set(texts.installedWhat, texts.installed);
		if (remark === 'unsimulated') labelsByLine.set(texts.unsimulatedWhat, texts.skipped);
	}
	if (results.some(({ shortened }) => shortened)) labelsByLine.set(texts.shortenedWhat, texts.shortened);
	const [label] = labelsByLine.values();
	return label ? { label, lines: [...labelsByLine.keys()] } : undefined;
}
