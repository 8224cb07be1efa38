// Words a step's message, for the box of goals, the phone's folded note and screen readers.
import { pageLanguageOf } from '../../../../core/locale/languages.ts';
import { directionOf } from '../../../../core/locale/language-tags.ts';
import { goalNoteHtml, observationHtml } from '../../../../common/goal-note.ts';
import { findingHtml, offerAfter } from '../../../../common/step-message.ts';
import type { Observation } from '../../../../core/lesson/explain/observation.ts';
import type { GuideFinding } from '../../../../core/lesson/guide/finding.ts';
import { checksOf, type Lesson } from '../../../../core/lesson/lesson-types.ts';
import type { PageTexts } from '../../../../languages/en/page.ts';
import type { Session } from '../../../simulation/session/session.svelte.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import type { LessonNavigator } from '../../../state/lesson-navigator.svelte.ts';
import { faultName } from '../commands/fault-name.ts';
import { OBSERVATION_TEXTS } from './texts.ts';

/** Returns '' until the engine's texts have loaded. Each call tries to load them again. */
const foundHtml = (found: Observation | undefined, { language }: Lesson): string =>
	found ? observationHtml(found, OBSERVATION_TEXTS[pageLanguageOf(language)].current?.observations) : '';

/** Returns the open goal's note. The simulation's `say` is in the language that it was started with. */
export function noteHtml({ lesson, guide }: LessonNavigator): string {
	if (!lesson || !guide.openGoal) return '';
	const { goal, check } = guide.openGoal;
	const note = checksOf(guide.step)[goal]!.else[check.note ?? -1]?.say ?? check.say;
	const own = note && `<span lang="${lesson.language}" dir="${directionOf(lesson.language)}">${note}</span>`;
	return goalNoteHtml(check, foundHtml(check.found, lesson), own);
}

export function messageHtml(
	finding: GuideFinding | undefined,
	session: Session,
	lessonNav: LessonNavigator,
	t: PageTexts['goals']
): string {
	const context = {
		note: () => noteHtml(lessonNav),
		now: () => session.now,
		nameFault: (text: string) => faultName(text, lessonNav.lesson!),
		card: lessonNav.guide.askedFor
	};
	return findingHtml(finding, context, t);
}

/** Returns what the page adds to a message that hasn't helped: the goal's false part as HTML, and an offer. */
export function moreHelp(
	finding: GuideFinding | undefined,
	session: Session,
	{ lessonNav: { lesson, guide }, workspace }: Pick<AppState, 'lessonNav' | 'workspace'>
): { html: string; offer: NonNullable<ReturnType<typeof offerAfter>> } | undefined {
	const hints = guide.step.blocks.filter(({ type }) => type === 'hint').length;
	const hasHint = (session.notes.hints[guide.step.id] ?? 0) < hints;
	const offer = offerAfter(finding, { canCompare: workspace.onCompare !== undefined, hasHint });
	return offer && { offer, html: foundHtml(guide.openGoal?.check.falsePart, lesson!) };
}
