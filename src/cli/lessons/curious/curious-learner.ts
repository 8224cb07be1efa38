// The curious learner of `lesson test --curious` leaves the path in every step, and then only does what the page says.
import { REPAIR_MS } from '../../../core/lesson/guide/blame-trial.ts';
import { isObstacle, type Obstacle } from '../../../core/lesson/guide/finding.ts';
import { findingsIn } from '../../../core/lesson/guide/findings.ts';
import { learnerActionsIn, matchesAction } from '../../../core/lesson/guide/learner-actions.ts';
import { leftOver } from '../../../core/lesson/guide/left-over.ts';
import { activityInStep, missingActions } from '../../../core/lesson/guide/missing-actions.ts';
import { formatAction, solutionOf, type Action, type Lesson } from '../../../core/lesson/lesson-types.ts';
import { createRng } from '../../../core/sim/rng.ts';
import { formatProblem } from '../lint.ts';
import { PageReader } from '../page-reader.ts';
import type { LessonPlay } from '../play.ts';
import type { LessonReport } from '../report.ts';
import { CURIOUS_PLAYS, detourOf, kindOfDetour, type Detour } from './detours.ts';
import { TerminalPlay } from './terminal-play.ts';

const ALL_PLAYS = Array.from({ length: CURIOUS_PLAYS }, (_, i) => i + 1);

/** How often the page's help was put to the test, and how often it failed. */
export interface Promises {
	/** Three wrong attempts in a row. They fail if there's nothing new to read after the first. */
	attempts: [tried: number, failed: number];
	countdowns: [shown: number, failed: number];
	/** The recommended repairs, ways back and restarts that the learner has taken, and those that didn't help. */
	waysOut: [taken: number, failed: number];
}

export const noPromises = (): Promises => ({ attempts: [0, 0], countdowns: [0, 0], waysOut: [0, 0] });

export interface CuriousReport {
	/** The number of steps in which the learner left the path. */
	detours: number;
	/** How often the page offered to go back, by the kind of obstacle. */
	obstacles: Partial<Record<Obstacle['kind'], number>>;
	/** How often the page blamed an input, and how often the learner repaired their own damage. */
	blames: number;
	repairs: number;
	/** The number of steps in which the learner had done what they meant to, and couldn't go on. */
	blocked: number;
	/** Those of them in which the page gave neither a reason nor a next card. */
	unexplained: string[];
	promises: Promises;
	problems: string[];
}

/** How often the learner goes back within one step before we assume that they're going in circles. */
const MAX_RESTORES = 4;
/** How often the learner goes through a step's solution again before they give up. */
const MAX_RETRIES = 3;

interface Observer {
	/** Called with each simulation before the learner acts in it. */
	begin?(play: LessonPlay): void;
	/** Called when the page says that the current step is complete. */
	complete?(play: LessonPlay): void;
}

class Stuck extends Error {}

/**
 * Plays a guided lesson with one detour in each step. Projects and incidents aren't played, because the page gives no
 * help in them.
 * @param plays the numbers of the plays, from 1 on. Each is also the seed of its play's choices.
 */
export function testCurious(
	lesson: Lesson,
	plays: readonly number[] = ALL_PLAYS,
	observer: Observer = {}
): CuriousReport {
	const report: CuriousReport = {
		detours: 0,
		obstacles: {},
		blames: 0,
		repairs: 0,
		blocked: 0,
		unexplained: [],
		promises: noPromises(),
		problems: []
	};
	if (lesson.project || lesson.incident || lesson.isEssay) return report;
	for (const number of plays) {
		const learner = new CuriousLearner(TerminalPlay.at(lesson, 0), observer, report.promises);
		const taken: string[] = [];
		for (const [index, step] of lesson.steps.entries()) {
			const rng = createRng(`${lesson.id} ${step.id}`);
			const kind = kindOfDetour(number, rng);
			const { world, runner } = learner.play;
			const files = runner.lostFiles!.present;
			const detour = detourOf(kind, { lesson, index, view: world.view, files, rng: rng.fork(String(number)) });
			if (detour.name) report.detours++;
			if (detour.repair) report.repairs++;
			if (detour.name) taken.push(`  In \`${step.id}\`, the learner ${detour.name}.`);
			try {
				learner.finishStep(index, detour);
			} catch (error) {
				if (!(error instanceof Stuck)) throw error;
				const problem = [`in play ${number}, the curious learner ${error.message}`, ...taken.splice(0).slice(-3)];
				report.problems.push(formatProblem(lesson, step.line, problem.join('\n')));
				if (lesson.steps[index + 1]) learner.use(TerminalPlay.at(lesson, index + 1));
			}
			if (learner.firstStop) report.blocked++;
			if (learner.firstStop === 'unexplained')
				report.unexplained.push(
					formatProblem(lesson, step.line, `in play ${number}, the learner ${detour.name || 'follows the step'}.`)
				);
		}
		report.blames += learner.blames;
		report.promises.countdowns[0] += learner.countdowns.shown;
		for (const kind of learner.restores) report.obstacles[kind] = (report.obstacles[kind] ?? 0) + 1;
	}
	return report;
}

