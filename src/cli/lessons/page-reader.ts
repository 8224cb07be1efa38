// Reads the message below a step's goals as the page shows it, once its trials on copies have finished.
import { offerAfter } from '../../common/step-message.ts';
import { canCompare } from '../../core/lesson/compare/can-compare.ts';
import { tryBlame, type BlameTrial, type Verdict } from '../../core/lesson/guide/blame-trial.ts';
import { doubtsAt, lookAheadKey } from '../../core/lesson/guide/doubts.ts';
import { isObstacle, type GuideFinding, type Obstacle } from '../../core/lesson/guide/finding.ts';
import { firstFinding, type Situation } from '../../core/lesson/guide/findings.ts';
import { leftOver, openCheck } from '../../core/lesson/guide/left-over.ts';
import { lookAhead } from '../../core/lesson/guide/look-ahead.ts';
import { runSolutions, type StepRun } from '../../core/lesson/guide/solution-run.ts';
import { waitsIn } from '../../core/lesson/guide/waits.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { playNow } from '../../core/lesson/run/player.ts';
import type { CheckState } from '../../core/lesson/run/runner.ts';
import { brokenInvariant, isDown, noteKey } from '../../core/lesson/run/step-state.ts';
import type { Recording } from '../../core/world/recording.ts';
import { messageText, noteText } from './message-text.ts';
import { LessonPlay } from './play.ts';
import { situationOf } from './situation.ts';

/** The longest time for which a note may ask for patience although waiting doesn't help, in virtual ms. */
const IN_VAIN_MS = 30_000;
/** How long the learner waits for something that the page can't rule out, in virtual ms. */
const PATIENCE_MS = 300_000;

const solutionRuns = new WeakMap<Lesson, StepRun[]>();

function runsOf(lesson: Lesson): StepRun[] {
	if (!solutionRuns.has(lesson)) {
		const { runner, machines } = new LessonPlay(lesson);
		solutionRuns.set(lesson, playNow(runSolutions(runner, machines)));
	}
	return solutionRuns.get(lesson)!;
}

export class PageReader<Play extends LessonPlay = LessonPlay> {
	/** How many countdowns the page has shown, and how many of them didn't come true. */
	readonly countdowns = { shown: 0, false: 0 };
	/** How long a note has asked for patience in vain during the last `read`, in virtual ms, if that was too long. */
	waitedInVain: number | undefined;
	protected hasFailedTest = false;
	/** The keys of the look-aheads that have ended. */
	private readonly inVain = new Set<string>();
	private readonly verdicts = new Map<string, Verdict>();
	/** The indexes of the steps whose hints the learner has opened. */
	private readonly hinted = new Set<number>();
	private reachedAt: number | undefined;

	constructor(public play: Play) {}

	/** Continues in another simulation. */
	use(play: Play): void {
		this.play = play;
		this.hasFailedTest = false;
		this.inVain.clear();
		this.verdicts.clear();
	}

	protected get lesson(): Lesson {
		return this.play.lesson;
	}

	protected get index(): number {
		return this.play.runner.state.current;
	}

	protected get situation(): Situation {
		const { play, hasFailedTest, reachedAt } = this;
		const where = [this.lesson, this.index, play.facts] as const;
		const isInVain = doubtsAt(...where, false) !== undefined && this.inVain.has(lookAheadKey(...where));
		const situation = situationOf(play, {
			isInVain: isInVain || hasFailedTest,
			runs: () => runsOf(this.lesson),
			verdictOf: (trial) => this.verdictOf(trial)
		});
		const broken = (hasFailedTest ? play.failure?.invariant : undefined) ?? situation.broken;
		const hintsOpened = this.hinted.has(this.index) ? Infinity : 0;
		const { isUnderWay } = waitsIn(play.world);
		return { ...situation, broken, hasFailedTest, isInVain, isUnderWay, reachedAt, hintsOpened };
	}

	finding(): GuideFinding | undefined {
		return firstFinding(this.situation);
	}

