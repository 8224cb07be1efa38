import type { ClusterView, SeenEvent } from '../../view/cluster.ts';
import type { Sim } from '../../sim/sim.ts';
import type { VisitorsRequest } from '../../world/outside/visitors-args.ts';
import { evaluateCheck, holds as isTrue, type CheckResult } from '../expressions/evaluate.ts';
import type { Explanation } from '../explain/explain-goal.ts';
import { snapshotAtStart } from '../expressions/earlier-steps.ts';
import { Evidence } from '../snapshot/evidence.ts';
import type { FileWatch } from '../files/file-watch.ts';
import type { LostFile, LostFiles } from '../guide/lost-files.ts';
import type { KeepTracker } from '../incident/keep-tracker.ts';
import { milestoneOf, type Milestone } from '../incident/incident.ts';
import { awaitedResultsOf, checksOf, predictionsOf, type Check, type Lesson, type Step } from '../lesson-types.ts';
import { takeSnapshot, type Snapshot } from '../snapshot/snapshot.ts';
import { GAP_MS, InvariantWatch, type InvariantState } from './invariant-watch.ts';
import { Repeats } from './repeats.ts';
import { firstOpenGoal, hasMovedOn, isDown, noteKey } from './step-state.ts';
import { TEST_MARKS } from './test-marks.ts';
import {
	hasRevealCondition,
	isRevealed,
	resolvePrediction,
	type PredictionResult
} from '../questions/prediction-result.ts';

export interface CheckState extends CheckResult {
	/** The virtual time at which the goal was reached, or undefined if it isn't reached. */
	at: number | undefined;
	/** True if `progress` has changed since the step began. The initial count isn't the learner's work. */
	hasMoved?: true;
	/** The virtual time at which the goal became false again after the step was done. `say` explains why. */
	lostAt?: number;
	/** True if a `holds` goal was reached and then lost. Text that the goal revealed stays visible. */
	wasReached?: true;
	/** True if the goal passed without its test, because real machines can't be copied for testing. */
	isUntested?: true;
}

export interface StepState {
	id: string;
	/** True if the learner has opened this step. */
	visited: boolean;
	checks: CheckState[];
	/** The result of each prediction in the step, or undefined while the outcome is unknown. */
	verdicts: (PredictionResult | undefined)[];
	/** The conditions of the step's `after` and `turn` fences that have been met. */
	results?: string[];
	/** The state of each of the step's invariants, if it has any. */
	always?: InvariantState[];
	/** True if all goals have been reached while all invariants were true. A step without goals is done once it's visited. */
	done: boolean;
	/**
	 * True once the learner has run a command or changed a file in this step. Feedback on missed goals is hidden until
	 * then.
	 */
	tried: boolean;
	/** The number of the learner's attempts in this step, as `Repeats` counts them. */
	attempts?: number;
	/** The virtual time of the step's last fault or edit. */
	editedAt?: number;
	enteredAt: number;
	/** The number of goals that were already reached when the step began, if there were any. */
	wasAhead?: number;
	/** The number of further attempts that the open goal's note has survived, or its lack of one. */
	repeats?: number;
	/** The sequence numbers of the commands that began while a note told the learner to remove something. */
	advised?: number[];
	/**
	 * Set when only tests on a copy remain. Increases whenever the learner does something that could change the tests'
	 * result.
	 */
	testRound?: number;
}

export interface LessonState {
	lesson: string;
	/** Index of the learner's current step. */
	current: number;
	steps: StepState[];
	/** The virtual time at which each incident milestone was first reached. */
	moments?: Partial<Record<Milestone, number>>;
	/** If this world is a copy for testing a step, the virtual time at which it was copied. */
	copiedAt?: number;
	/** The lesson's files that commands have removed, if there are any. */
	lostFiles?: readonly LostFile[];
}

