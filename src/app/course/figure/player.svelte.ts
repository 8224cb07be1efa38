import type { Figure, Outcome, Setting } from '../../../core/lesson/figure/figure.ts';
import { startSetting } from '../../../core/lesson/figure/settings.ts';
import type { Language } from '../../../core/locale/languages.ts';
import { isSame, type Choices, type Result } from './choices.ts';
import { isMotionReduced } from './reduced-motion.ts';
import { LIVE } from './lazy.ts';
import type { Run } from './run.svelte.ts';

/** The state of a figure: its control settings, the current run, and the last two results. */
export class Player implements Choices {
	setting: Setting;
	presses = $state.raw<readonly string[]>([]);
	/**
	 * The playback state. `still` means that the figure hasn't played yet, and shows the final frame for its default
	 * settings. `waiting` shows the first frame, so that a class can guess.
	 */
	state = $state<'still' | 'waiting' | 'playing' | 'paused' | 'ended' | 'failed'>('still');
	/** The displayed run. It's only replaced once the next run has produced a frame. */
	run = $state.raw<Run>();
	isStarting = $state(false);
	/** The result of the last completed run. */
	result: Result | undefined;
	failure = $state('');
	/**
	 * True once the reader has used a control. Until then, the figure must not make screen reader announcements or shift
	 * the layout.
	 */
	hasInteracted = $state(false);
	isInView = $state(false);
	private earlier = $state.raw<Result>();
	private latest: Run | undefined;
	/** Resolves when the latest run produces a frame to display, fails, or is replaced. */
	private ready: Promise<void> | undefined;
	private settle = (): void => {};
	private generation = 0;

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

	/** The most recent result whose choices differ from the current choices. */
	get previous(): Result | undefined {
		return this.result && !isSame(this.result, this) ? this.result : this.earlier;
	}

	get isAtEnd(): boolean {
		return this.state === 'still' || this.state === 'ended';
	}

	choose(dial: string, position: number): void {
		if (this.setting[dial] === position) return;
		this.hasInteracted = true;
		this.setting = { ...this.setting, [dial]: position };
		if (this.state === 'waiting') this.wait();
		else this.play(isMotionReduced());
	}

	press(button: string): void {
		this.hasInteracted = true;
		if (this.state === 'still' || this.state === 'failed') this.play(isMotionReduced());
		this.presses = [...this.presses, button];
		this.latest?.playback.press(button);
		this.state = 'playing';
		this.syncPlayback();
	}

	/**
	 * Starts, pauses or resumes playback. This animates even with reduced motion, because the reader explicitly requested
	 * it.
	 */
	toggle(): void {
		this.hasInteracted = true;
		if (this.state === 'playing') this.state = 'paused';
		else if (this.state === 'paused' || this.state === 'waiting') this.state = 'playing';
		else this.play(false);
		this.syncPlayback();
	}

	/** Updates the figure's visibility. Playback pauses while the figure is off screen. */
	setInView(isInView: boolean): void {
		this.isInView = isInView;
		this.syncPlayback();
		// Preload the simulation. Errors are ignored here, because the first run will report them.
		if (isInView)
			this.load().then(
				({ warmUp }) => warmUp(this.figure),
				() => {}
			);
	}

	/** Shows the first frame until `proceed` is called, or the reader plays the figure. */
	wait(): void {
		this.presses = [];
		this.result = this.earlier = undefined;
		this.state = 'waiting';
		this.start(false);
	}

	/** Plays a waiting figure, or takes a playing one to its end. */
	proceed(): void {
		if (this.state === 'waiting' && !isMotionReduced()) return this.toggle();
		this.hasInteracted = true;
		if (!this.latest) return this.play(true);
		this.state = 'playing';
		this.latest.playback.finish();
	}

	playOnce(): void {
		if (this.state === 'still' && !isMotionReduced()) this.play(false);
	}

	/**
	 * Returns the displayed run, computing it first if only the prerendered image exists. Returns undefined if the run
	 * fails.
	 */
	async shownRun(): Promise<Run | undefined> {
		if (!this.ready) this.start(true);
		while (this.isStarting) await this.ready;
		return this.latest;
	}

	close(): void {
		this.generation++;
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
		const start = this.generation;
		this.isStarting = true;
		this.ready = new Promise((resolve) => (this.settle = resolve));
		this.load()
			.then((live) => {
				if (start !== this.generation) return;
				this.latest = new live.Run(this.figure, this.setting, isInstant, {
					begin: () => !isInstant && this.show(),
					end: (outcome) => this.end(outcome),
					fail: (message) => this.fail(message)
				});
				for (const button of this.presses) this.latest.playback.press(button);
				if (!isInstant) this.syncPlayback();
			})
			.catch((error: unknown) => start === this.generation && this.fail(String(error)));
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

	private syncPlayback(): void {
		if (this.isAtEnd) return;
		if (this.state === 'playing' && this.isInView) this.latest?.playback.resume();
		else this.latest?.playback.pause();
	}
}
