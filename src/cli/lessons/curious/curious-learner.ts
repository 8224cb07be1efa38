// The curious learner of `lesson test --curious` leaves the path in every step, and then only does what the page says.
import { pageLanguageOf } from '../../../core/locale/languages.ts';
import { observationHtml } from '../../../common/goal-note.ts';
import { tryBlame, type BlameTrial, type Verdict } from '../../../core/lesson/guide/blame-trial.ts';
import { doubtsAt, lookAheadKey } from '../../../core/lesson/guide/doubts.ts';
import { isObstacle, type GuideFinding, type Obstacle } from '../../../core/lesson/guide/finding.ts';
import { findingsIn, firstFinding, type Situation } from '../../../core/lesson/guide/findings.ts';
import { learnerActionsIn, matchesAction } from '../../../core/lesson/guide/learner-actions.ts';
import { leftOver, openCheck } from '../../../core/lesson/guide/left-over.ts';
import { lookAhead } from '../../../core/lesson/guide/look-ahead.ts';
import { activityInStep, missingActions } from '../../../core/lesson/guide/missing-actions.ts';
import { runSolutions, type StepRun } from '../../../core/lesson/guide/solution-run.ts';
import { ownStartHelps } from '../../../core/lesson/guide/step-start.ts';
import { waitsIn } from '../../../core/lesson/guide/waits.ts';
import { solutionOf, type Action, type Lesson } from '../../../core/lesson/lesson-types.ts';
import { playNow } from '../../../core/lesson/run/player.ts';
import type { CheckState } from '../../../core/lesson/run/runner.ts';
import { brokenInvariant, isDown, noteKey } from '../../../core/lesson/run/step-state.ts';
import { createRng } from '../../../core/sim/rng.ts';
import type { Recording } from '../../../core/world/recording.ts';
import { textsIn } from '../../../languages/all.ts';
import { formatProblem, htmlToText } from '../lint.ts';
import { LessonPlay } from '../play.ts';
import type { LessonReport } from '../report.ts';
import { situationOf } from '../situation.ts';
import { CURIOUS_PLAYS, detourOf, kindOfDetour, type Detour } from './detours.ts';
import { TerminalPlay } from './terminal-play.ts';

const ALL_PLAYS = Array.from({ length: CURIOUS_PLAYS }, (_, i) => i + 1);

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
	problems: string[];
}

/** The longest time for which a note may ask for patience although waiting doesn't help, in virtual ms. */
const IN_VAIN_MS = 30_000;
/** How long the learner waits for something that the page can't rule out, in virtual ms. */
const PATIENCE_MS = 300_000;
/** How often the learner goes back within one step before we assume that they're going in circles. */
const MAX_RESTORES = 4;
/** How often the learner goes through a step's solution again before they give up. */
const MAX_RETRIES = 2;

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
		problems: []
	};
	if (lesson.project || lesson.incident || lesson.isEssay) return report;
	for (const number of plays) {
		const learner = new CuriousLearner(TerminalPlay.at(lesson, 0), observer);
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
		for (const kind of learner.restores) report.obstacles[kind] = (report.obstacles[kind] ?? 0) + 1;
	}
	return report;
}

/** Runs some plays, or else one round of them, and adds their results to a lesson's report. */
export function addCurious(lesson: Lesson, report: LessonReport, plays?: readonly number[]): void {
	const { detours, obstacles, blocked, unexplained, problems } = testCurious(lesson, plays);
	report.blocked = blocked;
	report.unexplained = unexplained;
	report.detours = detours;
	report.restores = Object.values(obstacles).reduce((sum, count) => sum + count, 0);
	report.problems.push(...problems);
}

const solutionRuns = new WeakMap<Lesson, StepRun[]>();

function runsOf(lesson: Lesson): StepRun[] {
	if (!solutionRuns.has(lesson)) {
		const { runner, machines } = new LessonPlay(lesson);
		solutionRuns.set(lesson, playNow(runSolutions(runner, machines)));
	}
	return solutionRuns.get(lesson)!;
}

