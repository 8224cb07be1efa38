import { answerKey } from '../../../classroom/progress/progress.ts';
import type { Setting } from '../../../core/lesson/figure/figure.ts';
import type { BlockOf, Lesson, Step } from '../../../core/lesson/lesson-types.ts';
import type { PlanFigure } from '../../catalog/ready-plan.ts';
import { figureSlideId } from './address.ts';
import type { Activity, Part } from './parts.ts';

export type Slide = { id: string } & (
	| { kind: 'title' }
	/** The lesson's film. It's only shown on request, so the clicker passes it. */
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
			figure,
			setting
		}))
	);
	// A figure can show the very setting that an assigned lesson asks for.
	if (part.isAssigned) return [title, ...discussion(part)];
	if (!part.lesson) return [title, ...figures, ...discussion(part)];
	// The room guesses what a figure will show before the lesson tells them.
	return [...figures, title, ...(lesson ? lessonSlides(lesson) : []), ...discussion(part)];
}

/** Returns how far a slide goes: 1 if a click reveals an answer, and the last step's index for a film. */
export function lastClickOf(slide: Slide): number {
	if (slide.kind === 'watch') return slide.steps.length - 1;
	return Number(slide.kind === 'poll' || slide.kind === 'figure' || (slide.kind === 'discuss' && !!slide.answer));
}

function lessonSlides(lesson: Lesson): Slide[] {
	if (lesson.incident ?? lesson.project) return [];
	const challenge = lesson.steps.find((step) => step.challenge);
	// The steps after a challenge would begin with its solution in the terminal.
	const steps = lesson.steps.slice(0, challenge && lesson.steps.indexOf(challenge));
	const slides: Slide[] = steps.length > 0 ? [{ kind: 'watch', id: 'watch', lesson, steps }] : [];
	const asking = lesson.steps.filter((step) => !step.challenge);
	return [...slides, ...asking.flatMap((step) => pollsOf(lesson, step))];
}

function pollsOf(lesson: Lesson, step: Step): Slide[] {
	return step.blocks.flatMap((question): Slide | [] => {
		if (question.type !== 'predict' && question.type !== 'quiz') return [];
		return { kind: 'poll', id: `answers.${answerKey(step, question).replace('/', '.')}`, lesson, step, question };
	});
}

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