/** Events that can change the result of a check. All others are ignored. */
const RELEVANT_EVENTS: ReadonlySet<SeenEvent['type']> = new Set([
	'store.apply',
	'raft.role',
	'raft.stop',
	'raft.peer',
	'engine.swarm',
	'machine',
	'container',
	'health',
	'volume',
	'command.end',
	'fault',
	'ingress.backends',
	'ingress.ports',
	'ingress.reply',
	'ingress.fail',
	'visitors',
	'visit',
	'net.partition',
	'net.heal',
	'net.firewall',
	'raft.members',
	'discovery.key',
	'classic.agent',
	'classic.manager',
	'classic.engine',
	'classic.schedule'
]);

/**
 * Tracks the learner's progress through a lesson, checking the current step's goals after every relevant event. Reached
 * goals stay reached, unless they have `holds`. Goals with a `test` are checked by `testStep` instead.
 */
export class LessonRunner {
	readonly state: LessonState;
	/** True if the cluster can be copied to run tests. False for real machines. */
	canBeCopied = true;
	/** Tracks the objects that an incident's fix must preserve. Only set in worlds that test the fix. */
	keepTracker: KeepTracker | undefined;
	/** Tracks the files that steps may need. Only set in simulated worlds. */
	lostFiles: LostFiles | undefined;
	/** Explains the open goal, in place of its note or beside it. Only set where somebody reads the result. */
	explain: ((goal: number) => Explanation) | undefined;
	/** Returns true if a command line can't change anything. It needs the shell's parser, so it comes with `explain`. */
	onlyLooks: ((line: string) => boolean | undefined) | undefined;
	/** Records what the learner did in each step. */
	private readonly evidence: Evidence;
	/** Only set if the lesson has invariants. */
	readonly invariants: InvariantWatch | undefined;
	private readonly initialSnapshots = new Map<number, Snapshot>();
	/**
	 * For each completed step, the indexes of the goals that were still true on completion. Only these goals can be
	 * reported as lost later.
	 */
	private readonly lasting = new Map<StepState, number[]>();
	/** Goals whose `check.pass` event was already emitted, as "step/index". */
	private readonly traced = new Set<string>();
	/** The steps whose goals have been checked. */
	private readonly checked = new Set<StepState>();
	private readonly repeats: Repeats[];
	private testRounds = 0;
	private isCheckScheduled = false;
	/** The virtual end time of each delay started by `hasWaited`. */
	private readonly deadlines: Record<string, number> = {};

	constructor(
		readonly sim: Sim,
		readonly lesson: Lesson,
		readonly view: ClusterView,
		private readonly onChange: () => void = () => {},
		/** Starts or stops simulated visitors. Does nothing by default. */
		private readonly sendVisitors: (order: VisitorsRequest) => void = () => {},
		/** Watches the files that goals read. Can be omitted if there are none. */
		files?: FileWatch
	) {
		const onEnd = (): void => void (this.state.current >= 0 && this.scheduleCheck());
		this.repeats = lesson.steps.map((step) => new Repeats(step));
		this.evidence = new Evidence(sim, view, onEnd, files, () => this.canBeCopied);
		if (lesson.steps.some(({ always }) => always)) this.invariants = new InvariantWatch(lesson, view);
		files?.watch(() => {
			if (this.state.current < 0) return;
			this.current.editedAt = sim.now;
			this.repeats[this.state.current]!.addEdit(sim.now);
			this.markTried();
			this.scheduleCheck();
		});
		this.state = {
			lesson: lesson.id,
			current: -1,
			steps: lesson.steps.map((step) => ({
				id: step.id,
				visited: false,
				checks: checksOf(step).map(() => ({ passed: false, say: '', at: undefined })),
				verdicts: predictionsOf(step).map(() => undefined),
				done: false,
				tried: false,
				enteredAt: 0
			}))
		};
		// The world subscribed `view` before this listener, so `view` is already up to date here.
		sim.trace.listen((event) => {
			if (event.type === 'command' && this.state.current >= 0 && this.openCheck?.noteKind === 'removes') {
				this.current.advised = [...(this.current.advised ?? []), event.seq];
				this.onChange();
			}
			if (this.state.current >= 0 && !this.isInHistory) this.countAttempt(event);
			if (!RELEVANT_EVENTS.has(event.type) || this.state.current < 0) return;
			if (event.type === 'fault') this.current.editedAt = sim.now;
			if (event.type === 'command.end' || event.type === 'fault') this.markTried();
			this.invariants?.notice(event, this.step);
			this.scheduleCheck();
		});
	}

