// Walks the ranking, to find what the page says about the current step. `lesson test` reads the same finding.
// A lesson's first paint needs this file, so the costly questions are left to `step-diagnosis.ts`, which loads later.
import type { Step } from '../lesson-types.ts';
import type { CheckState } from '../run/runner.ts';
import { isObstacle, type GuideFinding, type Message, type Todo } from './finding.ts';
import type { Future } from './look-ahead.ts';
import { isErrorRule, namesMistake, RANKING, type Rule } from './ranking.ts';
import type { StepDiagnosis } from './step-diagnosis.ts';

export interface Situation {
	step: Step;
	/** The first goal that the learner still has to reach, or has undone. */
	open: { goal: number; check: CheckState } | undefined;
	/** True once the learner has attempted the step. */
	isTried: boolean;
	/** The index of the invariant that's broken, or -1. */
	broken: number;
	hasFailedTest: boolean;
	/** True if a look-ahead has shown that waiting doesn't bring the open goal any closer. */
	isInVain?: boolean;
	reachedAt?: Future['reachedAt'];
	/** True if a command or the swarm is busy, so that the last attempt may still have an effect. */
	isUnderWay?: boolean;
	hintsOpened?: number;
	todo?: Todo | undefined;
	/** True if the goals are reached, and there's nothing left to do or see. */
	isOver?: boolean;
	/** Undefined until the learner has done something. */
	diagnosis?: StepDiagnosis | undefined;
}

/** The rules that the page tries. The worker has tried the others, and put its result into the open goal's state. */
const PAGE_RULES: Partial<Record<Rule, (situation: Situation) => Message | undefined>> = {
	brokenInvariant(situation) {
		const { broken, diagnosis } = situation;
		if (broken < 0) return undefined;
		const obstacle = { kind: 'broken', invariant: broken, ...diagnosis?.causeOfBroken(broken) } as const;
		return !obstacle.blame && hasPointedNote(situation) ? { ...obstacle, isInNote: true } : obstacle;
	},
	blockingDamage(situation) {
		const { diagnosis } = situation;
		const obstacle = diagnosis?.blockingDamage();
		if (!obstacle) return diagnosis?.suspectedDamage();
		// An author can foresee a failed attempt at the step, but no other damage.
		const isForeseen = !obstacle.blame || diagnosis!.isAttempt(obstacle);
		return isForeseen && hasPointedNote(situation) ? { ...obstacle, isInNote: true } : obstacle;
	},
	unfinishedEarlierStep: ({ diagnosis }) => diagnosis?.unfinishedEarlierStep(),
	failedTest: ({ hasFailedTest }) => (hasFailedTest ? { kind: 'test' } : undefined),
	noteThatNeedsRestart: ({ open, isTried, diagnosis }) =>
		isTried && open?.check.noteKind === 'restart' ? diagnosis?.askedRestart() : undefined,
	damageToLaterStep: ({ diagnosis }) => diagnosis?.laterDamage(),
	openQuestion: ({ todo }) => (todo?.kind === 'question' ? todo : undefined),
	cardInsteadOfWaiting(situation) {
		const action = isAtLoss(situation) ? situation.diagnosis?.nextCard() : undefined;
		return action && { kind: 'card', action };
	},
	hintInsteadOfWaiting(situation) {
		const hints = situation.step.blocks.filter(({ type }) => type === 'hint').length;
		return (situation.hintsOpened ?? 0) < hints && isAtLoss(situation) ? { kind: 'hint' } : undefined;
	},
	deadEnd: (situation) => situation.diagnosis?.deadEnd(hasNote(situation) ? 'asked' : 'stuck'),
	waitingInVain: (situation) => (isMisled(situation) ? { kind: 'inVain' } : undefined),
	countdown: ({ open, reachedAt }) =>
		open?.check.waitsUntil && reachedAt !== undefined ? { kind: 'countdown', until: reachedAt } : undefined,
	/** A learner who is following the cards has done nothing wrong, so the next card takes the place of what's missing. */
	cardsBeingFollowed(situation) {
		const { open, diagnosis } = situation;
		if (!open || !diagnosis?.isOnPath()) return undefined;
		if (!hasNote(situation)) return { kind: 'onPath' };
		const action = open.check.noteKind ? undefined : diagnosis.nextCard();
		return action && { kind: 'onPath', action };
	},
	repeatedSilence: (situation) => (situation.open && isRepeated(situation) ? { kind: 'open' } : undefined),
	remainingWork: ({ todo }) => todo,
	completion: ({ isOver, open }) => (isOver && !open ? { kind: 'done' } : undefined)
};

