// Finds the commands that succeed, although the post says that they fail.
import { isShownError, toolErrorIn } from '../../post/play/shown-error.ts';
import { actionText, brief } from './action-text.ts';
import type { Cure } from './cures.ts';
import { suggest, type ReportedBlock, type Section, type Suggestion } from './outline.ts';

export interface Warning {
	line: number | undefined;
	message: string;
	advice: string;
	/** The hint that the author should paste. The check has replayed the post with it, and the command failed. */
	fix?: Suggestion;
	/** True if the warning is about a stop whose machine is a guess, and not about a missing error. */
	isGuess?: true;
}

type Action = ReportedBlock['actions'][number];

export interface MissingError {
	action: Action;
	message: string;
}

/** The waits to try, in seconds. A leader without a majority steps down within the first. */
export const WAITS = [30, 120];
/** Matches commands that print stored text, in which an error says nothing about the command itself. */
const PRINTS_TEXT = /\b(?:logs|journalctl|dmesg|cat|tail|less|grep|echo|systemctl status)\b/;

/** Returns a block's commands that succeed above an error, or its last command if only the hint `fails` promises one. */
export function missingErrorsIn({ actions: all, mayFail, broken }: ReportedBlock): MissingError[] {
	const actions = all.filter(({ isSetup, type }) => !isSetup && type === 'command');
	const missing = actions.flatMap((action, i): MissingError[] => {
		if (action.type !== 'command' || action.status !== 'done' || action.remark) return [];
		const error = toolErrorIn(action.shown ?? '');
		if (!error || PRINTS_TEXT.test(action.text) || toolErrorIn(action.output)) return [];
		// A block's output follows its last command, but may come from an earlier one, or from one of several machines.
		if (actions.some(({ status, output }) => status === 'failed' && isShownError(action.shown, output))) return [];
		const isRepeated = actions
			.slice(0, i)
			.some((one) => one.type === 'command' && one.shown === action.shown && one.text === action.text);
		return isRepeated
			? []
			: [{ action, message: `${actionText(action)} succeeds, but your post shows: ${brief(error)}` }];
	});
	const last = actions.at(-1);
	const works = broken.length === 0 && all.every(({ status, remark }) => status !== 'failed' && !remark);
	if (missing.length > 0 || !mayFail || !works || !last) return missing;
	return [{ action: last, message: `${actionText(last)} succeeds, but its block is marked with "fails"` }];
}

/**
 * Returns the cure that waits before a command.
 * @param row the command's line in its block, from 0
 */
export function waitBefore(action: Action, section: Section, row: number, seconds: number): Cure {
	const sleep = `sleep ${seconds}`;
	const advice = `It comes too early: after ${seconds} seconds, it fails.`;
	if (section.block.actions.find(({ isSetup }) => !isSetup) === action)
		return { advice, fix: suggest(`setup: ${action.ranOn ?? action.machine}$ ${sleep}`, section) };
	const { text } = section.code;
	const lines = text.split('\n');
	const prompt = lines[row]!.split(action.text.split(/\\?\n|\{\{/)[0]!.trim())[0]!;
	return {
		advice: `${advice} Add this command before it: ${sleep}`,
		edit: { section, from: text, to: lines.toSpliced(row, 0, prompt + sleep).join('\n') }
	};
}
