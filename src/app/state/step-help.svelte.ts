import type { BlameTrial } from '../../core/lesson/guide/blame-trial.ts';
import { isObstacle, type GuideFinding, type Obstacle } from '../../core/lesson/guide/finding.ts';
import { firstFinding, type Situation } from '../../core/lesson/guide/findings.ts';
import type { StepFacts } from '../../core/lesson/guide/learner-actions.ts';
import type { Future } from '../../core/lesson/guide/look-ahead.ts';
import type { Forecast } from '../../core/lesson/guide/step-diagnosis.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { isFinished } from '../../core/lesson/run/step-state.ts';
import { OBSTACLES } from '../simulation/autoplay/lazy.ts';
import { firstCommand } from '../simulation/session/first-command.svelte.ts';
import type { Session } from '../simulation/session/session.svelte.ts';

export interface LessonPosition {
	readonly lesson: Lesson | undefined;
	readonly session: Session | undefined;
	readonly step: number;
	readonly isSimulated: boolean;
}

/** Returns the session's present state, and subscribes the caller to its changes. */
export function presentFacts({ facts }: Session): Session['facts']['present'] & Pick<StepFacts, 'lessonState'> {
	return { ...facts.present, lessonState: facts.presentLesson };
}

/** The interval at which an idle cluster is diagnosed, in virtual ms. */
const RECHECK_MS = 2000;

/** Returns true once waiting can't help anymore. A goal that the copy has reached gets a margin, because its time can be a little off. */
const isOverdue = ({ helpsUntil, reachedAt }: Future, now: number): boolean =>
	now >= helpsUntil + (reachedAt === undefined ? 0 : RECHECK_MS);

/** Tracks the current step's first finding, and asks copies of the cluster for what it depends on. */
export class StepHelp {
	/** True if the step's test has failed on the cluster as it is now. */
	hasFailedTest = $state(false);
	/** The index of the invariant whose site didn't answer in that test. */
	failedInvariant = $state<number>();

	/** @param situation returns what's known about the step without a diagnosis */
	constructor(
		private readonly position: LessonPosition,
		private readonly situation: () => Situation
	) {}

	/** Undefined until the learner has done something, and once they've finished the lesson. */
	private readonly context = $derived.by(() => {
		const { lesson, session, step } = this.position;
		if (!lesson || !session || lesson.incident || session.preview) return undefined;
		if (isFinished(lesson, step, session.facts.presentLesson)) return undefined;
		const facts = { ...presentFacts(session), events: session.facts.past.events };
		const hasActed = facts.timeline.commands + facts.timeline.faults > 0 || facts.lessonState?.steps[step]?.attempts;
		const obstacles = hasActed && !firstCommand.isAwaitedIn(session) && OBSTACLES.current;
		if (!obstacles) return undefined;
		return { session, obstacles, forecasts: obstacles.forecastsOf(session), where: [lesson, step, facts] as const };
	});
	private readonly isUnderWay = $derived.by(() => this.position.session?.playback.status.waits?.isUnderWay ?? false);
	private readonly doubtsAt = $derived.by(() =>
		this.position.isSimulated ? this.context?.obstacles.doubtsAt(...this.context.where, this.isUnderWay) : undefined
	);
	private readonly key = $derived.by(() => {
		const { context } = this;
		return this.doubtsAt === undefined ? undefined : context?.obstacles.lookAheadKey(...context.where);
	});
	private readonly isDue = $derived(this.doubtsAt !== undefined && this.now >= this.doubtsAt);
	private readonly future = $derived(this.key === undefined ? undefined : this.context?.forecasts.futureOf(this.key));
	private readonly helpsUntil = $derived(this.future?.helpsUntil);

	/** True if a look-ahead has shown that waiting brings the open goal closer. */
	readonly isWorthWaiting = $derived(Number.isFinite(this.helpsUntil) && this.now < this.helpsUntil!);
	/** True if a look-ahead has shown that waiting doesn't bring the open goal any closer. */
	readonly isInVain = $derived(!!this.future && isOverdue(this.future, this.now));
	private readonly isStuck = $derived(this.isInVain || this.hasFailedTest);
	/** Virtual time in steps of RECHECK_MS. It reruns the diagnosis, since some problems only count after a while. */
	private readonly period = $derived(Math.floor(this.now / RECHECK_MS));
	private readonly ranking = $derived.by(() => {
		const { context, isStuck, isInVain, isUnderWay, period } = this;
		const situation = this.situation();
		const wanted: { runs?: true; trial?: BlameTrial } = {};
		if (!context) return { period, wanted, finding: firstFinding({ ...situation, broken: -1 }) };
		const { obstacles, forecasts, where } = context;
		const forecast: Forecast = {
			isInVain: isStuck,
			runs() {
				if (!forecasts.runs) wanted.runs = true;
				return forecasts.runs;
			},
			verdictOf(trial) {
				if (!forecasts.verdictOf(trial)) wanted.trial ??= trial;
				return forecasts.verdictOf(trial);
			}
		};
		const diagnosis = new obstacles.StepDiagnosis(...where, this.position.isSimulated ? forecast : undefined);
		const broken = diagnosis.isCurrent ? situation.broken : -1;
		const reachedAt = this.future?.reachedAt;
		return {
			period,
			wanted,
			finding: firstFinding({ ...situation, broken, isInVain, isUnderWay, reachedAt, diagnosis })
		};
	});
	/** What matters most at present. */
	readonly finding = $derived<GuideFinding | undefined>(this.ranking.finding);
	readonly obstacle = $derived<Obstacle | undefined>(isObstacle(this.finding) ? this.finding : undefined);
	/** True if the learner has broken something that the step is about. */
	readonly isBlocked = $derived(this.obstacle?.kind === 'blocking' || this.obstacle?.kind === 'broken');

	/** True if the learner ran one of this step's commands in the step before it. */
	readonly hasRunAhead = $derived.by(
		() => this.position.isSimulated && this.context?.obstacles.firstEarlyAction(...this.context.where) !== undefined
	);

	/** Starts the forecasts that `finding` and `isInVain` are waiting for. Call this in an effect. */
	requestForecasts(): void {
		const forecasts = this.context?.forecasts;
		if (!forecasts) return;
		const { trial, runs } = this.ranking.wanted;
		if (trial) forecasts.tryBlame(trial);
		if (runs) forecasts.runSolutions();
		if (this.isDue && this.key !== undefined && !this.isBlocked) forecasts.lookAhead(this.key);
	}

	private get now(): number {
		return this.position.session?.playback.status.now ?? 0;
	}
}
