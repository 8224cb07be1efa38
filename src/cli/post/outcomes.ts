// Says what has worked in each block of a post, and what's a problem.
import type { PostPart } from '../../post/post-types.ts';
import { actionText, REASONS } from './action-text.ts';
import type { Attempt, Cause } from './causes.ts';
import type { CheckedAction, CheckedBlock, CheckedPost } from './check.ts';
import { creates, wordsOf } from './missing-things.ts';
import type { ReportedBlock, Suggestion } from './outline.ts';

export interface Problem {
	kind: 'command' | 'setup' | 'service' | 'hint' | 'file' | 'empty';
	line: number | undefined;
	message: string;
	/** The earlier problem that this one repeats or follows from. */
	cause?: Cause;
	/** Tells the author how to fix the problem. If a hint fixes it, the text ends with that hint's HTML. */
	advice?: string;
	/** The hint that the author should paste. The check has replayed the post with it, and the problem was gone. */
	fix?: Suggestion;
	/** True if `fix` makes up a file. Scripts can use it to check the rest of a post, but it's never printed. */
	isMadeUp?: true;
}

const MAX_OUTPUT_LINES = 6;
/** Matches the lines of Docker's progress display that say nothing about an error. */
const PROGRESS = /^(?:overall progress:.*|\d+\/\d+: *)$/m;

/**
 * Returns all code blocks of a page, including those without a button.
 * @param keepsLines true if a block's lines are also lines of the file
 */
export function reportBlocks(parts: readonly PostPart[], checked: CheckedPost, keepsLines: boolean): ReportedBlock[] {
	const byPart = new Map(checked.blocks.map((block) => [block.part, block]));
	return parts.flatMap((part, i) => (part.type === 'code' ? reportBlock(part, byPart.get(i), keepsLines) : []));
}

function reportBlock({ text, line }: PostPart, block: CheckedBlock | undefined, keepsLines: boolean): ReportedBlock {
	const lines = text.split('\n');
	let at = -1;
	const actions = (block?.actions ?? []).map((action) => {
		if (line === undefined || !keepsLines || action.isSetup || action.type === 'file') return { ...action, line };
		const start = action.text.split(/\\?\n|\{\{/)[0]!.trim();
		const next = lines.findIndex((one, i) => i > at && one.includes(start));
		// Wrap around, because a block that runs on several machines repeats its commands for each.
		at = next >= 0 ? next : lines.findIndex((one) => one.includes(start));
		return { ...action, line: line + Math.max(0, at) };
	});
	return {
		line,
		firstLine: text.trim().split('\n')[0]!,
		mayFail: block?.mayFail ?? false,
		actions,
		broken: block?.broken ?? []
	};
}

const logLines = (log: string | undefined): string[] => (log ? [`Its log says: ${log}`] : []);

export type Outcome = Attempt & { action?: CheckedAction; problem?: Problem };

/** Returns what has worked in a block and what's a problem. Expected failures are neither. */
export function outcomesOf({ actions, broken, mayFail, line }: ReportedBlock): Outcome[] {
	const isSaid = mayFail || actions.some(({ reason }) => reason === 'stuck');
	const unsaid = new Set(isSaid ? [] : broken);
	const ofActions = actions.flatMap((action): Outcome[] => {
		const { status, isSetup, reason, notes } = action;
		const machine = action.ranOn ?? action.machine;
		const text = action.type === 'file' ? action.name : action.text;
		if (action.remark) return [];
		if (status !== 'failed') return [{ machine, text, output: action.output }];
		if (mayFail && !isSetup) return [];
		// If the command has waited for a service, the service's error says more than the progress display.
		const service = PROGRESS.test(action.output) ? broken.find(({ name }) => wordsOf(text).includes(name)) : undefined;
		if (service) unsaid.delete(service);
		const output = service?.error ?? action.output;
		const why = action.problem ?? (reason ? REASONS[reason] : `exit code ${action.code}`);
		const end = output.split('\n').filter((one) => one && !PROGRESS.test(one));
		const message = [
			`${actionText(action)} fails (${why})`,
			...end.slice(-MAX_OUTPUT_LINES),
			...logLines(service?.log),
			...notes
		].join('\n');
		const problem: Problem = { kind: isSetup ? 'setup' : 'command', line: action.line, message };
		// Each stop needs its own hint, so no two of them may look like the same error.
		if (action.doubt?.isElsewhere) return [{ machine, text, output: `line ${action.line}`, action, problem }];
		return [{ machine, text, output: reason === 'off' ? `${machine} is not running` : output, action, problem }];
	});
	return [
		...ofActions,
		...[...unsaid].map(({ name, error, log }): Outcome => ({
			machine: '',
			text: actions.find(({ text }) => creates(text, { kind: 'service', name }))?.text ?? name,
			output: error,
			problem: {
				kind: 'service',
				line,
				message: [`the service ${name} doesn't run: ${error}`, ...logLines(log)].join('\n')
			}
		}))
	];
}
