import { SvelteMap } from 'svelte/reactivity';
import type { Film } from '../../cluster/film/film.ts';
import { Screening } from '../../course/watch/screening.svelte.ts';
import { caseIn, hasCase } from './poll-film.ts';
import type { SlideOf } from './slides.ts';

type PollSlide = SlideOf<'poll'>;

/** How many cases are kept, for going back. Each holds its lesson's trace. */
const KEPT = 8;

const keyOf = ({ lesson, id }: PollSlide): string => `${lesson.id}/${lesson.language}/${id}`;

/** The films that answer polls. Each takes seconds to make, so they're made before their slides come up. */
export class PollCases {
	/** Null marks a case that couldn't be made. */
	private readonly films = new SvelteMap<string, Film | null>();
	private readonly making = new Set<string>();

	/** Returns a poll's case, undefined while it's still to come, or null if there is none. */
	of(poll: PollSlide): Film | null | undefined {
		return hasCase(poll) ? this.films.get(keyOf(poll)) : null;
	}

	/** Makes the case of the poll that's showing, and then that of the next one. Call it in an effect. */
	prepare(showing: PollSlide | undefined, next: PollSlide | undefined): void {
		const due = [showing, next].find((poll) => poll && this.of(poll) === undefined);
		if (due && !this.making.has(keyOf(due))) void this.make(due);
	}

	private async make(poll: PollSlide): Promise<void> {
		this.making.add(keyOf(poll));
		// Leave the caller's effect first, because it would own the screening's state, and end before it.
		await Promise.resolve();
		const at = poll.lesson.steps.indexOf(poll.step);
		const screening = new Screening(poll.lesson, { first: at, last: at }, at);
		await screening.ready;
		screening.close();
		this.making.delete(keyOf(poll));
		this.films.set(keyOf(poll), (screening.player && caseIn(screening.player.film, poll)) ?? null);
		for (const key of [...this.films.keys()].slice(0, -KEPT)) this.films.delete(key);
	}
}
