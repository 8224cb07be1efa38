// Ranks everything that the page could say about the current step. It shows the first finding, and so does `lesson test`.
// A lesson's first paint needs this file, so the costly questions are left to `step-diagnosis.ts`, which loads later.
import type { Step } from '../lesson-types.ts';
import type { CheckState } from '../run/runner.ts';
import { noteKey } from '../run/step-state.ts';
import type { GuideFinding, Obstacle, Todo } from './finding.ts';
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
	hintsOpened?: number;
	todo?: Todo | undefined;
	/** True if the goals are reached, and there's nothing left to do or see. */
	isOver?: boolean;
	/** Undefined until the learner has done something. */
	diagnosis?: StepDiagnosis | undefined;
}

type Rank = (situation: Situation) => GuideFinding | undefined;

/** Yields the findings, most important first. Later ranks only run on demand, because some start trials on copies. */
export function* findingsIn(situation: Situation): Generator<GuideFinding, undefined> {
	const ranks: Rank[] = [
		// What the learner has broken explains everything below it.
		brokenInvariant,
		blockingDamage,
		suspectedDamage,
		unfinishedEarlierStep,
		failedTest,
		noteThatNeedsRestart,
		// The longer this waits, the more work going back undoes.
		damageToLaterStep,
		openQuestion,
		// Trying again or waiting hasn't helped.
		noteThatHasNotHelped,
		cardInsteadOfWaiting,
		hintInsteadOfWaiting,
		deadEnd,
		waitingInVain,
		// The goal is simply still open.
		countdown,
		pointedNote,
		cardsBeingFollowed,
		plainFact,
		// The goals are reached.
		remainingWork,
		completion
	];
	for (const rank of ranks) {
		const finding = rank(situation);
		if (finding) yield finding;
	}
}

export const firstFinding = (situation: Situation): GuideFinding | undefined => findingsIn(situation).next().value;

function brokenInvariant(situation: Situation): GuideFinding | undefined {
	const { broken, diagnosis } = situation;
	if (broken < 0) return undefined;
	const obstacle: Obstacle = { kind: 'broken', invariant: broken, ...diagnosis?.causeOfBroken(broken) };
	return !obstacle.blame && namesMistake(situation) ? { ...obstacle, isInNote: true } : obstacle;
}

function blockingDamage(situation: Situation): GuideFinding | undefined {
	const { diagnosis } = situation;
	const obstacle = diagnosis?.blockingDamage();
	// An author can foresee a failed attempt at the step, but no other damage.
	const isForeseen = obstacle && (!obstacle.blame || diagnosis!.isAttempt(obstacle));
	return isForeseen && namesMistake(situation) ? { ...obstacle, isInNote: true } : obstacle;
}

const suspectedDamage: Rank = ({ diagnosis }) => diagnosis?.suspectedDamage();

const unfinishedEarlierStep: Rank = ({ diagnosis }) => (diagnosis?.isRewound() ? { kind: 'rewound' } : undefined);

const failedTest: Rank = ({ hasFailedTest }) => (hasFailedTest ? { kind: 'test' } : undefined);

const noteThatNeedsRestart: Rank = ({ open, isTried, diagnosis }) =>
	isTried && open?.check.noteKind === 'restart' && diagnosis?.canGoBack() ? { kind: 'asked' } : undefined;

const damageToLaterStep: Rank = ({ diagnosis }) => diagnosis?.laterDamage();

const openQuestion: Rank = ({ todo }) => (todo?.kind === 'question' ? todo : undefined);

const noteThatHasNotHelped: Rank = (situation) =>
	hasNote(situation) && situation.diagnosis?.isStuck() ? { kind: 'asked' } : undefined;

function cardInsteadOfWaiting(situation: Situation): GuideFinding | undefined {
	const action = isAtLoss(situation) ? situation.diagnosis?.nextCard() : undefined;
	return action && { kind: 'card', action };
}

function hintInsteadOfWaiting(situation: Situation): GuideFinding | undefined {
	const hints = situation.step.blocks.filter(({ type }) => type === 'hint').length;
	return (situation.hintsOpened ?? 0) < hints && isAtLoss(situation) ? { kind: 'hint' } : undefined;
}

const deadEnd: Rank = (situation) =>
	!hasNote(situation) && situation.diagnosis?.isStuck() ? { kind: 'stuck' } : undefined;

const waitingInVain: Rank = (situation) => (isMisled(situation) ? { kind: 'inVain' } : undefined);

const countdown: Rank = ({ open }) =>
	open?.check.waitsUntil ? { kind: 'countdown', until: open.check.waitsUntil } : undefined;

const pointedNote: Rank = (situation) => (hasNote(situation) && !isPlain(situation) ? noteIn(situation) : undefined);

/** A learner who is following the cards has done nothing wrong, so the next card takes the place of what's missing. */
function cardsBeingFollowed(situation: Situation): GuideFinding | undefined {
	const { open, diagnosis } = situation;
	if (!open || !diagnosis?.isOnPath()) return undefined;
	if (!hasNote(situation)) return { kind: 'onPath' };
	const action = diagnosis.nextCard();
	return action && { kind: 'onPath', action };
}

const plainFact: Rank = (situation) => (hasNote(situation) && isPlain(situation) ? noteIn(situation) : undefined);

const remainingWork: Rank = ({ todo }) => (todo?.kind === 'question' ? undefined : todo);

const completion: Rank = ({ isOver, open }) => (isOver && !open ? { kind: 'done' } : undefined);

/** Returns the finding for the open goal's note. A note that says to wait, remove or restart is never about the next card. */
const noteIn = ({ open, diagnosis }: Situation): GuideFinding =>
	!open?.check.noteKind && diagnosis?.isOnPath() ? { kind: 'note', isOnPath: true } : { kind: 'note' };

/** Returns true if the open goal's note promises progress that won't come. */
const isMisled = ({ open, isInVain = false }: Situation): boolean => isInVain && open?.check.noteKind === 'waiting';

/** Returns true if the open goal has a note that the learner may read. */
const hasNote = (situation: Situation): boolean =>
	situation.isTried && noteKey(situation.open?.check) !== '' && !isMisled(situation);

/** Returns true if the note only says which part of the goal is false, as it is until the step's last card. */
const isPlain = ({ open }: Situation): boolean => open?.check.rule === 'falsePart' && !open.check.noteKind;

/** Returns true if neither waiting nor a note gets the learner any further. */
function isAtLoss(situation: Situation): boolean {
	const { isInVain = false, diagnosis } = situation;
	if (hasNote(situation)) return false;
	return isMisled(situation) || (!!diagnosis && (diagnosis.isStuck() || (isInVain && !diagnosis.isOnPath())));
}

/** Returns true if the note is about one particular mistake. An author's last `else`, without `when`, fits any. */
function namesMistake({ open, isTried }: Situation): boolean {
	if (!open || !isTried) return false;
	const { rule, noteKind } = open.check;
	if (noteKind === 'waiting' || noteKind === 'restart') return false;
	return rule !== undefined && rule !== 'falsePart' && rule !== 'generalNote';
}
