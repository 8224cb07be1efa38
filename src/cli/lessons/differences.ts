import { compare } from '../../core/lesson/compare/compare.ts';
import type { Difference, Visible } from '../../core/lesson/compare/difference.ts';
import { playNow } from '../../core/lesson/run/player.ts';
import { LessonPlay } from './play.ts';

/**
 * Returns the list that "Compare with a solution" shows in the current step.
 * @param visible by default, the whole step
 */
export const differencesOf = (play: LessonPlay, visible?: Visible): Difference[] =>
	playNow(compare(play, (recording) => new LessonPlay(play.lesson, recording), visible));
