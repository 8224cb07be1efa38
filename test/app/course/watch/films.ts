import { Reel } from '../../../../src/app/cluster/film/reel.ts';
import type { Film } from '../../../../src/app/cluster/film/film.ts';
import { isVisibleChange, lessonFilm } from '../../../../src/app/course/watch/lesson-film.ts';
import { World } from '../../../../src/common/eager-world.ts';
import type { Footage } from '../../../../src/core/lesson/film/footage.ts';
import { filmRange } from '../../../../src/core/lesson/film/film-range.ts';
import { shootLesson } from '../../../../src/core/lesson/film/shoot-lesson.ts';
import type { Lesson } from '../../../../src/core/lesson/lesson-types.ts';
import { lessonRecording } from '../../../../src/core/lesson/run/lesson-recording.ts';
import { playNow } from '../../../../src/core/lesson/run/player.ts';

export const footageOf = (lesson: Lesson, step = 0): Footage =>
	playNow(shootLesson(lesson, filmRange(lesson, step), new World(lessonRecording(lesson))));

/** The language's cluster texts must have loaded. */
export const filmOf = (lesson: Lesson): Film => lessonFilm(lesson, footageOf(lesson));

const SAMPLE_MS = 100;

/**
 * Returns a film's longest stretch without a change in the diagram or the terminal, in real ms. Heartbeats, timers and
 * captions don't count as changes. A prediction ends a stretch.
 */
export function longestStill(film: Film): number {
	const reel = new Reel(film);
	const changes = film.events.filter(isVisibleChange);
	let [longest, since, before] = [0, 0, ''];
	for (let position = 0; position < reel.ms; position += SAMPLE_MS) {
		const { diagram, still, command, now, isAsked } = reel.sceneAt(position);
		const changed = changes.findLastIndex(({ t }) => t <= now);
		const key = JSON.stringify([diagram, still?.index, command, changed]);
		if (key !== before || isAsked) since = position;
		before = key;
		longest = Math.max(longest, position + SAMPLE_MS - since);
	}
	return longest;
}
