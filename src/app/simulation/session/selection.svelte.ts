import { isNoise } from '../../../core/sim/trace.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import type { Mention, Thing } from '../../panes/xterm/mention.ts';
import type { Facts } from './facts.svelte.ts';
import { Headline, headlineAt } from './headline.ts';
import { mentionsIn, pointedAt, seqOfThing, ThingNames, type Pointed } from './pointing.ts';
import type { SeenBy } from './seen-by.ts';
import { isUrgent } from './story-events.ts';

/** How long what a hint shows has its ring. */
const POINTED_MS = 4000;
/** How long the explanation line speaks of what the pointer rests on in a terminal. */
const RESTS_MS = 6000;

/** What the page draws attention to: the event in the explanation line, the marks with a ring, and whose view is shown. */
export class Selection {
	/** The event in the explanation line: the headline, unless one is held or the line is in use. */
	latest = $state.raw<SeenEvent | undefined>();
	held = $state.raw<SeenEvent | undefined>();
	/** Whose view of the cluster was chosen; undefined: nothing was. */
	seenBy = $state.raw<SeenBy | undefined>();
	/** Marks that have a ring in the diagrams: what a terminal's pointer or a hint speaks of. */
	pointed = $state.raw<Pointed | undefined>();
	private headline = new Headline();
	private isLineInUse = false;
	/** Held only because the pointer is over its mark. */
	isGlance = $state(false);
	/** For what an effect does when it ends: there, `facts.lookedAt` would be the one before. */
	private isLookingBack = false;
	private lit: Pointed | undefined;
	private pointing: ReturnType<typeof setTimeout> | undefined;
	private known: { version: number; names: ThingNames } | undefined;

	constructor(private readonly facts: Pick<Facts, 'cluster' | 'past' | 'version'>) {}

	/** Holds the explanation line at an event; undefined lets it follow what happens. */
	hold(seq: number | undefined): void {
		this.held = seq === undefined ? undefined : this.facts.past.find(seq);
		this.isGlance = false;
	}

	/** The same while the pointer rests on a mark, or until something urgent happens. */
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

	/** A moment of the past is in view, with this event. */
	lookBackAt(event: SeenEvent | undefined): void {
		this.isLookingBack = true;
		this.held = undefined;
		this.latest = event;
	}

	/** While somebody uses the explanation line, it doesn't change: they may be about to press one of its links. */
	useLine(isInUse: boolean): void {
		this.isLineInUse = isInUse;
		if (!isInUse && !this.isLookingBack) this.latest = this.headline.event;
	}

	/** Rings marks for four seconds. */
	pointFor(things: readonly Thing[]): void {
		this.pointed = pointedAt(things, this.facts.cluster);
		clearTimeout(this.pointing);
		this.pointing = setTimeout(() => (this.pointed = undefined), POINTED_MS);
	}

	/** The pointer is over a name in a terminal, or has left it. */
	pointOver(thing: Thing | undefined): void {
		const { cluster } = this.facts;
		clearTimeout(this.pointing);
		this.pointed = thing && pointedAt([thing], cluster);
		this.glance(thing && seqOfThing(thing, cluster));
		// A pointer that rests doesn't ask any more.
		if (thing) this.pointing = setTimeout(() => this.glance(undefined), RESTS_MS);
	}

	/** Rings marks while the pointer is over their name in the lesson. Those that were asked for with a click keep their time. */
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

	/** The names in a line that have a mark in some diagram. */
	mentionsIn(text: string): Mention[] {
		return mentionsIn(text, this.names);
	}

	/** @param events they're among the facts already */
	take(events: readonly SeenEvent[]): void {
		for (const event of events) {
			if (isNoise(event)) continue;
			this.headline.take(event, this.facts.past);
			if (this.isGlance && isUrgent(event)) this.hold(undefined);
		}
		if (!this.isLookingBack && (!this.isLineInUse || !this.latest)) this.latest = this.headline.event;
	}

	/** The facts are those of a new branch. */
	adopt(): void {
		this.headline = headlineAt(this.facts.past.events);
	}

	forget(): void {
		this.headline = new Headline();
		this.pointed = this.seenBy = undefined;
		this.followLatest();
	}
}
