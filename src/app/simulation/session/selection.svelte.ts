import { isNoise } from '../../../core/sim/trace.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import type { Mention, Thing } from '../../panes/xterm/mention.ts';
import type { Facts } from './facts.svelte.ts';
import { Headline, headlineAt } from './headline.ts';
import { mentionsIn, pointedAt, seqOfThing, ThingNames, type Pointed } from './pointing.ts';
import type { SeenBy } from './seen-by.ts';
import { isUrgent } from './story-events.ts';

/** How long a temporary highlight stays in the diagram. */
const POINTED_MS = 4000;
/** How long the explanation line describes a name that is hovered in a terminal. */
const RESTS_MS = 6000;

/** Tracks the event in the explanation line, the highlights in the diagrams, and the selected viewpoint. */
export class Selection {
	/** The event that the explanation line shows unless another one is pinned. */
	latest = $state.raw<SeenEvent | undefined>();
	held = $state.raw<SeenEvent | undefined>();
	/** The selected viewpoint for the diagrams, if any. */
	seenBy = $state.raw<SeenBy | undefined>();
	/** The items that are highlighted in the diagrams, by a hint or by hovering over their name. */
	pointed = $state.raw<Pointed | undefined>();
	private headline = new Headline();
	private isLineInUse = false;
	/** True if the event is only pinned because the pointer is hovering over its item. */
	isGlance = $state(false);
	/**
	 * True while history is displayed. Not derived from `facts`, because an effect's cleanup function would see the old
	 * value there.
	 */
	private isLookingBack = false;
	private lit: Pointed | undefined;
	private pointing: ReturnType<typeof setTimeout> | undefined;
	private known: { version: number; names: ThingNames } | undefined;

	constructor(private readonly facts: Pick<Facts, 'cluster' | 'past' | 'version'>) {}

	/** Pins an event in the explanation line. Pass undefined to unpin it. */
	hold(seq: number | undefined): void {
		this.held = seq === undefined ? undefined : this.facts.past.find(seq);
		this.isGlance = false;
	}

	/** Pins an event while the pointer hovers over its item. An urgent event unpins it. */
	glance(seq: number | undefined): void {
		this.hold(seq);
		this.isGlance = seq !== undefined;
	}

	/** Shows the last event in the explanation line again. */
	followLatest(): void {
		this.isLookingBack = false;
		this.held = undefined;
		this.latest = this.headline.event;
	}

	/** Shows `event` in the explanation line while history is displayed. */
	lookBackAt(event: SeenEvent | undefined): void {
		this.isLookingBack = true;
		this.held = undefined;
		this.latest = event;
	}

	/**
	 * Freezes the explanation line while the user interacts with it, so that its links don't change under the pointer.
	 */
	useLine(isInUse: boolean): void {
		this.isLineInUse = isInUse;
		if (!isInUse && !this.isLookingBack) this.latest = this.headline.event;
	}

	/** Highlights items in the diagrams for four seconds. */
	pointFor(things: readonly Thing[]): void {
		this.pointed = pointedAt(things, this.facts.cluster);
		clearTimeout(this.pointing);
		this.pointing = setTimeout(() => (this.pointed = undefined), POINTED_MS);
	}

	/** Highlights the item whose name is hovered in a terminal. Pass undefined when the pointer leaves. */
	pointOver(thing: Thing | undefined): void {
		const { cluster } = this.facts;
		clearTimeout(this.pointing);
		this.pointed = thing && pointedAt([thing], cluster);
		this.glance(thing && seqOfThing(thing, cluster));
		// Unpin the event after a while, in case the pointer was just left there.
		if (thing) this.pointing = setTimeout(() => this.glance(undefined), RESTS_MS);
	}

	/**
	 * Highlights items while their name is hovered in the lesson. Passing undefined clears that highlight, but not one
	 * started by a click.
	 */
	light(things: readonly Thing[] | undefined): void {
		if (things) {
			clearTimeout(this.pointing);
			this.pointed = this.lit = pointedAt(things, this.facts.cluster);
		} else if (this.pointed === this.lit) this.pointed = undefined;
	}

	get names(): ThingNames {
		const { version, cluster } = this.facts;
		if (this.known?.version !== version) this.known = { version, names: new ThingNames(cluster) };
		return this.known.names;
	}

	/** Finds the names in `text` that refer to items in the diagrams. */
	mentionsIn(text: string): Mention[] {
		return mentionsIn(text, this.names);
	}

	/** Updates the explanation line for new events, which must already have been applied to `facts`. */
	take(events: readonly SeenEvent[]): void {
		for (const event of events) {
			if (isNoise(event)) continue;
			this.headline.take(event, this.facts.past);
			if (this.isGlance && isUrgent(event)) this.hold(undefined);
		}
		if (!this.isLookingBack && (!this.isLineInUse || !this.latest)) this.latest = this.headline.event;
	}

	/** Recomputes the headline after a switch to a new branch. */
	adopt(): void {
		this.headline = headlineAt(this.facts.past.events);
	}

	forget(): void {
		this.headline = new Headline();
		this.pointed = this.seenBy = undefined;
		this.followLatest();
	}
}