export class CuriousLearner {
	play!: TerminalPlay;
	/** The keys of the look-aheads that have ended without reaching the goal. */
	private readonly inVain = new Set<string>();
	private readonly verdicts = new Map<string, Verdict>();
	/** The indexes of the steps that the learner has taken back to their own start. */
	private readonly restarted = new Set<number>();
	/** The indexes of the steps whose hints the learner has opened. */
	private readonly hinted = new Set<number>();
	private hasFailedTest = false;
	/** How often the learner has gone back to before a blamed input. */
	blames = 0;
	/** Whether the page had a message when the learner first couldn't go on in their last step. */
	firstStop: 'explained' | 'unexplained' | undefined;

	/** The kind of each obstacle whose button the learner has pressed. */
	readonly restores: Obstacle['kind'][] = [];

	constructor(
		play: TerminalPlay,
		private readonly observer: Observer = {}
	) {
		this.use(play);
	}

	private get lesson(): Lesson {
		return this.play.lesson;
	}

	/** Continues in another simulation. */
	use(play: TerminalPlay): void {
		this.play = play;
		this.inVain.clear();
		this.hasFailedTest = false;
		this.verdicts.clear();
		this.observer.begin?.(play);
	}

	private get index(): number {
		return this.play.runner.state.current;
	}

	/** Takes the detour, and follows the page until the next step begins. */
	finishStep(target: number, detour: Detour): void {
		// Earlier detours can make a step fail, so only a clean start shows whether this detour is harmless.
		const isHarmless = detour.isHarmless && !this.obstacle();
		const start = this.play.world.sim.now;
		this.firstStop = undefined;
		if (!this.obstacle()) this.act(detour.actions);
		const repairs = learnerActionsIn(this.play.facts.timeline.moments, this.play.world.view.commands).filter(
			(one) => one.t >= start && detour.repair?.some((action) => matchesAction(one, action))
		);
		let cards = detour.rest;
		let undone: string | undefined;
		for (let restores = 0, retries = 0; this.index <= target;) {
			const obstacle = this.read(cards.length > 0) ?? (retries === MAX_RETRIES ? this.restartAfterTest() : undefined);
			const solution = solutionOf(this.play.runner.step);
			if (obstacle ? obstacle.kind !== 'later' : cards.length === 0 && !this.canLeave()) this.recordStop();
			if (obstacle) {
				const { kind, blame } = obstacle;
				if (blame && isHarmless && kind !== 'suspected' && blame.step === target)
					throw new Stuck(`is told to undo \`${blame.input.text}\`, although nothing is wrong.`);
				if (blame && restores === 0 && blame.input.t === repairs[0]?.t)
					throw new Stuck(`is told to undo the repair \`${blame.input.text}\`.`);
				if (undone !== undefined && kind !== 'later')
					throw new Stuck(`goes back to before \`${undone}\`, but the solution doesn't work there: ${this.note()}`);
				if (++restores > MAX_RESTORES) throw new Stuck(`keeps going back, and reads: ${this.note()}`);
				this.restore(obstacle);
				const { world, runner } = this.play;
				undone = blame?.input.text;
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
			} else throw new Stuck(`gets no further, and reads: ${this.note()}`);
		}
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
		this.hasFailedTest = false;
		this.play.type(actions);
	}

