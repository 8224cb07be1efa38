// Answers the questions of `findings.ts` that take the learner's history, or a trial on a copy of the cluster.
import { factKey, isOneOf, OUTAGES, rootOf, type UserInput } from '../../view/diagnosis/problem.ts';
import { isAside, NO_SUBJECT } from '../../view/subject.ts';
import { isRepair } from '../../view/text/faults.ts';
import { checksOf, formatAction, type Action, type Lesson } from '../lesson-types.ts';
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
import { activityInStep, missingActions } from './missing-actions.ts';
import { isAbout, isNeededLater, lossKey } from './needs.ts';
import { repairFor } from './repairs.ts';
import type { StepRun } from './solution-run.ts';

/** What copies of the cluster have shown. A function returns undefined until its copy has finished. */
export interface Forecast {
	/** Returns the solution's run. */
	runs(): readonly StepRun[] | undefined;
	verdictOf(trial: BlameTrial): Verdict | undefined;
	/** True if waiting won't reach the open goal, or if the step's test has failed. */
	isInVain: boolean;
}

type WayOut = Pick<Obstacle, 'problem' | 'repair' | 'blame' | 'restart'>;
type TrialOptions = Pick<BlameTrial, 'invariant' | 'mattersAnyway' | 'mayRestart'>;

/** The most repairs that a trial tries. Each takes a replay of the lesson so far. */
const MAX_REPAIRS = 3;

function once<Value>(compute: () => Value): () => Value {
	let result: { value: Value } | undefined;
	return () => (result ??= { value: compute() }).value;
}

/** Describes one moment of a step. It keeps its answers, so create another one when the facts change. */
export class StepDiagnosis {
	private isAwaitingVerdict = false;
	/** True if the last trial couldn't finish the step from the present. */
	private isBlocked = false;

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

	/** The number of further attempts that the open goal's note has survived. */
	get repeats(): number {
		return this.isCurrent ? (this.state.repeats ?? 0) : 0;
	}

	/** Returns true if an obstacle or a failed test has survived further attempts. The note that it hides may have changed. */
	hasTriedAgain(blame: Blame | undefined): boolean {
		const since = blame?.input.t ?? Infinity;
		return this.repeats > 0 || this.actions().filter((one) => one.t > since && mayChange(one)).length > 1;
	}

	/** Returns true if the learner's last command is one of a solution's, so that there's nothing to correct in it. */
	isLastPlanned(): boolean {
		const last = this.actions().findLast(({ command }) => command?.code);
		return !!last && isInSolution(this.lesson, last);
	}

	/** Returns true if ways out can be tried on copies. Projects and incidents must give nothing away. */
	canTry(): boolean {
		return !!this.forecast && !this.lesson.project && !this.lesson.incident && this.isCurrent;
	}

	/** Finds the input that broke an invariant, among the last ones with an effect before it turned false. */
	causeOfBroken(invariant: number): WayOut {
		const { lesson, forecast } = this;
		if (!forecast) return {};
		const { downAt = Infinity } = this.state.always![invariant]!;
		const actions = this.actions().filter(
			(one) =>
				!lesson.project &&
				one.t <= downAt &&
				mayChange(one) &&
				(one.command ? (one.command.hasWritten ?? one.command.hasActed) : !isRepair(one.text))
		);
		const suspects = newestFirst(actions.map(({ t }) => t));
		const repairable = this.damage().filter((one) => suspects.includes(one.cause.t) && isInDoubt(lesson, one));
		const verdict = this.verdictOf({ suspects, invariant, mayRestart: true }, repairable);
		// The damage may have been reported before the invariant broke. Its way out stays until this trial has finished.
		if (!verdict) return (this.canTry() && this.tryBlocking()) || {};
		if (verdict.is !== 'guilty') return verdict.wayOut ?? {};
		const undone = actions.filter(({ t }) => t >= verdict.backTo && t <= suspects[verdict.suspect]!);
		// The lesson's own command may only have brought an earlier mistake's damage to light.
		const mistake = undone.findLast((one) => !isInSolution(lesson, one));
		// A command's damage can take a while to show, so it's enough that the way back has to lead to it.
		const isNeeded = !!mistake?.command && mistake.t === verdict.backTo && !verdict.isInFiles;
		const isProven = isNeeded || this.damage().some((one) => one.input.t === mistake?.t);
		const { seq, t, text, command } = isProven ? mistake! : undone.at(-1)!;
		// Two inputs can share a millisecond. A typed fault's damage names the command, which has another `seq`.
		const candidates = this.damage().filter((one) => one.input.t === t);
		const problem = candidates.find((one) => one.input.seq === seq) ?? candidates[0];
		// If the lesson's own command has left no damage, try the input behind the damage that's there.
		const earlier =
			mistake || problem ? undefined : this.unintended().find((one) => one.input.t < t && this.isRelevant(one));
		if (earlier) return this.tryDamage([earlier], { invariant, mayRestart: true }) ?? {};
		const input = problem?.input ?? { seq, t, text, isFault: !command };
		return { ...(problem && { problem }), blame: this.blameOn(input, verdict) };
	}

