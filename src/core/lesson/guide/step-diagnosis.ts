// Answers the questions of `findings.ts` that take the learner's history, or a trial on a copy of the cluster.
import { isOneOf, OUTAGES, rootOf, type UserInput } from '../../view/diagnosis/problem.ts';
import { isAside, NO_SUBJECT } from '../../view/subject.ts';
import { isRepair } from '../../view/text/faults.ts';
import { checksOf, type Action, type Lesson } from '../lesson-types.ts';
import type { StepState } from '../run/runner.ts';
import { hasMovedOn } from '../run/step-state.ts';
import { MAX_SUSPECTS, type BlameTrial, type Verdict } from './blame-trial.ts';
import { isFollowingCards, nextCard } from './cards.ts';
import {
	damageIn,
	isInDoubt,
	isInSettings,
	isInSolution,
	isLoss,
	isOwnFault,
	resemblesSolution,
	type Damage
} from './damage.ts';
import type { Blame, Obstacle } from './finding.ts';
import { learnerActionsIn, mayChange, progressIn, type TracedFacts } from './learner-actions.ts';
import { openCheck, openGoal } from './left-over.ts';
import { isAbout, isNeededLater, lossKey } from './needs.ts';
import type { StepRun } from './solution-run.ts';

/** What copies of the cluster have shown. A function returns undefined until its copy has finished. */
export interface Forecast {
	/** Returns the solution's run. */
	runs(): readonly StepRun[] | undefined;
	verdictOf(trial: BlameTrial): Verdict | undefined;
	/** True if waiting won't reach the open goal, or if the step's test has failed. */
	isInVain: boolean;
}

function once<Value>(compute: () => Value): () => Value {
	let result: { value: Value } | undefined;
	return () => (result ??= { value: compute() }).value;
}

/** Describes one moment of a step. It keeps its answers, so create another one when the facts change. */
export class StepDiagnosis {
	/** True if a trial is still running. Nothing else offers a way back until then, because its verdict ranks higher. */
	private isAwaitingVerdict = false;

	/** @param forecast omitted if the cluster can't be copied. Nothing is then blamed, and no way back is offered. */
	constructor(
		private readonly lesson: Lesson,
		private readonly index: number,
		private readonly facts: TracedFacts,
		private readonly forecast?: Forecast
	) {}

	/** Returns the first command or fault of the solution that the learner can see and run, and hasn't yet. */
	nextCard(): Action | undefined {
		return nextCard(this.lesson, this.index, this.facts);
	}

	/** Returns true if the learner has only followed the cards, has one left, and has no service in trouble. */
	isOnPath(): boolean {
		return isFollowingCards(this.lesson, this.index, this.facts) && !this.damage().some(isInSettings);
	}

	/** Returns true if the page may offer a way back. Projects and incidents must give nothing away. */
	canGoBack(): boolean {
		const { lesson, forecast } = this;
		return !!forecast && !lesson.project && !lesson.incident && this.isCurrent && !this.isAwaitingVerdict;
	}

	/** Finds the input that broke an invariant, among the last ones with an effect before it turned false. */
	causeOfBroken(invariant: number): Pick<Obstacle, 'problem' | 'blame' | 'isPending'> {
		const { lesson, index, facts, forecast } = this;
		if (!forecast || lesson.project) return {};
		const { downAt = Infinity } = this.state.always![invariant]!;
		const actions = learnerActionsIn(facts.timeline.moments, facts.cluster.commands).filter(
			(one) =>
				one.t <= downAt &&
				mayChange(one) &&
				(one.command ? (one.command.hasWritten ?? one.command.hasActed) : !isRepair(one.text))
		);
		const suspects = newestFirst(actions.map(({ t }) => t));
		const verdict = this.verdictOf({ step: index, suspects, invariant });
		if (!verdict) return { isPending: true };
		if (verdict.is !== 'guilty') return {};
		const undone = actions.filter(({ t }) => t >= verdict.backTo && t <= suspects[verdict.suspect]!);
		// The lesson's own command may only have brought an earlier mistake to light.
		const mistake = undone.findLast((one) => !isInSolution(lesson, one));
		const { seq, t, text, command } = mistake ?? undone.at(-1)!;
		// Two inputs can share a millisecond. A typed fault's damage names the command, which has another `seq`.
		const candidates = this.damage().filter((one) => one.input.t === t);
		const problem = candidates.find((one) => one.input.seq === seq) ?? candidates[0];
		// If the lesson's own command has left no damage, try the input behind the damage that's there.
		const earlier =
			mistake || problem ? undefined : this.unintended().find((one) => one.input.t < t && this.isRelevant(one));
		if (earlier) return this.blameForBroken(invariant, earlier);
		const input = problem?.input ?? { seq, t, text, isFault: !command };
		return { ...(problem && { problem }), blame: this.blameOn(input, verdict) };
	}

