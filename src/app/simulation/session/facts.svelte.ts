import type { LessonState } from '../../../core/lesson/run/runner.ts';
import { isNoise } from '../../../core/sim/trace.ts';
import { ClusterView, type SeenEvent } from '../../../core/view/cluster.ts';
import { reduceJourneys } from '../../../core/view/reducers/journeys.ts';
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

interface PresentState extends ReducedState {
	log: EventLog;
}

/**
 * Selects the events that update a reactive reader. Each level includes the ones before it.
 * - 'changes': all events except routine ones
 * - 'traffic': also finished requests, most of which are routine
 * - 'all': also the other routine events, such as Raft heartbeats
 */
export type UpdateLevel = 'changes' | 'traffic' | 'all';

type Watcher = (events: readonly SeenEvent[]) => void;

const empty = (): PresentState => ({ cluster: new ClusterView(), timeline: new Timeline(), log: new EventLog() });

/**
 * The page's model of the simulated cluster, computed entirely from trace events.
 *
 * Its getters are reactive, but the objects that they return are mutated in place. `$derived(facts.cluster)` therefore
 * only changes when the cluster is replaced. To follow its contents, read `facts.cluster` where you use it.
 */
export class Facts {
	private latest = empty();
	// Svelte can't see mutations, so `publish` assigns a shallow copy of `latest` to these fields, one per `UpdateLevel`.
	private changes = $state.raw(this.latest);
	private traffic = $state.raw(this.latest);
	private all = $state.raw(this.latest);
	/** The past state that is displayed, or undefined if the present is displayed. */
	pastView = $state.raw<PastView | undefined>();
	presentLesson = $state.raw<LessonState | undefined>();
	/**
	 * Snapshots, taken at the end of each step, of the state that can't be rebuilt from `past`. Keyed by the sequence
	 * number of the event that began the next step.
	 */
	readonly atStepEnds = new Map<number, Pick<ClusterView, 'rollouts' | 'journeys' | 'visitors'>>();
	/** See `Session.firstStep`. */
	firstStep = 0;
	private ownFrom = 0;
	/** True if a non-routine event has arrived since the last redraw. */
	private hasChanges = false;
	private hasTraffic = false;
	private readonly redraws = new RedrawThrottle(() => {
		this.publish(this.hasChanges ? 'changes' : this.hasTraffic ? 'traffic' : 'all');
		this.hasChanges = this.hasTraffic = false;
	});
	private readonly watchers = new Set<Watcher>();

	/** True if the cluster is a copy made for testing a step, rather than the learner's own. */
	get isCopy(): boolean {
		return this.presentLesson?.copiedAt !== undefined;
	}

	/** See `ClusterView.ownSince`. The displayed clusters and the log get it from here. */
	get ownSince(): number {
		return this.ownFrom;
	}

	set ownSince(t: number) {
		if (t === this.ownFrom) return;
		this.ownFrom = t;
		this.publish('changes');
	}

	/** The latest state, even while the past is displayed. It's a new object after each change. */
	get present(): ReducedState {
		return this.changes;
	}

	/** Like `present`, for readers that also need routine events. */
	presentWith(level: UpdateLevel): ReducedState {
		return this[level];
	}

	/** All events so far except routine noise, regardless of which time is displayed. */
	get past(): EventLog {
		return this.changes.log;
	}

	set past(log: EventLog) {
		this.latest.log = log;
		this.publish('changes');
	}

	/** The cluster at the displayed time. */
	get cluster(): ClusterView {
		return this.clusterWith('changes');
	}

	/** Like `cluster`, for readers that also need routine events. */
	clusterWith(level: UpdateLevel): ClusterView {
		return (this.pastView ?? this[level]).cluster;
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
				const { rollouts, journeys, visitors } = this.latest.cluster;
				this.atStepEnds.set(event.seq, structuredClone({ rollouts, journeys, visitors }));
			}
			this.latest.cluster.apply(event);
			this.hasTraffic ||= event.type === 'journey';
			if (isNoise(event)) continue;
			this.latest.timeline.apply(event);
			this.latest.log.add(event);
		}
		if (lesson) this.presentLesson = lesson;
		this.dropEarlierVisits();
		if (events.length === 0) return;
		this.hasChanges ||= !events.every(isNoise);
		this.redraws.request(this.hasChanges);
	}

	/** Shows a request as pending, until the event with its outcome takes its place. */
	addPending(request: Extract<SeenEvent, { type: 'journey' }>): void {
		const { journeys, commands } = this.latest.cluster;
		reduceJourneys(journeys, request, commands);
		this.publish('traffic');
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
		if (moment) moment.cluster.ownSince = this.ownFrom;
		this.pastView = moment;
		this.publish('changes');
	}

	/** Makes a past state the present, and discards all later events. */
	adopt({ t, seq = Infinity, view, lesson }: PastState): void {
		const log = new EventLog(this.latest.log.events.filter((event) => event.t <= t && event.seq <= seq));
		this.latest = { cluster: reviveView(view!), timeline: timelineAt(log.events, t), log };
		this.presentLesson = lesson;
		this.dropEarlierVisits();
		this.publish('changes');
	}

	reset(): void {
		this.latest = empty();
		this.atStepEnds.clear();
		this.presentLesson = undefined;
		this.lookAt(undefined);
	}

	/** Takes the visits of the steps that an embed hides out of the visitors' charts. */
	private dropEarlierVisits(): void {
		const { step, visitors } = this.latest.cluster;
		if (this.firstStep === 0 || step.number !== this.firstStep + 1) return;
		for (const site of visitors.values()) site.ticks = site.ticks.filter(({ n }) => n * site.tickMs >= step.at);
	}

	/** Reruns the components and effects that subscribed to `level` or to a more detailed `UpdateLevel`. */
	private publish(level: UpdateLevel): void {
		this.latest.cluster.ownSince = this.latest.log.ownSince = this.ownFrom;
		const copy = { ...this.latest };
		this.all = copy;
		if (level !== 'all') this.traffic = copy;
		if (level === 'changes') this.changes = copy;
	}
}
