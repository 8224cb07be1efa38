import type { Action, Lesson } from '../lesson-types.ts';
import { historyOf } from './offstage.ts';

/** The commands and faults of a variant's history that contain one of the quotes, in the order in which they happened. */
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