	get step(): Step {
		return this.lesson.steps[this.state.current]!;
	}

	/** True while actions run automatically, either during an incident's setup or in a test on a copy of the cluster. */
	get isInHistory(): boolean {
		return this.lesson.incident ? this.state.current < 0 : this.state.copiedAt !== undefined;
	}

	/** True if completing the current step requires a test on a copy of the cluster. */
	get expectsTest(): boolean {
		if (this.state.current < 0 || this.isInHistory) return false;
		return this.needsRequest || (!this.current.done && (this.lesson.incident !== undefined || this.hasTests));
	}

	private get hasTests(): boolean {
		return checksOf(this.step).some(({ test }) => test);
	}

	private get needsRequest(): boolean {
		return this.current.always?.some(({ needsRequest }) => needsRequest) ?? false;
	}

	private get current(): StepState {
		return this.state.steps[this.state.current]!;
	}

	/** Handles a recording's `step` input, whose ID is a step, a test marker or an incident milestone. */
	follow(id: string): void {
		if (id === TEST_MARKS.passed) return this.passTests();
		if (id === TEST_MARKS.copy) {
			this.state.copiedAt ??= this.sim.now;
			return this.onChange();
		}
		const moment = milestoneOf(id);
		if (!moment || !this.lesson.incident) return this.enter(this.lesson.steps.findIndex((step) => step.id === id));
		this.state.moments = { [moment]: this.sim.now, ...this.state.moments };
		const step = this.state.steps[0]!;
		if (moment === 'fixed' && step.visited && !step.done) {
			step.checks = step.checks.map(() => ({ passed: true, say: '', at: this.sim.now }));
			step.done = true;
			for (const index of step.checks.keys()) this.sim.trace.emit({ type: 'check.pass', step: step.id, index });
		}
		this.onChange();
	}

	/** Returns snapshots of the cluster now and at the start of the current step. */
	snapshots(): { now: Snapshot; before: Snapshot } {
		return {
			now: takeSnapshot(this.view, this.evidence),
			before: this.initialSnapshots.get(this.state.current)!
		};
	}

	/** Moves to a step without changing the world. */
	enter(index: number): void {
		if (index === this.state.current || !this.lesson.steps[index]) return;
		this.state.current = index;
		const step = this.current;
		step.visited = true;
		delete step.testRound;
		step.enteredAt = this.sim.now;
		if (step.checks.length === 0) step.done = true;
		this.sim.trace.emit({ type: 'lesson.step', lesson: this.lesson.id, step: step.id, number: index + 1 });
		this.evidence.enter(index);
		if (!this.initialSnapshots.has(index)) {
			this.initialSnapshots.set(index, snapshotAtStart(this.view, this.evidence));
			for (const order of this.step.visitors ?? []) this.sendVisitors(order);
		}
		this.scheduleCheck();
	}

