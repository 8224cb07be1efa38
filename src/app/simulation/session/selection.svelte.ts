import { isNoise } from '../../../core/sim/trace.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import type { SelectedService } from '../../../core/view/subject.ts';
import type { Mention, ClusterObject } from '../../xterm/mention.ts';
import type { Facts } from './facts.svelte.ts';
import { Headline, headlineAt } from './headline.ts';
import { mentionsIn, highlightsFor, lastChangeSeq, NameIndex, type Highlights } from './highlights.ts';
import type { Still } from './stills.ts';
import type { Viewpoint } from './viewpoint.ts';
import { isUrgent } from './event-log.ts';

/** How long a temporary highlight stays in the diagram. */
const HIGHLIGHT_MS = 4000;
/** How long the explanation line describes a name that is hovered in a terminal. */
const HOVER_MS = 6000;
/** For this long after a fault, hovering doesn't bring up older events, because the pointer has to rest somewhere. */
const AFTER_FAULT_MS = 4000;

/** Tracks the event in the explanation line, the highlights in the diagrams, and the selected viewpoint. */
export class Selection {
	/** The event that the explanation line shows unless another one is pinned. */
	latest = $state.raw<SeenEvent | undefined>();
	pinned = $state.raw<SeenEvent | undefined>();
	/** The service that the user last selected in a diagram. */
	service = $state.raw<SelectedService | undefined>();
	/** The selected viewpoint for the diagrams, if any. */
	seenBy = $state.raw<Viewpoint | undefined>();
	/** The items that are highlighted in the diagrams, by a hint or by hovering over their name. */
	highlights = $state.raw<Highlights | undefined>();
	/** The moment that the diagrams and the explanation line show instead of the present. Set by `Stills`. */
	still = $state.raw<Still | undefined>();
	private headline = new Headline();
	/** True if the event is only pinned because the pointer is hovering over its item. */
	isHoverPin = $state(false);
	/**
	 * True while history is displayed. Not derived from `facts`, because an effect's cleanup function would see the old
	 * value there.
	 */
	private isLookingBack = false;
	private lessonHighlights: Highlights | undefined;
	private highlightTimer: ReturnType<typeof setTimeout> | undefined;
	/** The last fault, and the real time at which it was shown. */
	private lastFault = { seq: 0, at: 0 };
	private nameCache: { present: Facts['present']; names: NameIndex } | undefined;

	constructor(private readonly facts: Pick<Facts, 'cluster' | 'past' | 'present'>) {}

	/** Pins an event in the explanation line. Pass undefined to unpin it. */
	pin(seq: number | undefined): void {
		this.pinned = seq === undefined ? undefined : this.facts.past.find(seq);
		this.isHoverPin = false;
	}

	/** Makes a service the picture's subject, until the user changes another one or goes on to the next step. */
	selectService(name: string): void {
		this.service = { name, after: this.facts.past.events.at(-1)?.seq ?? 0 };
	}

	/** Pins an event while the pointer hovers over its item. An urgent event unpins it. */
	pinOnHover(seq: number | undefined): void {
		const { lastFault } = this;
		const isOldNews = seq !== undefined && seq < lastFault.seq && performance.now() - lastFault.at < AFTER_FAULT_MS;
		this.pin(isOldNews ? undefined : seq);
		this.isHoverPin = seq !== undefined && !isOldNews;
	}

	/** Shows the last event in the explanation line again. */
	followLatest(): void {
		this.isLookingBack = false;
		this.pinned = undefined;
		this.latest = this.headline.event;
	}

	/** Shows `event` in the explanation line while history is displayed. */
	lookBackAt(event: SeenEvent | undefined): void {
		this.isLookingBack = true;
		this.pinned = undefined;
		this.latest = event;
	}

	/** Highlights items in the diagrams for four seconds. */
	highlightBriefly(things: readonly ClusterObject[]): void {
		this.highlights = highlightsFor(things, this.facts.cluster);
		clearTimeout(this.highlightTimer);
		this.highlightTimer = setTimeout(() => (this.highlights = undefined), HIGHLIGHT_MS);
	}

	/** Highlights the item whose name is hovered in a terminal. Pass undefined when the pointer leaves. */
	hoverInTerminal(thing: ClusterObject | undefined): void {
		const { cluster } = this.facts;
		clearTimeout(this.highlightTimer);
		this.highlights = thing && highlightsFor([thing], cluster);
		this.pinOnHover(thing && lastChangeSeq(thing, cluster));
		// Unpin the event after a timeout, because the learner may have left the mouse on the name by accident.
		if (thing) this.highlightTimer = setTimeout(() => this.pinOnHover(undefined), HOVER_MS);
	}

	/**
	 * Highlights items while their name is hovered in the lesson. Passing undefined clears that highlight, but not one
	 * started by a click.
	 */
	hoverInLesson(things: readonly ClusterObject[] | undefined): void {
		if (things) {
			clearTimeout(this.highlightTimer);
			this.highlights = this.lessonHighlights = highlightsFor(things, this.facts.cluster);
		} else if (this.highlights === this.lessonHighlights) this.highlights = undefined;
	}

	get names(): NameIndex {
		const { present, cluster } = this.facts;
		if (this.nameCache?.present !== present) this.nameCache = { present, names: new NameIndex(cluster) };
		return this.nameCache.names;
	}

	/** Finds the names in `text` that refer to items in the diagrams. */
	mentionsIn(text: string): Mention[] {
		return mentionsIn(text, this.names);
	}

	/** Updates the explanation line for new events, which must already have been applied to `facts`. */
	apply(events: readonly SeenEvent[]): void {
		for (const event of events) {
			if (isNoise(event)) continue;
			this.headline.apply(event, this.facts.past);
			if (event.type === 'fault') this.lastFault = { seq: event.seq, at: performance.now() };
			if (this.isHoverPin && isUrgent(event)) this.pin(undefined);
		}
		if (!this.isLookingBack) this.latest = this.headline.event;
	}

	/** Recomputes the headline after a switch to a new branch. */
	adopt(): void {
		this.service = undefined;
		this.headline = headlineAt(this.facts.past.events);
	}

	reset(): void {
		this.headline = new Headline();
		this.highlights = this.seenBy = this.service = undefined;
		this.followLatest();
	}
}
