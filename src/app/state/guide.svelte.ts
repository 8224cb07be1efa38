import { isObstacle, type GuideFinding, type Todo } from '../../core/lesson/guide/finding.ts';
import { firstFinding, type Situation } from '../../core/lesson/guide/findings.ts';
import type { GateCondition } from '../../core/lesson/parse/gates.ts';
import {
	checksOf,
	predictionsOf,
	type Action,
	type Block,
	type Lesson,
	type Prediction
} from '../../core/lesson/lesson-types.ts';
import type { StepState } from '../../core/lesson/run/runner.ts';
import { brokenInvariant, isDown, isFinished } from '../../core/lesson/run/step-state.ts';
import { answerDueAt } from '../catalog/answer-due.ts';
import { closingOf } from '../catalog/closing.ts';
import { blockerOf, isAfterGoals, visibleBlocks, visibleGoals } from '../catalog/visible-blocks.ts';
import { runsOf } from '../catalog/step-run.ts';
import { GUIDANCE } from '../simulation/autoplay/lazy.ts';
import { answerKey } from '../../classroom/progress/progress.ts';
import type { StepPreview } from '../simulation/session/preview.ts';
import type { Session } from '../simulation/session/session.svelte.ts';
import {
	completedActionsOf,
	endOfStep,
	stepEntryOf,
	hasBranched,
	isResultRevealed,
	verdictOf
} from './step-activity.ts';
import { presentFacts, StepHelp, type LessonPosition } from './step-help.svelte.ts';

/** A command that has run for this long counts as an attempt at the goals, in virtual ms. Most commands finish sooner. */
const RUNNING_MS = 1500;

/**
 * Tracks the learner's progress through the current step: which blocks are visible, what's left to do, and whether they
 * can continue. It always reflects the present, even while history is displayed. Only valid while a lesson is open.
 */
export class Guide {
	/** True if the learner chose to reveal the rest of the step early. */
	isUnfolded = $state(false);

	readonly help: StepHelp;

	constructor(private readonly position: LessonPosition) {
		this.help = new StepHelp(position, () => this.situationIn(this.state));
	}

	readonly step = $derived.by(() => this.lesson.steps[this.position.step] ?? this.lesson.steps[0]!);
	readonly state = $derived.by(() => this.session.facts.presentLesson?.steps[this.position.step]);
	/** The step's saved appearance, which is shown after a reload until the replay has finished. */
	readonly preview = $derived.by(() => {
		const stored = this.session.preview?.step;
		return stored?.id === this.step.id ? stored : undefined;
	});
	/** True if all of the step's goals have been reached. */
	readonly isDone = $derived(this.state?.done ?? false);
	/** True if the lesson is finished, so that experiments no longer take anything away from this step. */
	readonly isFinished = $derived.by(() =>
		isFinished(this.lesson, this.position.step, this.session.facts.presentLesson)
	);
	/** Set if the learner had reached `all` or `some` of the step's goals when it began, or had run its `commands`. */
	readonly ahead = $derived.by(() => {
		const { wasAhead, checks = [] } = this.state ?? {};
		if (this.movedOnAt !== undefined) return undefined;
		if (!wasAhead) return this.help.hasRunAhead && !this.isDone ? 'commands' : undefined;
		return wasAhead === checks.length ? 'all' : 'some';
	});
	/** If the learner has changed to a later step and done something there, the last virtual time of this step. */
	readonly movedOnAt = $derived.by(() => endOfStep(this.present.timeline.moments, this.position.step));
	/** True if the step has goals that are tested on a copy of the cluster once its other goals are reached. */
	readonly hasTests = $derived.by(() => !this.lesson.incident && checksOf(this.step).some(({ test }) => test));
	/** True if the step has such goals, or an invariant whose site may need a request. */
	readonly mayBeTested = $derived.by(() => this.hasTests || (this.step.always?.some(({ site }) => site) ?? false));
	/** The index of the invariant that's broken, or -1. */
	readonly broken = $derived.by(() => this.help.failedInvariant ?? brokenInvariant(this.state));