	/** Checks the goals of the current step now. */
	evaluate(): void {
		if (this.state.current < 0) return;
		// An incident's goals are only checked by tests. Still sample the services, to keep their minimum task count
		// (`fewest`) up to date.
		if (this.lesson.incident) {
			this.evidence.fact('services');
			return this.onChange();
		}
		this.updateLostFiles();
		this.updateInvariants();
		const step = this.current;
		const checks = checksOf(this.step);
		const predictions = predictionsOf(this.step);
		const awaited = awaitedResultsOf(this.step).filter((that) => !step.results?.includes(that));
		const isAsked = awaited.length > 0 || predictions.some((one, i) => !step.verdicts[i] && hasRevealCondition(one));
		// Stop rechecking a completed step once the learner has moved on, because later steps may undo its result.
		const isLast = this.step === this.lesson.steps.at(-1);
		const isLeft = isLast ? !checks.some(({ holds }) => holds) : hasMovedOn(this.state, this.state.current);
		if (step.done) this.awaitTests();
		if (step.done && (isLeft || checks.length === 0) && !isAsked) return this.onChange();
		const { now, before } = this.snapshots();
		checks.forEach((check, index) => {
			const state = step.checks[index]!;
			if (check.test || (state.passed && (step.done || !check.holds))) return;
			const result = evaluateCheck(check, now, before);
			const previous = step.checks[index - 1];
			if (check.follows && !previous?.passed && !previous?.wasReached) result.passed = false;
			if (state.passed && result.passed) return;
			step.checks[index] = Object.assign(result, { at: result.passed ? this.sim.now : undefined });
			if (state.passed || state.wasReached) step.checks[index].wasReached = true;
			if (state.hasMoved || (state.progress && state.progress.reached !== result.progress?.reached))
				step.checks[index].hasMoved = true;
			if (result.waitsUntil && result.waitsUntil !== state.waitsUntil)
				this.sim.after(Math.max(1, result.waitsUntil - this.sim.now), () => this.scheduleCheck());
			if (result.passed) this.tracePass(index);
		});
		if (!step.done) this.awaitTests();
		const passed = step.checks.map((check) => check.passed);
		step.done ||= passed.every(Boolean) && !this.needsRequest && !isDown(step);
		if (!this.checked.has(step) && passed.includes(true)) step.wasAhead = passed.filter(Boolean).length;
		if (step.done && !isLeft) this.updateLostGoals(now, before);
		this.checked.add(step);
		this.explainOpenGoal();
		for (const that of awaited) if (isTrue(that, now, before)) step.results = [...(step.results ?? []), that];
		predictions.forEach((one, i) => {
			if (!step.verdicts[i] && isRevealed(one, passed, now, before) && this.hasWaited(`${step.id}/${i}`, one.afterMs))
				step.verdicts[i] = resolvePrediction(one, {
					view: this.view,
					now,
					before,
					isInStep: (seq) => this.evidence.isInStep(seq)
				});
		});
		this.onChange();
	}

	/** The first open goal, whose note is the one that the learner reads. */
	private get openCheck(): CheckState | undefined {
		return this.current.checks[firstOpenGoal(this.step, this.current) ?? -1];
	}

	/** Adds the note that `explain` couldn't give at the last check, because its code was still loading. */
	explainAgain(): void {
		if (this.state.current < 0 || !this.checked.has(this.current)) return;
		this.explainOpenGoal();
		this.onChange();
	}

	private explainOpenGoal(): void {
		if (this.isInHistory) return;
		const { current, openCheck: open } = this;
		const goal = open ? current.checks.indexOf(open) : -1;
		const repeats = this.repeats[this.state.current]!;
		if (repeats.attempts > 0) current.attempts = repeats.attempts;
		if (open) Object.assign(open, this.explain?.(goal));
		const last = this.view.commands.at(-1);
		const count = repeats.record(`${goal} ${noteKey(open)}`, !!last && last.code === undefined);
		if (count > 0) current.repeats = count;
		else delete current.repeats;
	}

	private countAttempt(event: SeenEvent): void {
		const repeats = this.repeats[this.state.current]!;
		const goal = (): Check | undefined => checksOf(this.step)[firstOpenGoal(this.step, this.current) ?? -1];
		if (event.type === 'fault') repeats.addFault(event.text);
		else if (event.type === 'command.end') {
			const command = this.view.commands.findLast(({ id }) => id === event.id);
			if (command) repeats.addCommand(command, this.onlyLooks?.(command.line) === false, goal());
		} else if (event.type === 'journey' && event.count > 0 && (event.by === 'browser' || event.by === 'command')) {
			repeats.addRequest(event.by === 'browser', goal());
			if (event.by === 'command') return;
			this.current.tried = true;
			this.scheduleCheck();
		}
	}