	/** Returns the blame for a broken invariant, if a trial shows that the input behind `problem` broke it. */
	private blameForBroken(invariant: number, problem: Damage): Pick<Obstacle, 'problem' | 'blame' | 'isPending'> {
		const verdict = this.verdictOf({ step: this.index, suspects: [problem.input.t], invariant });
		if (!verdict) return { isPending: true };
		return verdict.is === 'guilty' ? { problem, blame: this.blameOn(problem.input, verdict) } : {};
	}

	/** Finds damage to something that the step is about. */
	blockingDamage(): Obstacle | undefined {
		if (!this.canGoBack() || !this.isOpen()) return undefined;
		return this.tryDamage('blocking', this.unintended().filter(this.isRelevant).filter(this.isInSubject));
	}

	/** Finds older or less obvious damage, once the learner has nothing left to try. It takes a trial's proof. */
	suspectedDamage(): Obstacle | undefined {
		if (!this.isHalted()) return undefined;
		const hasFailedTest = this.state.testRound !== undefined;
		if (!this.isToldToWait() && !hasFailedTest && !this.progress().isAttempted) return undefined;
		const suspects = this.damage().filter((one) => isSuspect(one, this.runs()![this.index]!) && this.isInSubject(one));
		const relevantFirst = [...suspects.filter(this.isRelevant), ...suspects.filter((one) => !this.isRelevant(one))];
		const obstacle = this.tryDamage('suspected', relevantFirst);
		return obstacle?.blame && obstacle;
	}

	/** Finds the loss of something that a later step needs. A step without goals counts as a later one. */
	laterDamage(): Obstacle | undefined {
		if (!this.canGoBack()) return undefined;
		const { lesson, index } = this;
		const runs = this.runs();
		const from = this.isOpen() ? index : index + 1;
		const isNeeded = (one: Damage): boolean =>
			(checksOf(lesson.steps[index]!).length === 0 && this.isRelevant(one)) ||
			(runs !== undefined && one.chain.length === 1 && isNeededLater(lesson, runs, one.chain[0]!, from));
		return this.tryDamage('later', this.unintended().filter(isNeeded));
	}

	/** Returns true if the blame is on an attempt at this step: its settings, or a fault where it asks for one. */
	isAttempt({ problem, blame }: Obstacle): boolean {
		if (!problem || blame?.step !== this.index) return false;
		const { cause } = this.damage().find((one) => one === problem)!;
		return isInSettings(problem) || (!cause.command && resemblesSolution(this.lesson, cause));
	}

	/** Returns true if the learner gets no further, and has rewound to before an earlier step was complete. */
	isRewound(): boolean {
		const isOpen = ({ done, visited }: StepState, i: number): boolean =>
			!done && (visited || !this.lesson.steps[i]!.isSideTrip);
		return this.hasHeededNote() && this.facts.lessonState!.steps.slice(0, this.index).some(isOpen);
	}

	/** Returns true if neither the step's commands nor waiting get the learner any further. */
	isStuck(): boolean {
		if (!this.hasHeededNote()) return false;
		const { extra, isFinished, isLastDue, isRetried } = this.progress();
		// In a challenge, the learner's own changes are attempts at the solution.
		const hasStrayed = extra.length > 0 && !this.lesson.steps[this.index]!.challenge;
		return this.isToldToWait() ? (isFinished && !isLastDue) || hasStrayed : isRetried && !isLastDue;
	}

	/** Returns true if the goal's note has had its chance: the learner has waited, or tried again since it appeared. */
	private hasHeededNote(): boolean {
		if (!this.isHalted()) return false;
		const { isFinished, lastTriedAt } = this.progress();
		return this.isToldToWait() || (isFinished && lastTriedAt >= (this.state.noteAt ?? 0));
	}

	/** Returns true if a goal stays open however long the learner waits, and their damage can be judged. */
	private isHalted(): boolean {
		if (!this.canGoBack() || !this.forecast!.isInVain || !this.isOpen()) return false;
		return this.damage().length === 0 || this.runs() !== undefined;
	}

	private isToldToWait(): boolean {
		return openCheck(this.lesson, this.index, this.facts)?.noteKind === 'waiting';
	}

	private get state(): StepState {
		return this.facts.lessonState!.steps[this.index]!;
	}

