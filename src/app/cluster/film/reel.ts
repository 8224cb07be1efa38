import { subjectIn } from '../../../core/view/subject.ts';
import { ClusterView } from '../../../core/view/cluster.ts';
import { frameOf } from '../../../core/view/moments/frame.ts';
import { reviveView } from '../../../core/view/revive.ts';
import type { Film, Point, Scene, Shot } from './film.ts';
import { BEFORE_ENTER_MS, typingMs } from './pace.ts';

type Picture = Pick<Scene, 'cluster' | 'now' | 'speed' | 'still'>;

/** Finds the scene at any position of a film. Positions are real ms at normal speed. */
export class Reel {
	/** The position at which each shot begins. */
	readonly starts: readonly number[];
	/** The film's length. */
	readonly ms: number;
	private cluster: ClusterView;
	/** The number of the film's events that have been applied to `cluster`. */
	private applied = 0;
	private readonly frames = new Map<number, readonly ClusterView[]>();
	private readonly stills = new Map<Shot, Picture>();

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
		const { diagram, caption, show = [], command, skipped, hold, leadLength } = shot;
		const elapsed = position - this.starts[index]!;
		const commands = command ? [...(command.earlier ?? []), command] : [];
		const enterAt = command?.isTyped ? typingMs(commands[0]!.text) : 0;
		const picture = this.pictureOf(shot, elapsed - enterAt);
		const isTyping = elapsed < enterAt;
		const typedShare = isTyping ? Math.min(1, elapsed / (enterAt - BEFORE_ENTER_MS)) : 1;
		const above = commands
			.filter(({ t = 0 }, i) => i === 0 || (!isTyping && t <= picture.now))
			.map(({ machine, text, output }) => {
				const shown = isTyping ? undefined : output.findLast(({ t }) => t <= picture.now);
				return { machine, text, lines: shown?.lines ?? [] };
			});
		const latest = above.pop();
		const { subject, title = '' } = this.film.chapters[shot.chapter] ?? {};
		const isPending = leadLength !== undefined && 'ms' in shot.picture && elapsed < enterAt + shot.picture.ms;
		return {
			...picture,
			machines: this.film.machines,
			diagram,
			show,
			caption,
			skipped,
			leadLength,
			pending: isPending ? { what: isTyping ? 'caption' : 'result', title } : undefined,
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
			return this.stills.get(shot)!;
		}
		const { from, to, ms } = picture;
		const isRunning = elapsed >= 0 && elapsed < ms;
		const speed = isRunning ? (to.t - from.t) / ms : 0;
		const at = isRunning ? { t: Math.floor(from.t + elapsed * speed), seq: to.seq } : elapsed < 0 ? from : to;
		return { cluster: this.clusterAt(at), now: at.t, speed, still: undefined };
	}

	private stillOf(story: number, index: number): Picture {
		const { moments, frames: given } = this.film.stories[story]!;
		const frames =
			given ??
			this.frames.get(story) ??
			moments.map((moment) => frameOf(reviveView(structuredClone(this.clusterAt(moment.at))), moment));
		this.frames.set(story, frames);
		return { cluster: frames[index]!, now: moments[index]!.at.t, speed: 0, still: { moments, index, frames } };
	}

	private firstView(): ClusterView {
		const { start } = this.film;
		return start ? reviveView(structuredClone(start)) : new ClusterView();
	}

	private clusterAt({ t, seq }: Point): ClusterView {
		const { events } = this.film;
		const isDue = (index: number): boolean => events[index]!.t <= t && events[index]!.seq <= seq;
		if (this.applied > 0 && !isDue(this.applied - 1)) {
			this.cluster = this.firstView();
			this.applied = 0;
		}
		while (this.applied < events.length && isDue(this.applied)) this.cluster.apply(events[this.applied++]!);
		return this.cluster;
	}
}
