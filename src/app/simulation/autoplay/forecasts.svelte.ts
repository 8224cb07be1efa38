import type { BlameTrial, Verdict } from '../../../core/lesson/guide/blame-trial.ts';
import type { Future } from '../../../core/lesson/guide/look-ahead.ts';
import type { StepRun } from '../../../core/lesson/guide/solution-run.ts';
import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import type { Session } from '../session/session.svelte.ts';

/**
 * Asks the worker what the lesson's solutions would do, what would happen if the learner only waited, and which input
 * is to blame. Each takes another simulation, so they're requested when needed, one at a time, and cached.
 */
class Forecasts {
	private solutionRun = $state.raw<{ lesson: Lesson | undefined; steps: readonly StepRun[] }>();
	private lookAheads = $state.raw<{ initial: Session['initial']; byKey: Readonly<Record<string, Future>> }>();
	private verdicts = $state.raw<{ initial: Session['initial']; byKey: Readonly<Record<string, Verdict>> }>();
	private isBusy = $state(false);

	constructor(private readonly session: Session) {}

	/** What happens in each step of the solution, or undefined until `runSolutions` has finished. */
	get runs(): readonly StepRun[] | undefined {
		const { solutionRun } = this;
		return solutionRun?.lesson === this.session.initial?.lesson ? solutionRun?.steps : undefined;
	}

	/** Returns what happens if the learner only waits, or undefined until `lookAhead` has finished for this key. */
	futureOf(key: string): Future | undefined {
		return this.known[this.withSaves(key)];
	}

	/** Returns a trial's verdict, or undefined until `tryBlame` has finished for it. */
	verdictOf(trial: BlameTrial): Verdict | undefined {
		const { verdicts } = this;
		return verdicts?.initial === this.session.initial ? verdicts?.byKey[JSON.stringify(trial)] : undefined;
	}

	tryBlame(trial: BlameTrial): void {
		const { initial } = this.session;
		this.request<Verdict>(
			() => this.session.call('tryBlame', trial),
			(verdict = { is: 'unproven' }) => {
				const known = this.verdicts?.initial === initial ? this.verdicts?.byKey : {};
				this.verdicts = { initial, byKey: { ...known, [JSON.stringify(trial)]: verdict } };
			}
		);
	}

	runSolutions(): void {
		if (this.runs) return;
		const lesson = this.session.initial?.lesson;
		this.request(
			() => this.session.call('runSolutions'),
			(steps = []) => (this.solutionRun = { lesson, steps })
		);
	}

	lookAhead(key: string): void {
		if (this.futureOf(key)) return;
		const { initial } = this.session;
		const fullKey = this.withSaves(key);
		this.request<Future>(
			() => this.session.call('lookAhead'),
			(future = { helpsUntil: Infinity }) =>
				(this.lookAheads = { initial, byKey: { ...this.known, [fullKey]: future } })
		);
	}

	private get known(): Readonly<Record<string, Future>> {
		const { lookAheads } = this;
		return lookAheads && lookAheads.initial === this.session.initial ? lookAheads.byKey : {};
	}

	private withSaves(key: string): string {
		return `${key} ${this.session.files.saveCount}`;
	}

	/** @param save called with undefined if the worker has failed, so that the request isn't repeated forever */
	private request<Result>(call: () => Promise<Result>, save: (result: Result | undefined) => void): void {
		const { session } = this;
		const { initial } = session;
		if (this.isBusy || session.phase !== 'live' || session.stopped || session.time.isInPast) return;
		const isCurrent = (): boolean => session.initial === initial && !session.time.isChanging && !session.stopped;
		// Wait for a microtask, because an effect must not write the state that it has read.
		void Promise.resolve().then(async () => {
			if (this.isBusy) return;
			this.isBusy = true;
			try {
				const result = await call();
				if (isCurrent()) save(result);
			} catch (error) {
				if (!isCurrent()) return;
				console.error(error);
				save(undefined);
			} finally {
				this.isBusy = false;
			}
		});
	}
}

const forecasts = new WeakMap<Session, Forecasts>();

export function forecastsOf(session: Session): Forecasts {
	if (!forecasts.has(session)) forecasts.set(session, new Forecasts(session));
	return forecasts.get(session)!;
}