/** Runs some plays, or else one round of them, and adds their results to a lesson's report. */
export function addCurious(lesson: Lesson, report: LessonReport, plays?: readonly number[]): void {
	const { detours, obstacles, blocked, unexplained, promises, problems } = testCurious(lesson, plays);
	report.promises = promises;
	report.blocked = blocked;
	report.unexplained = unexplained;
	report.detours = detours;
	report.restores = Object.values(obstacles).reduce((sum, count) => sum + count, 0);
	report.problems.push(...problems);
}

export class CuriousLearner extends PageReader<TerminalPlay> {
	/** How often the learner has repaired a blamed input, or gone back to before it. */
	blames = 0;
	/** Whether the page had a message when the learner first couldn't go on in their last step. */
	firstStop: 'explained' | 'unexplained' | undefined;
	/** The kind of each obstacle whose card or button the learner has pressed. */
	readonly restores: Obstacle['kind'][] = [];

	constructor(
		play: TerminalPlay,
		private readonly observer: Observer = {},
		private readonly promises = noPromises()
	) {
		super(play);
		observer.begin?.(play);
	}

	override use(play: TerminalPlay): void {
		super.use(play);
		this.observer.begin?.(play);
	}

	/** Takes the detour, and follows the page until the next step begins. */
	finishStep(target: number, detour: Detour): void {
		// Earlier detours can make a step fail, so only a clean start shows whether this detour is harmless.
		const isHarmless = detour.isHarmless && !this.obstacle();
		const start = this.play.world.sim.now;
		this.firstStop = undefined;
		if (!this.obstacle()) this.act(detour.actions);
		if (detour.again) this.insist(detour.again);
		const repairs = learnerActionsIn(this.play.facts.timeline.moments, this.play.world.view.commands).filter(
			(one) => one.t >= start && detour.repair?.some((action) => matchesAction(one, action))
		);
		let cards = detour.rest;
		/** The last way out that the learner has taken in this step. */
		let wayOut: string | undefined;
		for (let restores = 0, retries = 0; this.index <= target;) {
			if (cards.length === 0) this.waitAsTold();
			const obstacle = this.obstacle() ?? (retries === MAX_RETRIES ? this.restartAfterTest() : undefined);
			const solution = solutionOf(this.play.runner.step);
			if (obstacle ? obstacle.kind !== 'later' : cards.length === 0 && !this.canLeave()) this.recordStop();
			if (obstacle) {
				const { kind, blame } = obstacle;
				if (blame && isHarmless && kind !== 'suspected' && blame.step === target)
					throw new Stuck(`is told to undo \`${blame.input.text}\`, although nothing is wrong.`);
				if (blame && restores === 0 && blame.input.t === repairs[0]?.t)
					throw new Stuck(`is told to undo the repair \`${blame.input.text}\`.`);
				if (wayOut !== undefined && kind !== 'later') throw this.giveUp(wayOut);
				if (++restores > MAX_RESTORES) throw new Stuck(`keeps going back, and reads: ${this.message()}`);
				wayOut = this.restore(obstacle);
				const { world, runner } = this.play;
				[cards, retries] = [missingActions(runner.step, activityInStep(world.view, world.sim.trace.retained)), 0];
			} else if (this.canLeave() && (cards.length === 0 || this.play.runner.state.steps[this.index]!.wasAhead)) {
				this.observer.complete?.(this.play);
				if (!this.leave(this.index === target ? detour.ahead : undefined)) return;
				[cards, retries] = [solutionOf(this.play.runner.step), 0];
			} else if (cards.length > 0) {
				this.act(cards);
				cards = [];
			} else if (retries++ < MAX_RETRIES) {
				if (isHarmless && this.failsByItself(detour))
					throw new Stuck(`doesn't reach a goal, and reads: ${this.note()}`);
				// The goals say that something is missing, so go through the step again.
				cards = solution;
			} else throw this.giveUp(wayOut);
		}
	}

