import { subjectIn } from '../../../core/view/subject.ts';
import { ClusterView } from '../../../core/view/cluster.ts';
import { frameOf } from '../../../core/view/moments/frame.ts';
import { upTo } from '../../../core/view/moments/request.ts';
import type { StillOf } from '../../../core/view/moments/story.ts';
import { travelOf } from '../../../core/view/moments/travel.ts';
import { reviveView } from '../../../core/view/revive.ts';
import type { TripBeat } from '../../../core/view/slow-motion.ts';
import type { Film, Point, Scene, Shot } from './film.ts';
import { BEFORE_ENTER_MS, typingMs } from './pace.ts';
import { runState } from './run-state.ts';

interface Picture extends Pick<Scene, 'cluster' | 'now' | 'speed' | 'still' | 'beat' | 'share'> {
	/** The virtual times up to which the terminal has its commands and their output. Neither may overtake a traveller. */
	terminal: { commands: number; output: number };
}

/** Finds the scene at any position of a film. Positions are real ms at normal speed. */
export class Reel {
	/** The position at which each shot begins. */
	readonly starts: readonly number[];
	/** The film's length. */
	readonly ms: number;
	private cluster: ClusterView;
	/** The number of the film's events that have been applied to `cluster`. */
	private applied = 0;
	/** The request that `cluster` has as pending, until the event with its outcome is applied. */
	private trip: TripBeat | undefined;
	private readonly frames = new Map<number, readonly ClusterView[]>();
	private readonly stills = new Map<Shot, StillOf<ClusterView>>();

	constructor(readonly film: Film) {
		this.cluster = this.firstView();
		let ms = 0;
		this.starts = film.shots.map((shot) => (ms += shot.ms) - shot.ms);
		this.ms = ms;
	}

	/** Returns the index of the shot that's showing. */
	shotAt(position: number): number {
		return Math.max(
			0,
			this.starts.findLastIndex((start) => start <= position)
		);
	}

	/** Returns the position at which a chapter begins, or the next one if it has no shots. */
	startOf(chapter: number): number {
		return this.starts[this.film.shots.findIndex((shot) => shot.chapter >= chapter)] ?? this.ms;
	}

	/** Returns the position at which a chapter begins, or the one before if it has no shots. */
	startOfOrBefore(chapter: number): number {
		return this.startOf(this.film.shots.findLast((shot) => shot.chapter <= chapter)?.chapter ?? 0);
	}

	/** Returns a shot's last position, at which its command and its run are over. */
	endOf(shot: number): number {
		return this.starts[shot]! + this.film.shots[shot]!.ms - 1;
	}

	sceneAt(position: number): Scene {
		const index = this.shotAt(position);
		const shot = this.film.shots[index]!;
		const { diagram, caption, show = [], command, skipped, hold, leadLength, leadDelay = 0 } = shot;
		const elapsed = position - this.starts[index]!;
		const commands = command ? [...(command.earlier ?? []), command] : [];
		const enterAt = command?.isTyped ? typingMs(commands[0]!.text) : 0;
		const { terminal, ...picture } = this.pictureOf(shot, elapsed - enterAt);
		const isTyping = elapsed < enterAt;
		const typedShare = isTyping ? Math.min(1, elapsed / (enterAt - BEFORE_ENTER_MS)) : 1;
		const above = commands
			.filter(({ t = 0 }, i) => i === 0 || (!isTyping && t <= terminal.commands))
			.map(({ machine, text, output }) => {
				const shown = isTyping ? undefined : output.findLast(({ t }) => t <= terminal.output);
				return { machine, text, lines: shown?.lines ?? [] };
			});
		const latest = above.pop();
		const { subject, title = '' } = this.film.chapters[shot.chapter] ?? {};
		const isRunning = leadLength !== undefined && 'ms' in shot.picture && elapsed < enterAt + shot.picture.ms;
		// While a result is on its way, the story's previous caption stays. Without one, the chapter's title stands in.
		const before = this.film.shots[index - 1];
		const awaitsResult = picture.share < 1 && picture.still !== undefined && travelOf(picture.still)!.isResult;
		const kept = awaitsResult && before && 'story' in before.picture ? before.caption : undefined;
		const isPending = isRunning || (awaitsResult && kept === undefined);
		const what = awaitsResult || elapsed < enterAt + leadDelay ? 'caption' : 'result';
		return {
			...picture,
			machines: this.film.machines,
			diagram,
			show,
			caption: kept ?? caption,
			skipped,
			leadLength,
			pending: isPending ? { what, title } : undefined,
			isAsked: hold !== undefined,
			subject: subject && subjectIn(picture.cluster, subject),
			command: latest && { ...latest, typed: Math.floor(latest.text.length * typedShare), above }
		};
	}

	/** @param elapsed the time since the shot's command was entered, which is negative while it's being typed */
	private pictureOf(shot: Shot, elapsed: number): Picture {
		const { picture } = shot;
		if ('story' in picture) {
			if (!this.stills.has(shot)) this.stills.set(shot, this.stillOf(picture.story, picture.moment));
			const still = this.stills.get(shot)!;
			const travel = travelOf(still);
			const share = travel ? Math.min(1, elapsed / travel.ms) : 1;
			const now = still.moments[still.index]!.at.t;
			const terminal = { commands: now, output: travel?.isResult && share < 1 ? -1 : now };
			return { cluster: still.frames[still.index]!, now, speed: 0, still, share, terminal };
		}
		const { at, next, ...state } = runState(picture, elapsed);
		const trip = next?.beat.topic === 'request' ? next.beat : undefined;
		const terminal = {
			commands: trip ? Math.min(at.t, trip.journey.t - trip.journey.ms) : at.t,
			output: next ? Math.min(at.t, next.at.t - 1) : at.t
		};
		return { ...state, cluster: this.clusterAt(at, state.beat && trip), now: at.t, still: undefined, terminal };
	}

	private stillOf(story: number, index: number): StillOf<ClusterView> {
		const { moments, frames: given } = this.film.stories[story]!;
		const frames =
			given ??
			this.frames.get(story) ??
			moments.map((moment) => frameOf(reviveView(structuredClone(this.clusterAt(moment.at))), moment));
		this.frames.set(story, frames);
		return { moments, index, frames };
	}

	private firstView(): ClusterView {
		const { start } = this.film;
		return start ? reviveView(structuredClone(start)) : new ClusterView();
	}

	/** @param trip the request that's on its way */
	private clusterAt({ t, seq }: Point, trip?: TripBeat): ClusterView {
		const { events } = this.film;
		const isDue = (index: number): boolean => events[index]!.t <= t && events[index]!.seq <= seq;
		const left = this.trip === trip ? undefined : this.trip?.journey;
		const isUnsent = left !== undefined && (left.t > t || left.seq > seq);
		if (isUnsent || (this.applied > 0 && !isDue(this.applied - 1))) {
			this.trip = undefined;
			this.cluster = this.firstView();
			this.applied = 0;
		}
		while (this.applied < events.length && isDue(this.applied)) this.cluster.apply(events[this.applied++]!);
		if (trip && trip !== this.trip) this.cluster.apply(upTo(Infinity, trip.journey));
		this.trip = trip;
		return this.cluster;
	}
}