/** Yields the findings, most important first. Later rules only run on demand, because some start trials on copies. */
export function* findingsIn(situation: Situation): Generator<GuideFinding, undefined> {
	const { open, diagnosis } = situation;
	const spoken = hasNote(situation) ? open!.check.rule : undefined;
	const hasError = isErrorRule(spoken);
	// If the learner's command was right, or correcting it hasn't helped, its error goes with whatever is in the way.
	const waitsForObstacle = hasError && (isRepeated(situation) || !!diagnosis?.isLastPlanned());
	for (const rule of RANKING) {
		const isNotesTurn = rule === (waitsForObstacle ? 'note' : spoken);
		const message = isNotesTurn ? noteIn(situation) : PAGE_RULES[rule]?.(situation);
		if (!message || (waitsForObstacle && !isNotesTurn && !isObstacle(message))) continue;
		yield {
			...message,
			rule: isNotesTurn ? spoken! : rule,
			...(hasError && isObstacle(message) && { hasError }),
			...(hasSurvived(message, situation) && { isRepeated: true })
		};
	}
}

export const firstFinding = (situation: Situation): GuideFinding | undefined => findingsIn(situation).next().value;

/** Returns the finding for the open goal's note. Only a note about what's missing can be about the next card. */
const noteIn = ({ open, diagnosis }: Situation): Message =>
	!open?.check.noteKind && diagnosis?.isOnPath() ? { kind: 'note', isOnPath: true } : { kind: 'note' };

/** Returns true if the open goal's note or countdown promises progress that won't come. */
const isMisled = ({ open, isInVain = false }: Situation): boolean =>
	isInVain && (open?.check.noteKind === 'waiting' || !!open?.check.waitsUntil);

/** Returns true if the open goal has a note that the learner may read. One that asks for a restart needs a trial first. */
function hasNote(situation: Situation): boolean {
	const { open, isTried, diagnosis } = situation;
	if (!isTried || !open?.check.rule || isMisled(situation)) return false;
	return open.check.noteKind !== 'restart' || !diagnosis?.canTry();
}

/** Returns true if a message needs the goal's false part and an offer, because trying again hasn't changed it. */
function hasSurvived(message: Message, situation: Situation): boolean {
	const { diagnosis } = situation;
	if (isObstacle(message) || message.kind === 'test')
		return !!diagnosis?.hasTriedAgain(isObstacle(message) ? message.blame : undefined);
	return ['note', 'inVain', 'card', 'hint', 'open'].includes(message.kind) && isRepeated(situation);
}

/** Returns true if the open goal's note is still the same once a further attempt has taken effect. */
function isRepeated({ open, diagnosis, isInVain = false, isUnderWay = false }: Situation): boolean {
	// A learner who seems to follow the cards gets one more attempt.
	if (!diagnosis?.repeats || (diagnosis.repeats === 1 && diagnosis.isOnPath() && diagnosis.nextCard())) return false;
	return isInVain || !(isUnderWay || open?.check.noteKind === 'waiting' || open?.check.waitsUntil);
}

/** Returns true if neither waiting nor a note gets the learner any further. */
function isAtLoss(situation: Situation): boolean {
	const { isInVain = false, diagnosis } = situation;
	if (hasNote(situation)) return false;
	return isMisled(situation) || (isInVain && !!diagnosis && !diagnosis.isOnPath());
}

const hasPointedNote = ({ open, isTried }: Situation): boolean =>
	isTried &&
	namesMistake(open?.check.rule) &&
	!isErrorRule(open!.check.rule) &&
	!['waiting', 'restart'].includes(open!.check.noteKind ?? '');
