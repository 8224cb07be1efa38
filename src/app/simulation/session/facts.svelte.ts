import type { LessonState } from '../../../core/lesson/runner.ts';
import { isNoise } from '../../../core/sim/trace.ts';
import { ClusterView, type SeenEvent } from '../../../core/view/cluster.ts';
import { revived } from '../../../core/view/revive.ts';
import { Redraws } from '../../ui/dom/redraws.ts';
import type { Past } from '../worker/protocol.ts';
import { StoryEvents } from './story-events.ts';
import { Timeline, timelineAt } from './timeline.ts';

/** How a world is at some moment. Both are changed in place. */
interface Folded {
	cluster: ClusterView;
	timeline: Timeline;
}

/** A moment that the page shows instead of the present. */
export interface LookedAt extends Folded {
	/** The end of this virtual millisecond. */
	t: number;
	/** The event that the explanation line speaks of. */
	seq: number;
	lesson: LessonState | undefined;
}

type Watcher = (events: readonly SeenEvent[]) => void;

const empty = (): Folded => ({ cluster: new ClusterView(), timeline: new Timeline() });

/** What the page knows of a world. All of it is computed from the trace. */
export class Facts {
	/** Grows whenever `cluster`, `timeline` or `past` have changed, or another moment is in view; they are changed in place. */
	version = $state(0);
	/** Grows instead when nothing but heartbeats has come: only timers and messages of Raft have changed. */
	beats = $state(0);
	/** Grows with either when requests have ended. Those that succeed are mostly noise. */
	traffic = $state(0);
	/** The moment of the past that's in view; undefined: the present is. */
	lookedAt = $state.raw<LookedAt | undefined>();
	/** How everything is now, whatever is in view. */
	present = empty();
	presentLesson = $state.raw<LessonState | undefined>();
	/** Everything that has happened, also if an earlier moment is in view. */
	past = new StoryEvents();
	/** What `past` can't tell without the noise, at the end of each step. By the number of the event that began the next. */
	readonly atStepEnds = new Map<number, Pick<ClusterView, 'rollouts' | 'journeys' | 'visitors'>>();
	/** More than heartbeats has come since `version` last grew. */
	private hasNews = false;
	private hasTraffic = false;
	private readonly redraws = new Redraws(() => {
		if (this.hasNews) this.version++;
		else this.beats++;
		if (this.hasTraffic) this.traffic++;
		this.hasNews = this.hasTraffic = false;
	});
	private readonly watchers = new Set<Watcher>();

	/** This is the copy on which a step was tested, not the learner's own cluster. */
	get isCopy(): boolean {
		return this.presentLesson?.copiedAt !== undefined;
	}

	/** The cluster at the moment in view. */
	get cluster(): ClusterView {
		return (this.lookedAt ?? this.present).cluster;
	}

	get timeline(): Timeline {
		return (this.lookedAt ?? this.present).timeline;
	}

	get lessonState(): LessonState | undefined {
		return this.lookedAt ? this.lookedAt.lesson : this.presentLesson;
	}

	take(events: readonly SeenEvent[], lesson: LessonState | undefined): void {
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
		this.hasNews ||= !events.every(isNoise);
		this.redraws.request(this.hasNews);
	}

	/** Tells every batch of events, for what moves in the diagrams. @returns how to stop */
	watch(watcher: Watcher): () => void {
		this.watchers.add(watcher);
		return () => this.watchers.delete(watcher);
	}

	/** Passes a batch on to those who watch: of the present, or of the past while it's being played. */
	tell(events: readonly SeenEvent[]): void {
		for (const watcher of this.watchers) watcher(events);
	}

	/** Shows now what was to be shown a little later. */
	catchUp(): void {
		this.redraws.catchUp();
	}

	lookAt(moment: LookedAt | undefined): void {
		this.lookedAt = moment;
		this.version++;
	}

	/** Makes a moment the present: what came after it hasn't happened. */
	adopt({ t, seq = Infinity, view, lesson }: Past): void {
		this.past = new StoryEvents(this.past.events.filter((event) => event.t <= t && event.seq <= seq));
		this.present = { cluster: revived(view!), timeline: timelineAt(this.past.events, t) };
		this.presentLesson = lesson;
	}

	forget(): void {
		this.present = empty();
		this.past = new StoryEvents();
		this.atStepEnds.clear();
		this.presentLesson = undefined;
		this.lookAt(undefined);
	}
}
