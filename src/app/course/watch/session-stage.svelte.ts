import { playInRealTime } from '../../../common/real-time.ts';
import type { Action } from '../../../core/lesson/lesson-types.ts';
import { playActions } from '../../../core/lesson/run/player.ts';
import { momentsOf } from '../../cluster/explanation/moments.svelte.ts';
import type { Settings } from '../../page/settings/settings.svelte.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { CLEAR_LINE } from '../../simulation/session/terminals.svelte.ts';
import { reportActivity } from '../../ui/dom/user-activity.ts';
import { Director } from './director.svelte.ts';
import { speedAfter, TOP_SPEED } from './pace.ts';
import type { Hold, Stage, Story } from './play-cues.ts';
import { TypingMachines } from './typing-machines.ts';

/** The page around a watched cluster. `View` is what it needs to look the same when the viewer goes back. */
export interface Surroundings<View> {
	/** False if there's nowhere to show moments. */
	readonly hasDiagrams: boolean;
	view(): View;
	/** Called with `view` if the viewer has stepped back to the hold, or forward again. */
	show(hold: Hold, view: View | undefined): void;
	/** Called before each action. */
	act(action: Action, block: number): void;
	beforeFirst?(): void;
}

interface Place<View> {
	/** The virtual time. */
	t: number;
	terminal: string;
	story: string | undefined;
	view: View;
}

/** The interval at which a wait checks its speed, in real ms. */
const TICK_MS = 100;

/** Plays cues in a session's terminals, at a viewer's pace. */
export class SessionStage<View> implements Stage {
	readonly director: Director<Place<View>>;
	/** The speed to which the current wait has been raised, or undefined if time runs at the viewer's speed. */
	fastSpeed = $state<number | undefined>();
	/** True while Watch itself is sending input. */
	isSending = false;
	private readonly machines: TypingMachines;
	/** The moment and the past time that the current hold shows. */
	private shown = '';

	constructor(
		private readonly session: Session,
		private readonly settings: Pick<Settings, 'language'>,
		private readonly page: Surroundings<View>
	) {
		const { playback, terminals, facts, files } = session;
		this.director = new Director({
			place: () => ({ t: session.now, terminal: terminals.shown, story: this.story()?.key, view: page.view() }),
			show: (...shown) => this.show(...shown),
			canShow: ({ moment }, { story }) => moment === undefined || story === this.story()?.key,
			run: (isRunning) => this.run(isRunning),
			rate: () => (document.hidden || !playback.isPlaying ? 0 : playback.speed),
			isDiverted: () => this.shown !== this.whatIsShown,
			beforeFirst: () => page.beforeFirst?.()
		});
		this.machines = new TypingMachines(
			{
				cluster: facts.present.cluster,
				input: (machine, keys) => this.send(() => session.input(machine, keys)),
				fault: (text) => this.send(() => session.fault(text)),
				files: {
					read: (machine, path) => files.read(machine, path),
					write: (machine, path, text) => {
						this.isSending = true;
						return files.write(machine, path, text).finally(() => (this.isSending = false));
					}
				},
				until: (isTrue, ms) => this.until(isTrue, ms),
				isOver: () => this.director.isClosed
			},
			{
				isInstant: () => matchMedia('(prefers-reduced-motion: reduce)').matches,
				sleep: (ms) => this.sleep(ms)
			}
		);
	}

	/** True while a command has been typed in part, or is waiting for Enter. */
	get isTyping(): boolean {
		return this.machines.typingOn !== undefined;
	}

	async perform(action: Action, block: number): Promise<string> {
		const { terminals } = this.session;
		await this.sleep(0);
		if (action.type === 'command') terminals.show(action.node);
		this.page.act(action, block);
		await playInRealTime(playActions([action], this.machines), () => this.director.isClosed);
		await this.director.unlessClosed();
		return action.type === 'command' ? (terminals.lastPrinted(action.node) ?? '') : '';
	}

