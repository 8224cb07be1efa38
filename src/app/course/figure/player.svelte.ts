import type { Figure, Outcome, Setting } from '../../../core/lesson/figure/figure.ts';
import { startSetting } from '../../../core/lesson/figure/settings.ts';
import type { Language } from '../../../core/locale/languages.ts';
import { isSame, type Choices, type Result } from './choices.ts';
import { LIVE } from './parts.ts';
import type { Run } from './run.svelte.ts';

const isMotionReduced = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches;

/** A figure's state: how its controls are set, what's being played, and the last two results. */
export class Player implements Choices {
	setting: Setting;
	presses = $state.raw<readonly string[]>([]);
	/** `still`: it shows how the first setting ends, and hasn't been played. */
	state = $state<'still' | 'playing' | 'paused' | 'ended' | 'failed'>('still');
	/** The run in view. It stays until the next one has something to show. */
	run = $state.raw<Run>();
	isStarting = $state(false);
	/** Of the last run that got to its end. */
	result: Result | undefined;
	failure = $state('');
	/** The reader has used a control. Until then, nothing is announced, and nothing may move the page. */
	isTouched = $state(false);
	isInView = $state(false);
	private earlier = $state.raw<Result>();
	private latest: Run | undefined;
	/** Settles when the latest run has something to show, has failed, or has been replaced. */
	private begun: Promise<void> | undefined;
	private settle = (): void => {};
	private starts = 0;

	constructor(
		readonly figure: Figure,
		readonly language: Language,
		known: Outcome | undefined,
		private readonly onresult: (outcome: Outcome) => void
	) {
		const setting = startSetting(figure);
		this.setting = $state.raw(setting);
		this.result = $state.raw(known && { ...known, setting, presses: [] });
	}

	/** The latest result with other choices than the present ones. */
	get previous(): Result | undefined {
		return this.result && !isSame(this.result, this) ? this.result : this.earlier;
	}

	get isAtEnd(): boolean {
		return this.state === 'still' || this.state === 'ended';
	}

	choose(dial: string, position: number): void {
		if (this.setting[dial] === position) return;
		this.isTouched = true;
		this.setting = { ...this.setting, [dial]: position };
		this.play(isMotionReduced());
	}

	press(button: string): void {
		this.isTouched = true;
		if (this.state === 'still' || this.state === 'failed') this.play(isMotionReduced());
		this.presses = [...this.presses, button];
		this.latest?.playback.press(button);
		this.state = 'playing';
		this.pace();
	}

	/** Plays, pauses or continues. Those who ask for it get to see it, even with reduced motion. */
	toggle(): void {
		this.isTouched = true;
		if (this.state === 'playing') this.state = 'paused';
		else if (this.state === 'paused') this.state = 'playing';
		else this.play(false);
		this.pace();
	}

	/** Time only passes while the figure is in view. */
	see(isInView: boolean): void {
		this.isInView = isInView;
		this.pace();
		// If this fails, so does the first run, which says so.
		if (isInView)
			this.load().then(
				({ warmUp }) => warmUp(this.figure),
				() => {}
			);
	}

	playOnce(): void {
		if (this.state === 'still' && !isMotionReduced()) this.play(false);
	}

	/** The run behind what's in view. For a still, it's worked out now. undefined: that has failed. */
	async shownRun(): Promise<Run | undefined> {
		if (!this.begun) this.start(true);
		while (this.isStarting) await this.begun;
		return this.latest;
	}

	close(): void {
		this.starts++;
		this.latest?.playback.close();
		this.latest = undefined;
		this.isStarting = false;
		this.settle();
	}

	fail(message: string): void {
		this.close();
		this.failure = message;
		this.state = 'failed';
	}

	private play(isInstant: boolean): void {
		this.presses = [];
		this.state = 'playing';
		this.start(isInstant);
	}

	private start(isInstant: boolean): void {
		this.close();
		const start = this.starts;
		this.isStarting = true;
		this.begun = new Promise((resolve) => (this.settle = resolve));
		this.load()
			.then((live) => {
				if (start !== this.starts) return;
				this.latest = new live.Run(this.figure, this.setting, isInstant, {
					begin: () => !isInstant && this.show(),
					end: (outcome) => this.end(outcome),
					fail: (message) => this.fail(message)
				});
				for (const button of this.presses) this.latest.playback.press(button);
				if (!isInstant) this.pace();
			})
			.catch((error: unknown) => start === this.starts && this.fail(String(error)));
	}

	private async load(): ReturnType<typeof LIVE.request> {
		const live = await LIVE.request();
		await live.loadPicture(this.figure, this.language);
		return live;
	}

	private show(): void {
		this.run = this.latest;
		this.isStarting = false;
		this.settle();
	}

	private end(outcome: Outcome): void {
		this.show();
		this.earlier = this.previous;
		this.result = { ...outcome, setting: this.setting, presses: this.presses };
		if (this.state !== 'still') this.state = 'ended';
		this.onresult(outcome);
	}

	private pace(): void {
		if (this.isAtEnd) return;
		if (this.state === 'playing' && this.isInView) this.latest?.playback.resume();
		else this.latest?.playback.pause();
	}
}