	/** The virtual time at which the step was first entered. Earlier commands don't count for this step. */
	readonly since = $derived.by(() => stepEntryOf(this.present.timeline.moments, this.position.step)?.t ?? Infinity);
	readonly faults = $derived.by(() =>
		this.present.timeline.moments.filter(({ kind, t }) => kind === 'fault' && t >= this.since)
	);
	private readonly commands = $derived.by(() => this.present.cluster.commands.filter(({ at }) => at >= this.since));
	/** True once the learner has attempted the step. From then on, it's useful to explain unmet goals. */
	readonly isTried = $derived.by(() => {
		if (this.state?.tried) return true;
		const [first] = this.commands;
		return first !== undefined && this.session.playback.status.now - first.at >= RUNNING_MS;
	});
	/** The latest run of each command in the step, keyed by block index. */
	readonly runs = $derived.by(() =>
		runsOf(this.step, this.present.cluster.commands, this.since, this.session.notes.clicks)
	);
	private readonly completedActions = $derived.by(() => {
		const faults = this.faults.map(({ text }) => text);
		return completedActionsOf(this.step, this.runs, this.commands, faults, this.state);
	});

	private readonly answerDueAt = $derived.by(() => {
		const isRunning = this.commands.some(({ code }) => code === undefined);
		return this.state ? answerDueAt(this.step, this.state, this.session.notes.answers, isRunning) : 0;
	});
	/** True once the goals are reached and the results of the step's questions have been shown. */
	private readonly isSettled = $derived.by(
		() => this.isDone && (this.answerDueAt === 0 || this.session.playback.status.now >= this.answerDueAt)
	);

	/** The learner's answers. A prediction whose result is already revealed counts as answered. */
	private readonly answers = $derived.by<Readonly<Record<string, unknown>>>(() => {
		const { answers } = this.session.notes;
		const revealed = predictionsOf(this.step).filter((one) => isResultRevealed(this.session, this.step, one));
		return { ...Object.fromEntries(revealed.map((one) => [answerKey(this.step, one), true])), ...answers };
	});
	/** The step's second diagram, once it can't give a prediction away anymore. */
	readonly laterView = $derived.by(() => {
		const { step } = this;
		return predictionsOf(step).every((one) => this.answers[answerKey(step, one)] !== undefined)
			? step.viewAfter
			: undefined;
	});
	private readonly hold = $derived.by(() =>
		blockerOf(this.step, this.answers, this.isDone, (awaited) => this.hasHappened(awaited))
	);
	/** True if the rest of the step is hidden until the learner answers a prediction. */
	readonly isAsked = $derived(this.hold !== undefined && !('awaited' in this.hold));
	/** The blocks to show. */
	readonly open = $derived.by<readonly Block[]>(() => {
		const { step, preview } = this;
		if (preview) return step.blocks.filter((_, index) => preview.blocks.includes(index));
		const open = visibleBlocks(step, this.answers, this.isDone, (awaited) => this.hasHappened(awaited));
		const closing: readonly Block[] = this.isSettled ? [] : closingOf(step);
		return open.filter((block) => !closing.includes(block));
	});
	/** The indexes of the goals to show. */
	readonly goals = $derived.by(
		() =>
			this.preview?.goals.filter((index) => checksOf(this.step)[index]) ??
			visibleGoals(this.step, this.hold, this.state?.checks.map(({ passed }) => passed) ?? []).filter(
				(index) => this.position.isSimulated || !checksOf(this.step)[index]!.test
			)
	);
	/** The number of goals, including those that are still hidden because they would give a result away. */
	readonly goalCount = $derived.by(
		() => checksOf(this.step).filter(({ test }) => this.position.isSimulated || !test).length
	);
	/** The first prediction or quiz that's shown and hasn't been answered. */
	readonly question = $derived.by(() =>
		this.open.find(
			(block) => (block.type === 'quiz' || block.type === 'predict') && !(answerKey(this.step, block) in this.answers)
		)
	);
	/** The block index of the last command or fault that has run, or -1 if none has. */
	readonly lastAction = $derived(this.completedActions.at(-1) ?? -1);
	/** The next visible command or fault block after the last one that has run. */
	readonly nextAction = $derived.by(() => {
		const last = this.lastAction;
		const index = this.step.blocks.findIndex(
			(block, i) => i > last && (block.type === 'command' || block.type === 'fault') && this.open.includes(block)
		);
		return index < 0 ? undefined : { block: this.step.blocks[index]!, index };
	});

