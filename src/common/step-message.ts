// Words the message below a step's goals. The page and `lesson test --messages` both use this.
import { isObstacle, type GuideFinding, type Obstacle, type Todo } from '../core/lesson/guide/finding.ts';
import type { Action, Block } from '../core/lesson/lesson-types.ts';
import type { Problem } from '../core/view/diagnosis/problem.ts';
import type { ObstacleTexts } from '../languages/en/obstacle.ts';
import type { PageTexts } from '../languages/en/page.ts';
import { codedHtml } from './goal-note.ts';
import { programName, shortCommand } from './program-name.ts';

/** Returns what a fault's card is called. */
type FaultNamer = (text: string) => string;

const textOf = (action: Action, nameFault: FaultNamer): string =>
	action.type === 'command' ? shortCommand(action.text) : action.type === 'fault' ? nameFault(action.text) : '';

export const cardText = (action: Action, word: PageTexts['goals']['card'], nameFault: FaultNamer): string =>
	word(textOf(action, nameFault), action.type === 'command' ? action.node : '');

/**
 * Describes what the learner can still do in the step, with commands in backticks.
 * @param card the block that `todo` refers to
 */
export function todoText(
	todo: Todo,
	{ todo: t }: PageTexts['goals'],
	card: Block | undefined,
	nameFault: FaultNamer
): string {
	if (todo.kind === 'running')
		return t.running(programName(todo.command.part ?? todo.command.line), todo.command.machine);
	if (!('action' in todo)) return t[todo.kind];
	if (card?.turn) return todo.kind === 'run' ? t.turn : t.turnLeft;
	return cardText(todo.action, t[todo.kind], nameFault);
}

interface MessageContext {
	/** Returns the open goal's note, as HTML. */
	note(): string;
	/** Returns the virtual time. */
	now(): number;
	nameFault: FaultNamer;
	/** The block that a `Todo` refers to. */
	card?: Block | undefined;
}

/** Returns '' for findings that have a component of their own, or need no words. */
export function findingHtml(finding: GuideFinding | undefined, context: MessageContext, t: PageTexts['goals']): string {
	if (!finding || isObstacle(finding)) return '';
	switch (finding.kind) {
		case 'test':
		case 'done':
			return '';
		case 'note': {
			const note = context.note();
			return note && t.notYet + t.space + note;
		}
		case 'countdown':
			return t.waiting(Math.max(1, Math.ceil((finding.until - context.now()) / 1000)));
		case 'inVain':
			return t.notYet + t.space + t.inVain;
		case 'open':
			return t.stillOpen;
		case 'hint':
			return t.tryHint;
		case 'card':
		case 'onPath':
			return finding.action
				? codedHtml(cardText(finding.action, finding.kind === 'card' ? t.card : t.nextCard, context.nameFault))
				: '';
		default:
			return codedHtml(todoText(finding, t, context.card, context.nameFault));
	}
}

/** Returns what an obstacle's notice says, in this order: the open goal's note, a problem, and a remark. */
export function obstacleParts(
	{ kind, problem, blame, isInNote, hasError }: Obstacle,
	note: string,
	t: ObstacleTexts
): { note: string; problem: Problem; remark: string } {
	const isExplained = isInNote ?? kind === 'asked';
	return {
		note: isExplained || hasError ? note : '',
		problem: { chain: isExplained && note ? [] : (problem?.chain ?? []), input: blame?.input },
		remark: kind === 'blocking' || kind === 'asked' || kind === 'broken' ? '' : t[kind]
	};
}

/** Returns what the page offers beside a message that hasn't helped. `stuck` points at the "Stuck?" menu. */
export function offerAfter(
	finding: GuideFinding | undefined,
	{ canCompare, hasHint }: { canCompare: boolean; hasHint: boolean }
): 'compare' | 'hint' | 'stuck' | undefined {
	if (!finding?.isRepeated && finding?.kind !== 'inVain') return undefined;
	return canCompare ? 'compare' : hasHint && finding.kind !== 'hint' ? 'hint' : 'stuck';
}
