import type { Action, Lesson } from '../lesson-types.ts';
import { historyOf } from './automatic-actions.ts';

/** Returns the commands and faults in an incident's history that contain any of `quotes`, in chronological order. */
export function eventsOf(
	lesson: Lesson,
	quotes: readonly string[] = lesson.incident!.causes[0]!.events ?? []
): Action[] {
	return historyOf(lesson)
		.flat()
		.filter(
			(one) => (one.type === 'command' || one.type === 'fault') && quotes.some((quote) => one.text.includes(quote))
		);
}