	/** Returns the finding if it's an obstacle. If the page offers a hint instead, the learner opens that first. */
	obstacle(): (GuideFinding & Obstacle) | undefined {
		const finding = this.finding();
		if (finding?.kind !== 'hint') return isObstacle(finding) ? finding : undefined;
		this.hinted.add(this.index);
		return this.obstacle();
	}

	/** Returns the whole message, in the language of `lesson`. Cards and buttons are in brackets. */
	message(lesson = this.lesson): string {
		const { step } = this.play.runner;
		const finding = this.finding();
		const hasHint = !this.hinted.has(this.index) && step.blocks.some(({ type }) => type === 'hint');
		const offer = offerAfter(finding, { canCompare: canCompare(this.lesson, step), hasHint });
		return messageText(this.play, lesson, finding, offer);
	}

	/** Returns the open goal's note, or the failed test's. */
	note(): string {
		return noteText(this.play, this.lesson) || 'nothing';
	}

	canLeave(): boolean {
		const state = this.play.runner.state.steps[this.index]!;
		const isUp = !isDown(state) && state.testRound === undefined;
		return state.done && isUp && leftOver(this.lesson, this.index, this.play.facts).undone.length === 0;
	}

	/** Waits for as long as the page says that this may help, or until it reports an obstacle. */
	wait(): void {
		const { play, lesson, index } = this;
		const { world, runner } = play;
		const state = runner.state.steps[index]!;
		let [say, since] = [noteKey(this.check), world.sim.now];
		this.waitedInVain = undefined;
		while (!isObstacle(this.finding()) && !this.canLeave() && !this.hasFailedTest) {
			if (state.testRound !== undefined) {
				this.hasFailedTest = !play.untilDone();
				continue;
			}
			if (isDown(state) && brokenInvariant(state) < 0) {
				play.until(() => false, 1000);
				continue;
			}
			if (noteKey(this.check) !== say) [say, since] = [noteKey(this.check), world.sim.now];
			const waited = world.sim.now - since;
			const toldToWait = this.check?.noteKind === 'waiting' ? waited : 0;
			const { isUnderWay } = waitsIn(world);
			const doubts = doubtsAt(lesson, index, play.facts, isUnderWay);
			const key = lookAheadKey(lesson, index, play.facts);
			if (doubts === undefined ? !isUnderWay : this.inVain.has(key)) return;
			if (doubts !== undefined && world.sim.now >= doubts) {
				if (this.lookAhead() === 0 && toldToWait > IN_VAIN_MS) this.waitedInVain = waited;
				this.inVain.add(key);
			} else if (waited > PATIENCE_MS) {
				if (toldToWait > 0) this.waitedInVain = waited;
				return;
			} else play.until(() => false, 1000);
		}
	}

	/** Waits as `wait` does, unless the learner has more to do, and returns the obstacle if there is one. */
	read(hasCards: boolean): (GuideFinding & Obstacle) | undefined {
		if (!hasCards) this.wait();
		return this.obstacle();
	}

	/** Lets time pass for as long as that helps, and returns the time of the last progress. */
	private lookAhead(): number {
		const { play } = this;
		// The page looks ahead on a copy. An idle learner sees the same future, so only a countdown needs one here.
		if (!this.check?.waitsUntil) return playNow(lookAhead(play.runner, play.machines)).helpsUntil;
		const copy = play.copy();
		const { helpsUntil, reachedAt } = playNow(lookAhead(copy.runner, copy.machines));
		this.reachedAt = reachedAt;
		const { open } = this.situation;
		const finding = this.finding();
		this.reachedAt = undefined;
		if (finding?.kind === 'countdown') {
			const { checks } = play.runner.state.steps[this.index]!;
			play.until(() => false, finding.until - play.world.sim.now);
			this.countdowns.shown++;
			if (!play.runner.state.steps[this.index]!.done && !checks[open!.goal]!.passed) this.countdowns.false++;
		}
		play.until(() => false, helpsUntil - play.world.sim.now);
		return helpsUntil;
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
}
