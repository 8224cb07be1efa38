import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import type { Part } from './parts.ts';
import { lastClickOf, slidesOf, type Slide } from './slides.ts';

/** Stand for the first and the last slide of a part, whose lesson may not have loaded yet. */
export const FIRST = '_first';
const LAST = '_last';

interface Source {
	parts(): readonly Part[];
	/** Returns a lesson, undefined while it's loading, or null if it can't be loaded. */
	lesson(id: string): Lesson | null | undefined;
}

/** The place in the running order. It goes by IDs, so that it survives changes of the plan. */
export class Slideshow {
	/** `index` is the part's position when it was chosen, for when the plan loses the part. */
	private place = $state.raw({ part: '', index: 0, slide: '', click: 0 });
	/** True if the teacher has come to the slide by going back, by a reload or from its own click, and so doesn't ask its question anew. */
	isRevisited = false;
	private takesClick: ((by: -1 | 1) => boolean) | undefined;

	constructor(private readonly source: Source) {}

	get parts(): readonly Part[] {
		return this.source.parts();
	}

	get part(): Part {
		const { parts, place } = this;
		return parts.find(({ id }) => id === place.part) ?? parts[place.index] ?? parts.at(-1)!;
	}

	/** The part's lesson. It's undefined while loading, and null if there is none. */
	get lesson(): Lesson | null | undefined {
		const { part } = this;
		return part.kind === 'activity' && part.lesson ? this.source.lesson(part.lesson) : null;
	}

	get slides(): Slide[] {
		return slidesOf(this.part, this.lesson ?? undefined);
	}

	get slide(): Slide {
		return this.chosen ?? this.slides.find(({ kind }) => kind === 'title')!;
	}

	/** How far the slide has got (see `lastClickOf`). */
	get click(): number {
		const { chosen } = this;
		return chosen ? Math.min(this.place.click, lastClickOf(chosen)) : 0;
	}

	set click(click: number) {
		this.goTo(this.part.id, this.slide.id, click);
		this.isRevisited = true;
	}

	/** Goes to a slide, by default the part's title. */
	goTo(part: string, slide = '', click = 0): void {
		const index = Math.max(
			0,
			this.parts.findIndex(({ id }) => id === part)
		);
		this.place = { part, index, slide, click };
		this.isRevisited = false;
	}

	/** Lets a slide take clicks for itself, by returning true. Returns a function that ends this. */
	intercept(takesClick: (by: -1 | 1) => boolean): () => void {
		this.takesClick = takesClick;
		return () => {
			if (this.takesClick === takesClick) this.takesClick = undefined;
		};
	}

	/** Does what one click of the clicker does. */
	step(by: -1 | 1): void {
		if (this.lesson === undefined || this.takesClick?.(by)) return;
		// Going back in a poll returns to its first vote, instead of playing it backwards.
		const click = by < 0 && this.click > 0 && this.slide.kind === 'poll' ? 0 : this.click + by;
		if (click >= 0 && click <= lastClickOf(this.slide)) this.click = click;
		else this.turn(by);
	}

	/** Leaves the slide. Going back never reveals an answer, because the teacher may have jumped over its question. */
	turn(by: -1 | 1): void {
		const { parts, part, slides, slide } = this;
		const stops = slides.filter(({ isOnRequest, id }) => !isOnRequest || id === slide.id);
		const next = stops[stops.findIndex(({ id }) => id === slide.id) + by];
		const nextPart = parts[parts.findIndex(({ id }) => id === part.id) + by];
		if (next) this.goTo(part.id, next.id);
		else if (nextPart) this.goTo(nextPart.id, by < 0 ? LAST : FIRST);
		this.isRevisited = by < 0;
	}

	private get chosen(): Slide | undefined {
		const { part, slides, place } = this;
		if (part.id !== place.part) return undefined;
		if (place.slide === LAST) return slides.findLast(({ isOnRequest }) => !isOnRequest);
		return place.slide === FIRST ? slides[0] : slides.find(({ id }) => id === place.slide);
	}
}