	/**
	 * Unfinished work in this step that would break later steps. Undefined while the module that computes it is loading.
	 */
	private readonly leftOver = $derived.by(() => {
		const { position } = this;
		if (!this.isDone || this.isFinished || !position.isSimulated || this.lesson.incident)
			return { undone: [], actions: [], running: undefined };
		return GUIDANCE.current?.leftOver(this.lesson, position.step, this.present);
	});
	/** The indexes of goals that were reached but no longer hold. */
	readonly undone = $derived<readonly number[]>(this.leftOver?.undone ?? []);
	/** True if a goal or an invariant has been lost since the step was done. */
	private readonly isLost = $derived(!this.isFinished && (this.undone.length > 0 || this.broken >= 0));
	/** The actions that later steps may need, and that the page offers to run. */
	readonly offered = $derived.by<readonly Action[]>(() =>
		this.hold && !('awaited' in this.hold && this.hold.awaited.type === 'branch')
			? []
			: (this.leftOver?.actions.filter((action) => GUIDANCE.current?.isOffered(this.step, action)) ?? [])
	);
	/**
	 * The step's repairs that are hidden behind an open question, although their faults have been injected. A question that
	 * only appears after a goal has none, because it's about the cluster with that fault.
	 */
	readonly repairs = $derived.by(() => {
		const faults = this.faults.map(({ text }) => text);
		const asked = this.step.blocks.indexOf(this.open.findLast(({ type }) => type === 'predict')!);
		const isIntended = this.step.gates?.some(({ from, awaited }) => from <= asked && awaited.type === 'goal');
		return (this.isAsked && !isIntended ? (GUIDANCE.current?.missingRepairs(this.step, faults) ?? []) : []).filter(
			(text) => !this.open.some((block) => block.type === 'fault' && block.text === text)
		);
	});

	readonly todo = $derived.by<Todo | undefined>(() => {
		const { hold, leftOver } = this;
		if (this.isAsked) return { kind: 'question' };
		if (!this.isDone || this.isLost) return undefined;
		if (leftOver?.running) return { kind: 'running', command: leftOver.running };
		if (hold && 'awaited' in hold && hold.awaited.type !== 'branch') return this.todoBeforeMore(hold.awaited);
		if (!this.isSettled && checksOf(this.step).length > 0) return { kind: 'result' };
		const [action] = this.offered;
		return action && { kind: 'left', action };
	});
	/** The block of the command that the learner still has to run. It gets no check mark, even if it was run earlier. */
	readonly askedFor = $derived.by(() => {
		const action = this.todo && 'action' in this.todo ? this.todo.action : undefined;
		return this.open.findLast(
			(one) =>
				action?.type === 'command' &&
				one.type === 'command' &&
				one.command.text === action.text &&
				one.command.node === action.node
		);
	});
	/** True if Next is enabled: the goals are reached or, in a step without goals, its questions are answered. */
	readonly canLeave = $derived(
		this.isDone && this.leftOver !== undefined && !this.isLost && (this.goalCount > 0 || !this.isAsked)
	);
	/** True if the goals are reached, and there's nothing left to do or see. */
	readonly isOver = $derived(this.canLeave && !this.todo && (this.isFinished || !(this.state && isDown(this.state))));
	/** True if all goals are reached but some text is still hidden. The learner can then choose to reveal it. */
	readonly canUnfold = $derived(
		this.isDone && this.hold !== undefined && 'awaited' in this.hold && this.hold.awaited.type !== 'branch'
	);

	/** The step's state at the displayed time, if that isn't the present. */
	private readonly pastState = $derived.by(() => {
		const { pastView, lessonState } = this.session.facts;
		return pastView ? lessonState?.steps[this.position.step] : undefined;
	});
	/** The one message below the goals. History has its goals' notes, but no diagnosis. */
	readonly message = $derived.by<GuideFinding | undefined>(() => {
		if (this.session.facts.isCopy) return { kind: 'test', rule: 'failedTest' };
		const { pastState } = this;
		return pastState ? firstFinding({ ...this.situationIn(pastState), broken: -1 }) : this.help.finding;
	});
	/** The goal that `message` is about. */
	readonly openGoal = $derived.by(() => this.openIn(this.pastState ?? this.state));

	/** True if `message` says why something doesn't work, which no other text should then explain. */
	readonly isDiagnosing = $derived.by(() => {
		const { message } = this;
		return (
			isObstacle(message) ||
			(message?.kind === 'note' && ['tasks', 'noImage'].includes(this.openGoal?.check.found?.kind ?? ''))
		);
	});