	private canLeave(): boolean {
		const state = this.play.runner.state.steps[this.index]!;
		const isUp = !isDown(state) && state.testRound === undefined;
		return state.done && isUp && leftOver(this.lesson, this.index, this.play.facts).undone.length === 0;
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

	private restore(obstacle: Obstacle): void {
		const { play, lesson, index } = this;
		const { kind, blame } = obstacle;
		this.restores.push(kind);
		if (blame) {
			// A learner who is told to check their files takes their edits back.
			this.use(blame.isInFiles ? play.undo(blame.backTo) : play.goBack(blame.backTo));
			this.blames++;
			this.play.enter(blame.step);
		} else if (ownStartHelps(obstacle, lesson, play.facts, this.restarted.has(index))) {
			this.restarted.add(index);
			this.use(play.restartStep());
		} else this.use(TerminalPlay.at(lesson, index));
	}

	private get situation(): Situation {
		const { play, hasFailedTest } = this;
		const where = [this.lesson, this.index, play.facts] as const;
		const isInVain = doubtsAt(...where, false) !== undefined && this.inVain.has(lookAheadKey(...where));
		const situation = situationOf(play, {
			isInVain: isInVain || hasFailedTest,
			runs: () => runsOf(this.lesson),
			verdictOf: (trial) => this.verdictOf(trial)
		});
		const broken = (hasFailedTest ? play.failure?.invariant : undefined) ?? situation.broken;
		return { ...situation, broken, hasFailedTest, isInVain, hintsOpened: this.hinted.has(this.index) ? Infinity : 0 };
	}

	/** Returns the message that the page shows once its copies have finished. */
	finding(): GuideFinding | undefined {
		return firstFinding(this.situation);
	}

	/** Returns that message if it offers a way back. A hint only leads to the solution, so it's opened on the way. */
	obstacle(): Obstacle | undefined {
		const finding = this.finding();
		if (finding?.kind !== 'hint') return isObstacle(finding) ? finding : undefined;
		this.hinted.add(this.index);
		return this.obstacle();
	}

	/** A failed test's button shows the test, so a learner whose test keeps failing restarts from the "Stuck?" menu. */
	private restartAfterTest(): Obstacle | undefined {
		return this.hasFailedTest ? [...findingsIn(this.situation)].find(isObstacle) : undefined;
	}

	private verdictOf(trial: BlameTrial): Verdict {
		const key = JSON.stringify(trial);
		const copyWorld = (recording: Recording): LessonPlay => new LessonPlay(this.lesson, recording);
		if (!this.verdicts.has(key)) this.verdicts.set(key, playNow(tryBlame(trial, this.play.copy(), copyWorld)));
		return this.verdicts.get(key)!;
	}

	private get check(): CheckState | undefined {
		return openCheck(this.lesson, this.index, this.play.facts);
	}

	/** Returns the note below the open goal. */
	note(): string {
		const { say = '', found } = this.check ?? {};
		const own = say || observationHtml(found, textsIn(pageLanguageOf(this.lesson.language)).observations);
		return htmlToText(this.play.failure?.say ?? own) || 'nothing';
	}

	/**
	 * Reads the goals, and waits for as long as the page says that this may help.
	 * @param hasCards true if the learner has more to do, and so doesn't wait
	 */
	read(hasCards: boolean): Obstacle | undefined {
		const { play, lesson, index } = this;
		const { world, runner } = play;
		const state = runner.state.steps[index]!;
		let [say, since] = [noteKey(this.check), world.sim.now];
		for (;;) {
			const obstacle = this.obstacle();
			if (obstacle || hasCards || this.canLeave() || this.hasFailedTest) return obstacle;
			if (state.testRound !== undefined) {
				this.hasFailedTest = !play.untilDone();
				continue;
			}
			if (isDown(state) && brokenInvariant(state) < 0) {
				play.until(() => false, 1000);
				continue;
			}
			if (noteKey(this.check) !== say) [say, since] = [noteKey(this.check), world.sim.now];
			const isAskedToWait = this.check?.noteKind === 'waiting';
			const waited = world.sim.now - since;
			const { isUnderWay } = waitsIn(world);
			const doubts = doubtsAt(lesson, index, play.facts, isUnderWay);
			const key = lookAheadKey(lesson, index, play.facts);
			if (doubts !== undefined && this.inVain.has(key)) return undefined;
			if (doubts !== undefined && world.sim.now >= doubts) {
				// The page looks ahead on a copy. An idle learner sees the same future, so no copy is needed here.
				const helpsUntil = playNow(lookAhead(runner, play.machines));
				if (helpsUntil === 0 && isAskedToWait && waited > IN_VAIN_MS) throw this.waitedInVain(waited);
				this.inVain.add(key);
			} else if (doubts === undefined && !isUnderWay && !state.checks.some(({ waitsUntil }) => waitsUntil)) {
				return undefined;
			} else if (waited > PATIENCE_MS) {
				if (isAskedToWait) throw this.waitedInVain(waited);
				return undefined;
			} else play.until(() => false, 1000);
		}
	}

	private waitedInVain(ms: number): Stuck {
		return new Stuck(`waits in vain for ${Math.round(ms / 1000)} s, and reads: ${this.note()}`);
	}
}
