import type { Footage } from '../../../core/lesson/film/footage.ts';
import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import { isNoise } from '../../../core/sim/trace.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import { EventExplainer } from '../../cluster/explanation/event-explainer.ts';
import type { Film, Shot } from '../../cluster/film/film.ts';
import { skippedLabel } from '../../cluster/film/story-shots.ts';
import { isSignificant } from '../../simulation/session/event-log.ts';
import { editsOf } from './edit-list.ts';
import { stepShots, type Studio } from './step-shots.ts';

/** Returns true for an event that changes what a diagram shows. */
export const isVisibleChange = (event: SeenEvent): boolean =>
	event.type === 'machine' || (event.type === 'journey' ? event.by === 'command' : isSignificant(event));

/** Cuts a lesson's footage into a film with one chapter for each step. The language's cluster texts must have loaded. */
export function lessonFilm(lesson: Lesson, { machines, events, steps }: Footage): Film {
	const stories = steps.flatMap(({ takes }) => takes.flatMap((take) => take.stories));
	const narrator = new EventExplainer(events.filter((event) => !isNoise(event)));
	const studio: Studio = { lesson, narrator, changes: events.filter(isVisibleChange), stories };
	const edits = editsOf(
		steps.map((footage) => ({ step: lesson.steps[footage.index]!, footage })),
		(edit) => stepShots(edit, studio).reduce((sum, { ms }) => sum + ms, 0)
	);
	const shots = edits.flatMap((edit, chapter) =>
		withWaits(stepShots(edit, studio), studio).map((shot) => ({ ...shot, chapter }))
	);
	const chapters = edits.map(({ step: { id, title } }) => ({ id, title }));
	return { title: lesson.title, machines, events, stories, chapters, shots };
}

/** Labels each shot that jumps ahead with the time that has passed. */
function withWaits(shots: readonly Shot[], { lesson, stories }: Studio): Shot[] {
	const timeOf = ({ picture }: Shot, end: 'from' | 'to'): number =>
		'story' in picture ? stories[picture.story]!.moments[picture.moment]!.at.t : picture[end].t;
	return shots.map((shot, index) => {
		const later = index > 0 && skippedLabel(timeOf(shot, 'from') - timeOf(shots[index - 1]!, 'to'), lesson.language);
		return later ? { ...shot, skipped: shot.skipped ? `${later} · ${shot.skipped}` : later } : shot;
	});
}