	/** True if the learner is working on this step, rather than looking back at it or at a copy. */
	get isCurrent(): boolean {
		const { lessonState } = this.facts;
		if (lessonState?.current !== this.index || lessonState.copiedAt !== undefined) return false;
		return !(this.state.done && hasMovedOn(lessonState, this.index));
	}

	private readonly isOpen = once(() => !this.state.done || openGoal(this.lesson, this.index, this.facts) !== undefined);
	private readonly progress = once(() => progressIn(this.lesson, this.facts)[this.index]!);
	private readonly damage = once(() => damageIn(this.lesson, this.index, this.facts));
	/** The solution's run takes a few seconds, so it's only requested for damage that it has to judge. */
	private readonly runs = once(() =>
		this.damage().some((one) => this.forecast!.isInVain || isInDoubt(this.lesson, one))
			? this.forecast!.runs()
			: undefined
	);

	/** The damage that neither the solution nor a note has asked for. */
	private readonly unintended = once(() => {
		const { lesson, index } = this;
		const runs = this.runs();
		return this.damage().filter((one) => {
			if (!isInDoubt(lesson, one) || (isLoss(rootOf(one)) && this.state.advised?.includes(one.input.seq))) return false;
			if (runs) return !isOwnFault(lesson, index, one, this.damage(), runs);
			// Most damage is plainly not the step's own, which is known without the run.
			return one.cause.step === index && !resemblesSolution(lesson, one.cause);
		});
	});

	private readonly isRelevant = ({ chain }: Damage): boolean =>
		chain.some((fact) => isAbout(this.lesson, this.index, fact, this.runs()?.[this.index]));

	/**
	 * False for the settings of a service that the step isn't about. A trial would convict them of anything, because going
	 * back that far also undoes the real mistake. A goal may mention such a service, as something to leave intact.
	 */
	private readonly isInSubject = (damage: Damage): boolean => {
		const { subject = NO_SUBJECT, isSubjectNamed } = this.lesson.steps[this.index]!;
		if (!isInSettings(damage) || !isAside(subject, rootOf(damage).name)) return true;
		return this.isRelevant(damage) && !(isSubjectNamed && damage.cause.step < this.index);
	};

	/** Has the inputs behind some damage tried. Reports the guilty one's damage, or the first if the trial proves nothing. */
	private tryDamage(kind: Obstacle['kind'], damages: Damage[]): Obstacle | undefined {
		if (damages.length === 0) return undefined;
		const suspects = newestFirst(damages.map(({ input }) => input.t));
		const verdict = this.verdictOf({
			step: this.index,
			suspects,
			...(kind === 'later' && { mattersLater: true }),
			...(this.forecast!.isInVain && this.progress().isAttempted && { isStuck: true })
		});
		if (!verdict || verdict.is === 'harmless') return undefined;
		if (verdict.is === 'unproven') return { kind, problem: damages[0]! };
		const problem = damages.find(({ input }) => input.t === suspects[verdict.suspect])!;
		const blame = this.blameOn(problem.input, verdict);
		return { kind: kind === 'later' && verdict.isBlocked ? 'blocking' : kind, problem, blame };
	}

	private verdictOf(trial: BlameTrial): Verdict | undefined {
		const verdict = this.forecast!.verdictOf(trial);
		if (!verdict) this.isAwaitingVerdict = true;
		return verdict;
	}

	private blameOn(input: UserInput, { backTo, isInFiles }: Pick<Blame, 'backTo' | 'isInFiles'>): Blame {
		const { moments } = this.facts.timeline;
		const entry = moments.findLast(({ kind, t, seq }) => kind === 'step' && t <= backTo && seq < input.seq);
		return { input, backTo, isInFiles, step: Number(entry?.text ?? 1) - 1 };
	}
}

const newestFirst = (times: number[]): number[] => [...new Set(times)].sort((a, b) => b - a).slice(0, MAX_SUSPECTS);

/** Returns true if the solution ends the step without this problem, and has the object that it's about. */
function isSuspect(damage: Damage, { atStart, atEnd, faults, lasting }: StepRun): boolean {
	const root = rootOf(damage);
	const key = lossKey(root);
	if (lasting.includes(key) || (damage.isPlanned && (faults.includes(key) || isOneOf(OUTAGES, root)))) return false;
	const isOfService = isInSettings(damage) || isOneOf(['scaledToZero', 'detached', 'unpublished'], root);
	const object = isOfService ? lossKey({ kind: 'noService', name: root.name }) : isLoss(root) && key;
	return !object || atStart.includes(object) || atEnd.includes(object);
}