	/** Finds damage to something that the step is about. */
	blockingDamage(): Obstacle | undefined {
		const wayOut = this.canGoBack() && this.isOpen() ? this.tryBlocking() : undefined;
		return wayOut && { kind: 'blocking', ...wayOut };
	}

	private tryBlocking(): WayOut | undefined {
		const suspects = this.unintended().filter(this.isRelevant).filter(this.isInSubject);
		return this.tryDamage(
			suspects.filter((one) => !this.isLeftToGoals(one)),
			{ mayRestart: true }
		);
	}

	/** Finds older or less obvious damage, once the learner has nothing left to try. It takes a trial's proof. */
	suspectedDamage(): Obstacle | undefined {
		if (!this.isHalted()) return undefined;
		const hasTried = this.state.testRound !== undefined || this.repeats > 0 || this.progress().isAttempted;
		if (!this.isToldToWait() && !hasTried) return undefined;
		const suspects = this.damage().filter(
			(one) => isSuspect(one, this.runs()![this.index]!) && this.isInSubject(one) && !this.isLeftToGoals(one)
		);
		const relevantFirst = [...suspects.filter(this.isRelevant), ...suspects.filter((one) => !this.isRelevant(one))];
		const wayOut = this.tryDamage(relevantFirst, {});
		return wayOut?.blame && { kind: wayOut.repair ? 'blocking' : 'suspected', ...wayOut };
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
		const wayOut = this.tryDamage(this.unintended().filter(isNeeded), { mattersAnyway: true });
		return wayOut && { kind: this.isBlocked ? 'blocking' : 'later', ...wayOut };
	}

	/** Returns true if the blame is on an attempt at this step: its settings, or a fault where it asks for one. */
	isAttempt({ problem, blame }: Obstacle): boolean {
		if (!problem || blame?.step !== this.index) return false;
		const { cause } = this.damage().find((one) => one === problem)!;
		return isInSettings(problem) || (!cause.command && resemblesSolution(this.lesson, cause));
	}

	/** Finds a way out for a learner who gets no further, and has rewound to before an earlier step was complete. */
	unfinishedEarlierStep(): Obstacle | undefined {
		const isOpen = ({ done, visited }: StepState, i: number): boolean =>
			!done && (visited || !this.lesson.steps[i]!.isSideTrip);
		if (!this.facts.lessonState!.steps.slice(0, this.index).some(isOpen) || !this.isHalted()) return undefined;
		return this.isToldToWait() || this.repeats > 0 ? this.tryRestart('rewound') : undefined;
	}

	/** Finds out whether the restart that a note asks for helps, and whether a repair would do. */
	askedRestart(): Obstacle | undefined {
		if (!this.canGoBack() || (!this.runs() && this.damage().some((one) => isInDoubt(this.lesson, one))))
			return undefined;
		const obstacle = this.tryRestart('asked', { mattersAnyway: true });
		return obstacle?.restart === 'ours' ? { ...obstacle, kind: 'stuck' } : obstacle;
	}

	/** Finds a way out if neither more attempts nor waiting get the learner any further. A second attempt only gets an offer. */
	deadEnd(kind: Obstacle['kind']): Obstacle | undefined {
		if (!this.isHalted()) return undefined;
		const { extra, isFinished, isLastDue } = this.progress();
		// In a challenge, the learner's own changes are attempts at the solution.
		const isStuck = this.isToldToWait()
			? (isFinished && !isLastDue) || (extra.length > 0 && !this.lesson.steps[this.index]!.challenge)
			: !isLastDue && this.repeats > 1;
		return isStuck ? this.tryRestart(kind) : undefined;
	}

	/** Nothing else offers a way back while a trial is running, because its verdict ranks higher. */
	private canGoBack(): boolean {
		return this.canTry() && !this.isAwaitingVerdict;
	}

