import type { Action, Lesson } from '../lesson-types.ts';
import { historyOf } from './automatic-actions.ts';

/** A line in one of the lesson's initial files. */
interface FileLine {
	type: 'line';
	machine: string;
	path: string;
	text: string;
}

/**
 * Finds the action or file line that contains the cause's `mistake` text. Searches the actions before the incident's
 * trigger first, then the initial files.
 */
export function mistakeOf(lesson: Lesson): Action | FileLine | undefined {
	const { mistake } = lesson.incident!.causes[0]!;
	if (mistake === undefined) return undefined;
	const hasIt = (text: string): boolean => text.includes(mistake);
	const action = historyOf(lesson)[0].findLast((one) =>
		one.type === 'change' ? one.lines.some(hasIt) : one.type !== 'wait' && hasIt(one.text)
	);
	if (action) return action;
	const file = lesson.cluster.files?.find(({ text }) => hasIt(text));
	if (!file) return undefined;
	const lines = file.text.split('\n');
	return { type: 'line', machine: file.machine, path: file.path, text: (lines.find(hasIt) ?? mistake).trim() };
}
