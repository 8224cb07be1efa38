// Pairs a step's actions with their captions: as its author has written them, or else from an edit.
import type { StepFootage } from '../../../core/lesson/film/footage.ts';
import type { DiagramName, Lesson, Step } from '../../../core/lesson/lesson-types.ts';
import type { Story } from '../../../core/view/moments/story.ts';
import type { Point, Shot } from '../../cluster/film/film.ts';
import { tidyingOf, type Edit, type StepTake } from './edit-list.ts';
import { questionsOf } from './questions.ts';

/** One caption, and what it stands over. A cue without takes shows the cluster as it is at `at`. */
export interface Cue extends Pick<Shot, 'caption' | 'hold' | 'answers'> {
	at: Point;
	takes: readonly StepTake[];
	view?: DiagramName;
	/** The story of one of the takes, which is told before the caption. */
	story?: Story;
}

export interface CuedStep {
	step: Step;
	footage: StepFootage;
	cues: readonly Cue[];
}

/** Returns true if `a` comes before `b`. A file change leaves no event, so points with the same `seq` go by their time. */
const isEarlier = (a: Point, b: Point): boolean => (a.seq === b.seq ? a.t < b.t : a.seq < b.seq);

/** Returns a cue for each of a step's `actionCaptions`. */
export function writtenCues(step: Step, footage: StepFootage, lesson: Lesson): Cue[] {
	const questions = questionsOf({ step, footage }, lesson);
	const captions = step.actionCaptions ?? [];
	const cues = captions.map(({ text: caption, on, view, ask }, index): Cue => {
		const takes = on.map((take) => footage.takes[take]!);
		const cue = { at: takes[0]!.from, caption, ...(view && { view }) };
		if (ask !== undefined) return { ...cue, takes: [], hold: questions[ask]!.hold };
		const answered = questions[captions[index - 1]?.ask ?? -1];
		return { ...cue, takes, ...(answered && { answers: answered.answers }) };
	});
	// A step's last request is the one that it has been leading up to.
	const stories = cues.flatMap((cue) =>
		cue.takes.flatMap((take) => take.stories.filter(({ kind }) => kind === step.story).map((story) => ({ cue, story })))
	);
	const told = stories.at(step.story === 'request' ? -1 : 0);
	return cues.map((cue) => (cue === told?.cue ? { ...cue, story: told.story } : cue));
}

/**
 * Returns a cue for each take and prediction of an edit. The step's caption stands over its last take.
 * @param resultOf words a story's result
 */
export function editedCues(edit: Edit, lesson: Lesson, resultOf: (story: Story) => string): Cue[] {
	const { step, footage, stories } = edit;
	const cueOf = (take: StepTake): Cue => {
		const [story, result] = [stories.get(take), take.stories[0]];
		return { at: take.from, takes: [take], caption: result ? resultOf(result) : step.title, ...(story && { story }) };
	};
	const tidying = tidyingOf(edit);
	const takes = [...edit.takes].filter((take) => take !== tidying);
	const between = (from: Point, to: Point | undefined): Cue[] =>
		takes.filter((take) => !isEarlier(take.from, from) && (!to || isEarlier(take.from, to))).map(cueOf);
	/** Puts a conclusion on the last of `cues`, or on a cue of its own if there are none. */
	const concluded = (cues: Cue[], at: Point, conclusion: Partial<Cue>): Cue[] => [
		...cues.slice(0, -1),
		{ ...(cues.at(-1) ?? { at, takes: [], caption: step.title }), ...conclusion }
	];

	const questions = questionsOf(edit, lesson);
	const cues = [
		...between(footage.from, questions[0]?.at),
		...questions.flatMap(({ at, ask, hold, answers, because }, i) => [
			{ at, takes: [], caption: ask, hold },
			...concluded(between(at, questions[i + 1]?.at), at, { answers, ...(because && { caption: because }) })
		])
	];
	const ending = tidying && edit.takes.has(tidying) ? [cueOf(tidying)] : [];
	return [...concluded(cues, footage.from, step.caption ? { caption: step.caption } : {}), ...ending];
}