	/** Returns true if a goal stays open however long the learner waits, and their damage can be judged. */
	private isHalted(): boolean {
		if (!this.canGoBack() || !this.forecast!.isInVain || !this.isOpen()) return false;
		return this.damage().length === 0 || this.runs() !== undefined;
	}

	private isToldToWait(): boolean {
		const check = openCheck(this.lesson, this.index, this.facts);
		return check?.noteKind === 'waiting' || !!check?.waitsUntil;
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
	private readonly actions = once(() => learnerActionsIn(this.facts.timeline.moments, this.facts.cluster.commands));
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

	/**
	 * Returns true for a demotion in a step that has the learner choose the managers, and tests their choice. The goals'
	 * notes and the test's report explain a wrong choice, whereas a repair would only take it back.
	 */
	private isLeftToGoals(damage: Damage): boolean {
		const { lesson, index } = this;
		const { cause } = damage;
		if (rootOf(damage).kind !== 'demoted' || cause.step !== index) return false;
		return checksOf(lesson.steps[index]!).some(({ test }) => test) && resemblesSolution(lesson, cause);
	}

	/** Has some damage tried. Reports the guilty one, or the first if the trial proves nothing. */
	private tryDamage(damages: Damage[], options: TrialOptions): WayOut | undefined {
		const suspects = newestFirst(damages.map(({ input }) => input.t));
		const verdict = damages.length > 0 ? this.verdictOf({ suspects, ...options }, damages) : undefined;
		if (!verdict || verdict.is === 'harmless') return undefined;
		if (verdict.is !== 'guilty') return { problem: damages[0]!, ...verdict.wayOut };
		const problem = damages.find(({ input }) => input.t === suspects[verdict.suspect])!;
		return { problem, blame: this.blameOn(problem.input, verdict) };
	}

	/** Has the repairs of any damage tried, and then the restarts. Returns nothing unless one of them helps. */
	private tryRestart(kind: Obstacle['kind'], options: TrialOptions = {}): Obstacle | undefined {
		const { wayOut } = this.verdictOf({ suspects: [], mayRestart: true, ...options }, this.unintended()) ?? {};
		return wayOut && { kind: wayOut.repair ? 'blocking' : kind, ...wayOut };
	}

	/** Returns a trial's verdict, with the repair or the restart that it has found. */
	private verdictOf(
		given: TrialOptions & { suspects: number[] },
		damages: Damage[]
	): (Verdict & { wayOut?: WayOut }) | undefined {
		const { lesson, index, facts, forecast } = this;
		const repairs = new Map<string, { action: Action; ends: string; problem: Damage }>();
		for (const problem of damages) {
			const [action, ends] = [repairFor(problem, lesson.steps[index]!, facts), factKey(rootOf(problem))];
			if (action && !repairs.has(formatAction(action))) repairs.set(formatAction(action), { action, ends, problem });
		}
		const tried = [...repairs.values()].slice(0, MAX_REPAIRS);
		const trial = {
			step: index,
			...given,
			...this.attempt(),
			repairs: tried.map(({ action, ends }) => ({ action, ends }))
		};
		let verdict = forecast!.verdictOf(trial);
		// A way back stays valid whatever the learner does next, but a repair or an acquittal doesn't.
		const after = this.actions().findLast(mayChange)?.t ?? 0;
		const mayExpire = verdict?.is === 'repaired' || (verdict?.is === 'harmless' && forecast!.isInVain);
		if (mayExpire && after > (verdict!.at ?? Infinity)) verdict = forecast!.verdictOf({ ...trial, after });
		if (!verdict) this.isAwaitingVerdict = true;
		this.isBlocked = !!verdict && 'isBlocked' in verdict && verdict.isBlocked;
		if (verdict?.is === 'unproven' && verdict.restart) return { ...verdict, wayOut: { restart: verdict.restart } };
		if (verdict?.is !== 'repaired') return verdict;
		const { action: repair, problem } = tried[verdict.repair]!;
		const blame = this.blameOn(problem.input, { backTo: problem.input.t, isInFiles: false });
		return { ...verdict, wayOut: { problem, repair, blame } };
	}

	private attempt(): Pick<BlameTrial, 'attempt'> {
		if (!this.progress().isAttempted) return {};
		if (!this.forecast!.isInVain) return { attempt: 'settling' };
		const { cluster, events } = this.facts;
		const missing = missingActions(this.lesson.steps[this.index]!, activityInStep(cluster, events));
		return missing.length === 0 ? { attempt: 'stuck' } : {};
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
