import type { LessonState } from '../../../core/lesson/run/runner.ts';
import { isNoise } from '../../../core/sim/trace.ts';
import { ClusterView, type SeenEvent } from '../../../core/view/cluster.ts';
import { reviveView } from '../../../core/view/revive.ts';
import { RedrawThrottle } from '../../ui/dom/redraw-throttle.ts';
import type { PastState } from '../worker/protocol.ts';
import { EventLog } from './event-log.ts';
import { Timeline, timelineAt } from './timeline.ts';

/** The state that is reduced from the trace up to some time. Both fields are mutated in place. */
interface ReducedState {
	cluster: ClusterView;
	timeline: Timeline;
}

/** A past state that the page displays instead of the present. */
export interface PastView extends ReducedState {
	/** The virtual time in ms. The state includes all events of this millisecond. */
	t: number;
	/** The sequence number of the event to show in the explanation line. */
	seq: number;
	lesson: LessonState | undefined;
}

type Watcher = (events: readonly SeenEvent[]) => void;

const empty = (): ReducedState => ({ cluster: new ClusterView(), timeline: new Timeline() });

/** The page's model of the simulated cluster, computed entirely from trace events. */
export class Facts {
	/**
	 * Incremented when `cluster`, `timeline` or `past` changes, or when another time is displayed. Svelte can't track
	 * those objects, because they're mutated in place.
	 */
	version = $state(0);
	/** Incremented instead of `version` when only routine events, such as Raft heartbeats, have arrived. */
	beats = $state(0);
	/** Incremented when simulated requests have finished. Most successful requests don't increment `version`. */
	traffic = $state(0);
	/** The past state that is displayed, or undefined if the present is displayed. */
	pastView = $state.raw<PastView | undefined>();
	/** The latest state, even while the past is displayed. */
	present = empty();
	presentLesson = $state.raw<LessonState | undefined>();
	/** All events so far except routine noise, regardless of which time is displayed. */
	past = new EventLog();
	/**
	 * Snapshots, taken at the end of each step, of the state that can't be rebuilt from `past`. Keyed by the sequence
	 * number of the event that began the next step.
	 */
	readonly atStepEnds = new Map<number, Pick<ClusterView, 'rollouts' | 'journeys' | 'visitors'>>();
	/** True if a non-routine event has arrived since `version` was last incremented. */
	private hasChanges = false;
	private hasTraffic = false;
	private readonly redraws = new RedrawThrottle(() => {
		if (this.hasChanges) this.version++;
		else this.beats++;
		if (this.hasTraffic) this.traffic++;
		this.hasChanges = this.hasTraffic = false;
	});
	private readonly watchers = new Set<Watcher>();

	/** True if the cluster is a copy made for testing a step, rather than the learner's own. */
	get isCopy(): boolean {
		return this.presentLesson?.copiedAt !== undefined;
	}

	/** The cluster at the displayed time. */
	get cluster(): ClusterView {
		return (this.pastView ?? this.present).cluster;
	}

	get timeline(): Timeline {
		return (this.pastView ?? this.present).timeline;
	}

	get lessonState(): LessonState | undefined {
		return this.pastView ? this.pastView.lesson : this.presentLesson;
	}

	apply(events: readonly SeenEvent[], lesson: LessonState | undefined): void {
		for (const event of events) {
			if (event.type === 'lesson.step') {
				const { rollouts, journeys, visitors } = this.present.cluster;
				this.atStepEnds.set(event.seq, structuredClone({ rollouts, journeys, visitors }));
			}
			this.present.cluster.apply(event);
			this.hasTraffic ||= event.type === 'journey';
			if (isNoise(event)) continue;
			this.present.timeline.apply(event);
			this.past.add(event);
		}
		if (lesson) this.presentLesson = lesson;
		if (events.length === 0) return;
		this.hasChanges ||= !events.every(isNoise);
		this.redraws.request(this.hasChanges);
	}

	/**
	 * Subscribes to every batch of events, for diagram animations.
	 * @returns a function that unsubscribes
	 */
	watch(watcher: Watcher): () => void {
		this.watchers.add(watcher);
		return () => this.watchers.delete(watcher);
	}

	/** Sends a batch of live or replayed events to the subscribers. */
	emit(events: readonly SeenEvent[]): void {
		for (const watcher of this.watchers) watcher(events);
	}

	/** Runs any throttled redraw immediately. */
	flush(): void {
		this.redraws.flush();
	}

	lookAt(moment: PastView | undefined): void {
		this.pastView = moment;
		this.version++;
	}

	/** Makes a past state the present, and discards all later events. */
	adopt({ t, seq = Infinity, view, lesson }: PastState): void {
		this.past = new EventLog(this.past.events.filter((event) => event.t <= t && event.seq <= seq));
		this.present = { cluster: reviveView(view!), timeline: timelineAt(this.past.events, t) };
		this.presentLesson = lesson;
	}

	reset(): void {
		this.present = empty();
		this.past = new EventLog();
		this.atStepEnds.clear();
		this.presentLesson = undefined;
		this.lookAt(undefined);
	}
}
