import type { Footage } from '../../../core/lesson/film/footage.ts';
import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import { isNoise } from '../../../core/sim/trace.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
import { EventExplainer } from '../../cluster/explanation/event-explainer.ts';
import type { Film, Point, Shot } from '../../cluster/film/film.ts';
import { skippedLabel } from '../../cluster/film/story-shots.ts';
import { isSignificant } from '../../simulation/session/event-log.ts';
import { editsOf, type Edit } from './edit-list.ts';
import { stepShots, type Studio } from './step-shots.ts';

/** Returns true for an event that changes what a diagram shows. */
export const isVisibleChange = (event: SeenEvent): boolean =>
	event.type === 'machine' || (event.type === 'journey' ? event.by === 'command' : isSignificant(event));

/**
 * Cuts a lesson's footage into a film with one chapter for each step. The language's cluster texts must have loaded.
 * @param translateNote translates Swarmlab's notes among the lines of an output
 */
export function lessonFilm(lesson: Lesson, footage: Footage, translateNote = (line: string) => line): Film {
	const { machines, events, steps } = footage;
	const stories = steps.flatMap(({ takes }) => takes.flatMap((take) => take.stories));
	const narrator = new EventExplainer(events.filter((event) => !isNoise(event)));
	const studio: Studio = { lesson, narrator, translateNote, changes: events.filter(isVisibleChange), stories };
	const edits = editsOf(
		steps.map((one) => ({ step: lesson.steps[one.index]!, footage: one })),
		(edit) => stepShots(edit, studio).reduce((sum, { ms }) => sum + ms, 0)
	);
	const uncut = edits.flatMap((edit, chapter) => stepShots(edit, studio).map((shot) => ({ ...shot, chapter })));
	const shots = withGaps(uncut, edits, studio);
	const chapters = edits.map(({ step: { id, title } }) => ({ id, title }));
	return { title: lesson.title, machines, events, stories, chapters, shots };
}

/** Labels each shot that jumps ahead with the time that has passed, and with the changes that weren't shown. */
function withGaps(shots: readonly Shot[], edits: readonly Edit[], { lesson, stories }: Studio): Shot[] {
	const { language } = lesson;
	const pointOf = ({ picture }: Shot, end: 'from' | 'to'): Point =>
		'story' in picture ? stories[picture.story]!.moments[picture.moment]!.at : picture[end];
	let hidden = edits.flatMap(({ footage, takes }) =>
		footage.takes.filter((take) => take.effect === 'change' && !takes.has(take))
	);
	return shots.map((shot, index) => {
		const from = pointOf(shot, 'from');
		const before = shots[index - 1];
		const later = before?.chapter === shot.chapter && skippedLabel(from.t - pointOf(before, 'to').t, language);
		const count = hidden.filter((take) => take.from.seq < from.seq && take.from.t <= from.t).length;
		hidden = hidden.slice(count);
		const labels = [later, count > 0 && CLUSTER_TEXTS[language].moments.leftOut(count), shot.skipped].filter(Boolean);
		return labels.length > 0 ? { ...shot, skipped: labels.join(' · ') } : shot;
	});
}
