import type { Setting } from '../../../core/lesson/figure/figure.ts';
import { questionsIn, type BlockOf, type Lesson, type Step } from '../../../core/lesson/lesson-types.ts';
import type { PlanFigure } from '../../catalog/ready-plan.ts';
import { figureSlideId, POLL, pollSlideId } from './address.ts';
import type { Activity, Part } from './parts.ts';
import { hasCase } from './poll-film.ts';

/** A slide that `isOnRequest` is only in the bar's list, so the clicker passes it. */
export type Slide = { id: string; isOnRequest?: boolean } & (
	| { kind: 'title' }
	| { kind: 'watch'; lesson: Lesson; steps: Step[] }
	| { kind: 'poll'; lesson: Lesson; step: Step; question: BlockOf<'predict' | 'quiz'> }
	| { kind: 'figure'; figure: PlanFigure; setting: Setting }
	| { kind: 'discuss'; ask: string; answer: string | undefined }
);

export type SlideOf<Kind extends Slide['kind']> = Extract<Slide, { kind: Kind }>;

/** Returns a part's slides. Without `lesson`, it leaves out those that come from the part's lesson. */
export function slidesOf(part: Part, lesson: Lesson | undefined): Slide[] {
	const title: Slide = { kind: 'title', id: 'title' };
	if (part.kind !== 'activity') return [title];
	const figures = part.figures.flatMap((figure) =>
		figure.rounds.map((setting, round): Slide => ({
			kind: 'figure',
			id: figureSlideId(figure.id, round),
			isOnRequest: figure.isOptional === true,
			figure,
			setting
		}))
	);
	// A figure can show the very setting that an assigned lesson asks for.
	if (part.isAssigned) return [title, ...discussion(part)];
	if (!part.lesson) return [title, ...figures, ...discussion(part)];
	const own = lesson && !lesson.incident && !lesson.project ? lesson : undefined;
	const polls = own?.steps.flatMap((step) => pollsOf(own, step)) ?? [];
	const named = (steps: readonly string[] = []): SlideOf<'poll'>[] =>
		[...new Set(steps)].flatMap((id) => polls.find(({ step }) => step.id === id) ?? []);
	const [opening, closing] = [named(part.vote), named(part.review)];
	const isChosen = opening.length > 0 || part.review !== undefined;
	const others = polls
		.filter((poll) => !opening.includes(poll) && (!poll.step.challenge || closing.includes(poll)))
		.map((poll) => ({ ...poll, isOnRequest: isChosen && !closing.includes(poll) }));
	// Figures and discussions come after the polls, because they can give an answer away.
	return [...opening, title, ...(own ? filmOf(own) : []), ...others, ...figures, ...discussion(part)];
}

/** The minutes that a slide takes. A poll has a vote, a talk with a neighbour, a second vote, its case and the answer. */
const MINUTES: Readonly<Record<Slide['kind'], number>> = { title: 0, watch: 0, poll: 2.5, figure: 0.5, discuss: 1 };

/** Returns the minutes that learners get to work on their own, while the part's title slide is showing. */
export const workingMinutes = (minutes: number, slides: readonly Slide[]): number =>
	Math.floor(slides.reduce((left, { kind, isOnRequest }) => left - (isOnRequest ? 0 : MINUTES[kind]), minutes));

/** Returns how far a slide goes: 1 if a click reveals an answer, the last phase for a poll, and the last step's index for a film. */
export function lastClickOf(slide: Slide): number {
	if (slide.kind === 'watch') return slide.steps.length - 1;
	if (slide.kind === 'poll') return POLL.result;
	return Number(slide.kind === 'figure' || (slide.kind === 'discuss' && !!slide.answer));
}

function filmOf(lesson: Lesson): Slide[] {
	const challenge = lesson.steps.find((step) => step.challenge);
	// The steps after a challenge would begin with its solution in the terminal.
	const steps = lesson.steps.slice(0, challenge && lesson.steps.indexOf(challenge));
	return steps.length > 0 ? [{ kind: 'watch', id: 'watch', isOnRequest: true, lesson, steps }] : [];
}

const pollsOf = (lesson: Lesson, step: Step): SlideOf<'poll'>[] =>
	questionsIn(step)
		.map((question): SlideOf<'poll'> => ({
			kind: 'poll',
			id: pollSlideId(step.id, question.id),
			lesson,
			step,
			question
		}))
		// Without a case, a question that the simulation decides has no right answer.
		.filter((poll) => poll.question.type === 'quiz' || !poll.question.point || hasCase(poll));

/** Splits the plan's question from the answer in brackets, which begins after the end of a sentence. */
function discussion({ discuss = '', isAssigned }: Activity): Slide[] {
	const text = discuss.trim();
	if (!text) return [];
	const start = /[?？.。]\s?[(（]/.exec(text);
	const ask = start ? text.slice(0, start.index + 1) : text;
	const rest = text.slice(ask.length).trim();
	const answer = /[)）]$/.test(rest) ? rest.slice(1, -1) : rest;
	return [{ kind: 'discuss', id: 'discuss', ask, answer: answer && !isAssigned ? answer : undefined }];
}