	private updateLostFiles(): void {
		const lost = this.lostFiles?.lost;
		if (lost?.length) this.state.lostFiles = lost;
		else delete this.state.lostFiles;
	}

	/** Real machines have no invariants, because their sites and volumes can't be seen or tried. */
	private updateInvariants(): void {
		if (!this.invariants || !this.canBeCopied) return;
		const { now, before } = this.snapshots();
		const states = this.invariants.update(this.step, now, before);
		if (states.length > 0) this.current.always = states;
		for (const { downAt } of states) if (downAt !== undefined) this.hasWaited(`gap ${downAt}`, GAP_MS);
	}

	private markTried(): void {
		const step = this.current;
		step.tried = true;
		if (step.testRound !== undefined) step.testRound = ++this.testRounds;
	}

	private tracePass(index: number): void {
		const { id } = this.current;
		if (!this.traced.has(`${id}/${index}`)) this.sim.trace.emit({ type: 'check.pass', step: id, index });
		this.traced.add(`${id}/${index}`);
	}

	/** Requests a test run if only tests remain. On real machines, passes their goals untested. */
	private awaitTests(): void {
		const step = this.current;
		const open = checksOf(this.step).filter((_, index) => !step.checks[index]!.passed);
		const isDue = open.every(({ test }) => test) && !isDown(step);
		if (!isDue || (open.length === 0 && !this.needsRequest)) delete step.testRound;
		else if (this.canBeCopied) step.testRound ??= ++this.testRounds;
		else
			step.checks = step.checks.map((one) =>
				one.passed ? one : { passed: true, say: '', at: this.sim.now, isUntested: true }
			);
	}

	/**
	 * Marks the current step as done because its tests passed. The tests aren't rerun, so a saved step stays done even if
	 * the lesson has become stricter.
	 */
	private passTests(): void {
		if (this.state.current < 0 || this.lesson.incident) return;
		this.invariants?.prove(this.step);
		const step = this.current;
		// Without goals to test, the marker only stands for the requests to the invariants' sites.
		if (!this.hasTests || step.done) return this.scheduleCheck();
		step.checks = step.checks.map((one) => (one.passed ? one : { passed: true, say: '', at: this.sim.now }));
		step.done = true;
		delete step.testRound;
		for (const index of step.checks.keys()) this.tracePass(index);
		this.evaluate();
	}

	private updateLostGoals(now: Snapshot, before: Snapshot): void {
		const step = this.current;
		const results = checksOf(this.step).map((check) => (check.test ? undefined : evaluateCheck(check, now, before)));
		const lasting = this.lasting.get(step) ?? results.flatMap((result, index) => (result?.passed ? [index] : []));
		this.lasting.set(step, lasting);
		for (const index of lasting) {
			const { lostAt = this.sim.now, at, wasReached, hasMoved, progress } = step.checks[index]!;
			const { passed, waitsUntil, ...result } = results[index]!;
			if (waitsUntil) this.hasWaited(`lost until ${waitsUntil}`, Math.max(1, waitsUntil - this.sim.now));
			step.checks[index] = {
				...result,
				passed: true,
				at,
				...(wasReached && { wasReached }),
				...(hasMoved && { hasMoved }),
				...(progress && { progress }),
				...(!passed && { lostAt })
			};
		}
	}

	/**
	 * Returns true once `ms` have passed since the first call with this key. The first call also schedules a goal check
	 * for that time.
	 */
	private hasWaited(key: string, ms: number): boolean {
		if (this.deadlines[key] === undefined) {
			this.deadlines[key] = this.sim.now + ms;
			if (ms > 0) this.sim.after(ms, () => this.scheduleCheck());
		}
		return this.deadlines[key] <= this.sim.now;
	}

	/** Checks the goals once everything in this millisecond has happened. */
	private scheduleCheck(): void {
		if (this.isCheckScheduled) return;
		this.isCheckScheduled = true;
		this.sim.after(0, () => {
			this.isCheckScheduled = false;
			this.evaluate();
		});
	}
}
