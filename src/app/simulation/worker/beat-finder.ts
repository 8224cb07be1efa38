import type { ClusterView, SeenEvent } from '../../../core/view/cluster.ts';
import type { Beat, Topic } from '../../../core/view/slow-motion.ts';
import { SlowMotion } from './slow-motion.ts';

/** A beat of slow motion in a trace. While it plays, the picture has the events up to `at`. */
export interface RecordedBeat {
	beat: Beat;
	at: Pick<SeenEvent, 't' | 'seq'>;
}

const TOPICS: Partial<Record<string, readonly Topic[]>> = { raft: ['election', 'change'], ingress: ['request'] };

/** Returns the topics whose slow motion a diagram can show. */
export const topicsOf = (diagram: string): readonly Topic[] => TOPICS[diagram] ?? [];

const ignore = (): void => {};

/** Finds the beats at which the live picture would hold time, for films and figures, which are simulated in advance. */
export class BeatFinder {
	readonly beats: RecordedBeat[] = [];
	/** The real ms that the beats so far would have taken. */
	private heldMs = 0;
	private lastSeq = 0;
	private readonly slowMotion = new SlowMotion({ add: ignore, print: ignore, announce: ignore }, () => this.heldMs);

	constructor(topics: readonly Topic[]) {
		this.slowMotion.topics = topics;
	}

	/** @param view the cluster after the event */
	add(event: SeenEvent, view: ClusterView): void {
		const { slowMotion } = this;
		// A trace doesn't tell the simulation's steps apart. A candidate counts its own vote in the step in which it asks.
		const isOwnVote = event.type === 'raft.votes' && event.granted + event.rejected === 1;
		const step = (): boolean => {
			if (!isOwnVote) slowMotion.add(event);
			return true;
		};
		slowMotion.step({ step }, view);
		const { beat, isKeepingBack } = slowMotion;
		if (beat) {
			this.beats.push({ beat, at: { t: event.t, seq: isKeepingBack ? this.lastSeq : event.seq } });
			this.heldMs += beat.ms;
			slowMotion.release();
		}
		this.lastSeq = event.seq;
	}
}