	private readonly waitsUntil = $derived.by(() =>
		this.isTried ? (GUIDANCE.current?.waitsUntil(this.step, this.position.step, this.present) ?? 0) : 0
	);

	/** Resets the per-step state. Call this whenever the learner enters a step. */
	enter(): void {
		const { session } = this.position;
		this.isUnfolded = this.help.hasFailedTest = false;
		this.help.failedInvariant = undefined;
		if (!session) return;
		session.notes.queued = {};
		session.playback.isStepWaiting = () => this.isWaiting;
	}

	toPreview(): StepPreview {
		const { step, open, goals, state, undone } = this;
		const reached = goals.filter((index) => state?.checks[index]?.passed && !undone.includes(index));
		return { id: step.id, blocks: open.map((block) => step.blocks.indexOf(block)), goals, reached };
	}

	private openIn(state: StepState | undefined): Situation['open'] {
		const checks = checksOf(this.step);
		const goal = this.goals.find((i) => !checks[i]!.test && (!state?.checks[i]?.passed || this.undone.includes(i)));
		const check = state?.checks[goal ?? -1];
		return check && { goal: goal!, check };
	}

	private situationIn(state: StepState | undefined): Situation {
		const { step, broken, todo, isOver } = this;
		return {
			step,
			open: this.openIn(state),
			isTried: this.isTried && !this.preview,
			broken,
			hasFailedTest: this.help.hasFailedTest,
			hintsOpened: this.session.notes.hints[step.id] ?? 0,
			todo,
			isOver
		};
	}

	/** True if the step only needs time to pass, with no action from the learner. */
	private get isWaiting(): boolean {
		if (!this.position.lesson || this.position.lesson.incident || this.isAsked) return false;
		if (this.state?.testRound !== undefined) return false;
		if (this.state && isDown(this.state) && this.state.checks.every(({ passed }) => passed)) return this.broken < 0;
		if (this.isDone) return this.todo?.kind === 'result';
		if (this.help.isInVain || this.help.isBlocked) return false;
		if (this.help.isWorthWaiting) return true;
		const { now } = this.session.playback.status;
		if (this.state?.checks.some(({ passed, waitsUntil = 0 }) => !passed && now < waitsUntil)) return true;
		return this.commands.every(({ code }) => code !== undefined) && now < this.waitsUntil;
	}

	private hasHappened(awaited: GateCondition): boolean {
		const { session, step, state } = this;
		if (awaited.type === 'branch') return hasBranched(session, this.position.step);
		const isAhead = state !== undefined && state.wasAhead === state.checks.length;
		if (this.isUnfolded || isAhead || (this.isDone && session.notes.played[step.id])) return true;
		switch (awaited.type) {
			case 'goal':
				return state?.checks[awaited.index]?.wasReached ?? state?.checks[awaited.index]?.passed ?? false;
			case 'goals':
				return this.isDone;
			case 'result':
				return state?.results?.includes(awaited.that) ?? false;
			case 'command':
				return this.completedActions.some((index) => index >= awaited.block);
			case 'prediction': {
				const question = step.blocks[awaited.block] as Prediction;
				if (this.isSettled && checksOf(step).length > 0 && !isAfterGoals(step, question)) return true;
				return verdictOf(session, step, question) !== undefined;
			}
		}
	}

	/** Returns what the learner must do to reveal the step's hidden text. */
	private todoBeforeMore(awaited: GateCondition): Todo {
		const block = awaited.type === 'result' ? this.step.blocks[awaited.block] : this.nextAction?.block;
		const running = this.commands.find(({ code }) => code === undefined);
		if (running) return { kind: 'running', command: running };
		if (block?.type === 'command') return { kind: 'run', action: { type: 'command', ...block.command } };
		if (block?.type === 'fault') return { kind: 'run', action: block };
		const isMeasuring =
			this.open.some(({ type }) => type === 'experiment') && !this.session.notes.measured[this.step.id];
		return { kind: isMeasuring ? 'experiment' : 'result' };
	}

	private get lesson(): Lesson {
		return this.position.lesson!;
	}

	private get session(): Session {
		return this.position.session!;
	}

	private get present(): ReturnType<typeof presentFacts> {
		return presentFacts(this.session);
	}
}
