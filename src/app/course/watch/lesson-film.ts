import { pageLanguageOf } from '../../../core/locale/languages.ts';
import type { Footage, StepFootage } from '../../../core/lesson/film/footage.ts';
import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import { isNoise } from '../../../core/sim/trace.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import type { Story } from '../../../core/view/moments/story.ts';
import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
import { EventExplainer } from '../../cluster/explanation/event-explainer.ts';
import type { Film, Point, Shot } from '../../cluster/film/film.ts';
import { beatsIn } from '../../cluster/film/slow-runs.ts';
import { captionOf, skippedLabel } from '../../cluster/film/story-shots.ts';
import { isSignificant } from '../../simulation/session/event-log.ts';
import { editedCues, writtenCues, type CuedStep } from './cues.ts';
import { editsOf, type Edit, type StepTake } from './edit-list.ts';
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
	const changes = events.filter(isVisibleChange);
	const studio: Studio = { lesson, narrator, translateNote, changes, stories, beats: beatsIn(events) };
	const cued = cuedSteps(steps, studio);
	const uncut = cued.flatMap((one, chapter) => stepShots(one, studio).map((shot) => ({ ...shot, chapter })));
	const chapters = cued.map(({ step: { id, title, subject } }) => ({ id, title, subject }));
	return { title: lesson.title, machines, events, stories, chapters, shots: withGaps(uncut, cued, studio) };
}

/** Returns each step's cues. Once any step has captions for its actions, those without a caption are left out. */
function cuedSteps(steps: readonly StepFootage[], studio: Studio): CuedStep[] {
	const { lesson, narrator } = studio;
	const resultOf = (story: Story): string =>
		captionOf(story.result ?? story.moments.at(-1)!.statement, story, narrator, pageLanguageOf(lesson.language));
	const edited = (edit: Edit): CuedStep => ({ ...edit, cues: editedCues(edit, lesson, resultOf) });
	const filmed = steps.map((footage) => ({ step: lesson.steps[footage.index]!, footage }));
	const isWritten = filmed.some(({ step }) => step.actionCaptions);
	const edits = editsOf(
		filmed.filter(({ step }) => !isWritten || step.caption),
		(edit) => stepShots(edited(edit), studio).reduce((sum, { ms }) => sum + ms, 0)
	);
	return filmed.map(({ step, footage }) => {
		const edit = edits.find((one) => one.step === step);
		return edit ? edited(edit) : { step, footage, cues: writtenCues(step, footage, lesson) };
	});
}

/** Labels each shot that jumps ahead with the time that has passed, or with the changes that weren't shown. */
function withGaps(shots: readonly Shot[], cued: readonly CuedStep[], { lesson, stories }: Studio): Shot[] {
	const { language } = lesson;
	const pointOf = ({ picture }: Shot, end: 'from' | 'to'): Point =>
		'story' in picture ? stories[picture.story]!.moments[picture.moment]!.at : picture[end];
	let hidden = cued.flatMap(({ footage, cues }) =>
		footage.takes.filter((take) => take.effect === 'change' && !cues.some(({ takes }) => takes.includes(take)))
	);
	return shots.map((shot, index) => {
		const from = pointOf(shot, 'from');
		const before = shots[index - 1];
		const later =
			before?.chapter === shot.chapter && skippedLabel(from.t - pointOf(before, 'to').t, pageLanguageOf(language));
		const count = hidden.filter((take) => isBefore(take, from)).length;
		hidden = hidden.slice(count);
		const gap = before && count > 0 ? CLUSTER_TEXTS[pageLanguageOf(language)].moments.leftOut(count) : later;
		const labels = [gap, shot.skipped].filter(Boolean);
		return labels.length > 0 ? { ...shot, skipped: labels.join(' · ') } : shot;
	});
}

/** Returns true if a take has begun by `point`. A file change leaves no event, so it ends where it begins. */
const isBefore = ({ from, to }: StepTake, point: Point): boolean =>
	from.t <= point.t && (from.seq < point.seq || to.seq <= point.seq);