	/** Waits in real time at first, and then faster and faster. Everything is still simulated. */
	async until(isTrue: () => boolean, ms: number): Promise<boolean> {
		const { director, session } = this;
		if (isTrue()) return true;
		await this.toPresent();
		director.unfreeze();
		let waited = 0;
		const timer = setInterval(() => {
			if (session.playback.isRunning) waited += TICK_MS * session.playback.speed;
			this.setSpeed(director.isHurried ? TOP_SPEED : speedAfter(waited));
		}, TICK_MS);
		const isMet = await session.playback.until(isTrue, ms, () => director.isClosed);
		clearInterval(timer);
		this.setSpeed(0);
		await director.unlessClosed();
		return isMet;
	}

	hold(hold: Hold): Promise<void> {
		return this.director.stay(hold);
	}

	isUnderWay(): boolean {
		return this.session.playback.status.waits?.isUnderWay ?? false;
	}

	story(): Story | undefined {
		// Redraws are throttled, and the story only follows the cluster with a redraw.
		this.session.facts.flush();
		const moments = momentsOf(this.session);
		const { story } = moments;
		if (!story || !this.page.hasDiagrams) return undefined;
		const sentences = story.moments.map((_, index) => moments.sentence(index, this.settings.language));
		return { key: `${story.kind} ${story.moments[0]!.at.seq}`, kind: story.kind, sentences };
	}

	/** Stops playing, and leaves the cluster running at the viewer's speed, with no half-typed command. */
	close(): void {
		const { session, machines } = this;
		this.director.close();
		session.playback.tick();
		this.setSpeed(0);
		void momentsOf(session).close();
		if (machines.typingOn && !this.isLookingBack) this.send(() => session.input(machines.typingOn!, CLEAR_LINE));
		this.run(true);
	}

	private get isLookingBack(): boolean {
		return this.session.facts.pastView !== undefined || momentsOf(this.session).index !== undefined;
	}

	private get whatIsShown(): string {
		return `${momentsOf(this.session).index} ${this.session.facts.pastView?.t}`;
	}

	private async show(hold: Hold, place: Place<View> | undefined, isLatest: boolean): Promise<void> {
		const { session } = this;
		const moments = momentsOf(session);
		reportActivity();
		// Going from one moment to the next mustn't let the simulation run in between.
		if (hold.moment === undefined || session.facts.pastView) await this.toPresent();
		await this.director.unlessClosed();
		this.page.show(hold, place?.view);
		if (hold.moment !== undefined) await moments.show(hold.moment);
		else if (place && !isLatest) await session.time.seek(place.t);
		if (place) session.terminals.show(place.terminal);
		this.shown = this.whatIsShown;
		if (!this.director.isPlaying) this.run(false);
	}

	private async toPresent(): Promise<void> {
		const moments = momentsOf(this.session);
		if (moments.index !== undefined) await moments.close();
		if (this.session.facts.pastView) await this.session.time.toNow();
	}

	/** Also returns to the present, because typing in the past would start a branch. */
	private async sleep(ms: number): Promise<void> {
		await this.director.sleep(ms);
		await this.toPresent();
		await this.director.unlessClosed();
	}

	private run(isRunning: boolean): void {
		const { playback } = this.session;
		// While the past is shown, the simulation waits anyway, and Play would play history.
		if (this.isLookingBack) playback.isPlaying = isRunning;
		else if (isRunning) playback.play();
		else playback.pause();
	}

	/** Raises the simulation's speed above the viewer's, or restores the viewer's if `speed` isn't higher. */
	private setSpeed(speed: number): void {
		const own = this.session.playback.speed;
		const fast = speed > Math.max(1, own) ? speed : undefined;
		if (fast !== this.fastSpeed) void this.session.call('setSpeed', fast ?? own);
		this.fastSpeed = fast;
	}

	private send<Result>(input: () => Result): Result {
		this.isSending = true;
		try {
			return input();
		} finally {
			this.isSending = false;
		}
	}
}