	/** Makes more wrong attempts. After the third, the page must have said something that it didn't after the first. */
	private insist(attempts: readonly (readonly Action[])[]): void {
		const messages: string[] = [];
		for (const actions of [[], ...attempts]) {
			this.act(actions);
			this.waitAsTold();
			if (this.canLeave() || this.finding()?.kind === 'onPath') return;
			// A long first attempt can be several, after which the page has already added all that it has.
			if (messages.length === 0 && this.finding()?.isRepeated) return;
			messages.push(this.message());
		}
		this.promises.attempts[0]++;
		if (messages.some((text) => text !== '' && text !== messages[0])) return;
		this.promises.attempts[1]++;
		throw new Stuck(`has nothing new to read after three attempts: ${messages[0]! || 'nothing'}`);
	}

	private waitAsTold(): void {
		const before = this.countdowns.false;
		this.wait();
		if (this.waitedInVain !== undefined)
			throw new Stuck(`waits in vain for ${Math.round(this.waitedInVain / 1000)} s, and reads: ${this.note()}`);
		if (this.countdowns.false === before) return;
		this.promises.countdowns[1]++;
		throw new Stuck(`waits for a countdown that doesn't come true, and then reads: ${this.message()}`);
	}

	private giveUp(wayOut: string | undefined): Stuck {
		const reads = this.message() || 'nothing';
		if (wayOut === undefined) return new Stuck(`gets no further, and reads: ${reads}`);
		this.promises.waysOut[1]++;
		return new Stuck(`${wayOut}, but the solution doesn't work then, and reads: ${reads}`);
	}

	private recordStop(): void {
		if (this.firstStop) return;
		const kind = this.finding()?.kind;
		this.firstStop = kind === undefined || kind === 'stuck' || kind === 'inVain' ? 'unexplained' : 'explained';
	}

	/** Returns true if the detour also fails when the earlier steps were played by the book. */
	private failsByItself({ actions }: Detour): boolean {
		const clean = TerminalPlay.at(this.lesson, this.index);
		clean.type(actions);
		return !clean.untilDone();
	}

	private act(actions: readonly Action[]): void {
		if (actions.length > 0) this.hasFailedTest = false;
		this.play.type(actions);
	}

	/** Accepts the page's offer to run what's left, and clicks Next. Returns false in the last step. */
	private leave(ahead: readonly Action[] = []): boolean {
		const { lesson, play, index } = this;
		if (!lesson.steps[index + 1]) return false;
		play.type(leftOver(lesson, index, play.facts).actions);
		play.type(ahead);
		play.enter(index + 1);
		return true;
	}

	/** Presses an obstacle's card or button, and returns what that was. */
	private restore({ kind, repair, blame, restart }: Obstacle): string {
		const { play, lesson, index } = this;
		if (!repair && !blame && !restart) throw new Stuck(`is offered no way out, and reads: ${this.message()}`);
		this.restores.push(kind);
		this.promises.waysOut[0]++;
		if (blame) this.blames++;
		if (repair) {
			this.act([repair, { type: 'wait', ms: REPAIR_MS }]);
			return `runs the repair \`${formatAction(repair)}\``;
		}
		if (!blame) {
			this.use(restart === 'own' ? play.restartStep() : TerminalPlay.at(lesson, index));
			return 'restarts the step';
		}
		// A learner who is told to check their files takes their edits back.
		this.use(blame.isInFiles ? play.undo(blame.backTo) : play.goBack(blame.backTo));
		this.play.enter(blame.step);
		return `goes back to before \`${blame.input.text}\``;
	}

	/** A failed test's button shows the test, so a learner whose test keeps failing restarts from the "Stuck?" menu. */
	private restartAfterTest(): Obstacle | undefined {
		return this.hasFailedTest ? [...findingsIn(this.situation)].find(isObstacle) : undefined;
	}
}
