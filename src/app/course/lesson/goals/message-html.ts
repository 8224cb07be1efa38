// Words a step's message, for the box of goals, the phone's folded note and screen readers.
import { pageLanguageOf } from '../../../../core/locale/languages.ts';
import { directionOf } from '../../../../core/locale/language-tags.ts';
import { codedHtml, observationHtml } from '../../../../common/goal-note.ts';
import { isObstacle, type GuideFinding } from '../../../../core/lesson/guide/finding.ts';
import type { PageTexts } from '../../../../languages/en/page.ts';
import type { Session } from '../../../simulation/session/session.svelte.ts';
import type { LessonNavigator } from '../../../state/lesson-navigator.svelte.ts';
import { faultName } from '../commands/fault-name.ts';
import { reasonFor } from './reason.ts';
import { OBSERVATION_TEXTS } from './texts.ts';
import { cardText, todoText } from './todo-text.ts';

/** Returns the open goal's note. The engine's is '' until its texts have loaded, and each call tries to load them again. */
export function noteHtml(session: Session, { lesson, step, guide }: LessonNavigator): string {
	if (!lesson || !guide.openGoal) return '';
	const { goal, check } = guide.openGoal;
	if (check.found)
		return observationHtml(check.found, OBSERVATION_TEXTS[pageLanguageOf(lesson.language)].current?.observations);
	const note = reasonFor(session, lesson, step, goal, check.say);
	return note && `<span lang="${lesson.language}" dir="${directionOf(lesson.language)}">${note}</span>`;
}

/** Returns '' for findings that have a component of their own, or need no words. */
export function messageHtml(
	finding: GuideFinding | undefined,
	session: Session,
	lessonNav: LessonNavigator,
	t: PageTexts['goals']
): string {
	if (!finding || isObstacle(finding)) return '';
	const nameFault = (text: string): string => faultName(text, lessonNav.lesson!);
	switch (finding.kind) {
		case 'test':
		case 'done':
			return '';
		case 'note': {
			const note = noteHtml(session, lessonNav);
			return note && t.notYet + t.space + note;
		}
		case 'countdown':
			return t.waiting(Math.max(1, Math.ceil((finding.until - session.now) / 1000)));
		case 'inVain':
			return t.notYet + t.space + t.inVain;
		case 'hint':
			return t.tryHint;
		case 'card':
		case 'onPath':
			return finding.action
				? codedHtml(cardText(finding.action, finding.kind === 'card' ? t.card : t.nextCard, nameFault))
				: '';
		default:
			return codedHtml(todoText(finding, t, lessonNav.guide.askedFor, nameFault));
	}
}
