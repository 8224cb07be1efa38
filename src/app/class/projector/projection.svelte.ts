import { createContext, untrack } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';
import { inLanguage } from '../../../core/locale/languages.ts';
import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import type { ProjectorTexts } from '../../../languages/en/class/projector.ts';
import type { ReadyPlan } from '../../catalog/ready-plan.ts';
import { lessons } from '../../catalog/site-index.ts';
import { parseRoute } from '../../routing/route.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { READY_PLANS } from '../ready-plans/plans.ts';
import { convertClick, type ProjectorAddress } from './address.ts';
import { ClassFeed } from './class-feed.svelte.ts';
import { partsOf } from './parts.ts';
import { PollCases } from './poll-cases.svelte.ts';
import { slidesOf } from './slides.ts';
import { Slideshow } from './slideshow.svelte.ts';
import { PROJECTOR_TEXTS } from './texts.ts';

/** The state of the projector's window. Create it in a component. */
export class Projection {
	readonly feed = new ClassFeed();
	readonly cases = new PollCases();
	/** The fragment of the route that interrupts the plan, if any. */
	interruption = $state<string>();
	/** The ID of a ready plan that's shown instead of the class's own. */
	preview = $state<string>();
	/** The lessons by "ID/language". Null marks one that couldn't be loaded. */
	private readonly loaded = new SvelteMap<string, Lesson | null>();
	private readonly parts = $derived.by(() => {
		const titles = new Map(lessons.map(({ id, title }) => [id, inLanguage(title, this.app.settings.lessonLanguage)]));
		return partsOf(this.feed.plan, this.ready, titles, this.preview !== undefined);
	});
	readonly show = new Slideshow({
		parts: () => this.parts,
		lesson: (id) => this.loaded.get(`${id}/${this.app.settings.lessonLanguage}`)
	});

	constructor(private readonly app: AppState) {
		const { feed } = this;
		$effect(() => feed.connect());
		$effect(() => this.loadNearby());
		$effect(() => this.prepareCases());
		$effect(() => {
			if (feed.plan?.ready === this.preview) this.preview = undefined;
		});
		$effect(() => {
			const { interruption } = this;
			// A route without a cluster pauses the simulation.
			untrack(() => app.go(interruption ? parseRoute(interruption) : { page: 'class' }));
		});
	}

	get t(): ProjectorTexts {
		return PROJECTOR_TEXTS[this.app.settings.language];
	}

	get ready(): ReadyPlan | undefined {
		const wanted = this.preview ?? this.feed.plan?.ready;
		return READY_PLANS.loaded?.[this.app.settings.language].find(({ id }) => id === wanted);
	}

	/** False while the class or the lesson is loading, when the slide isn't known yet. */
	get isReady(): boolean {
		return this.feed.isReady && this.show.lesson !== undefined;
	}

	get address(): ProjectorAddress {
		const { part, slide, click } = this.show;
		return {
			plan: this.preview,
			part: part.kind === 'join' ? undefined : part.id,
			slide: slide.kind === 'title' ? undefined : slide.id,
			click: click > 0 ? String(convertClick(slide.id, click)) : undefined,
			show: this.interruption
		};
	}

	/** Goes to an address. One that names neither a plan nor a part keeps the place. */
	follow({ plan, part, slide, click = '', show }: ProjectorAddress): void {
		this.interruption = show;
		if (!plan && !part) return;
		this.preview = plan;
		this.show.goTo(part ?? '', slide, /^\d+$/.test(click) ? convertClick(slide, Number(click)) : 0);
	}

	step(by: -1 | 1): void {
		if (this.interruption) this.interruption = undefined;
		else if (this.isReady) this.show.step(by);
	}

	/** Prepares the case of the current poll, and of the next one that the clicker comes to in this part or the next. */
	private prepareCases(): void {
		const { part, slide, slides } = this.show;
		const following = this.parts[this.parts.indexOf(part) + 1];
		const lesson =
			following?.kind === 'activity' && this.loaded.get(`${following.lesson}/${this.app.settings.lessonLanguage}`);
		const later = [
			...slides.slice(slides.findIndex(({ id }) => id === slide.id) + 1),
			...(lesson ? slidesOf(following, lesson) : [])
		];
		const next = later.filter((one) => one.kind === 'poll').find(({ isOnRequest }) => !isOnRequest);
		this.cases.prepare(slide.kind === 'poll' ? slide : undefined, next);
	}

	/** Loads the lessons of the current part and its neighbours, so that the clicker doesn't have to wait. */
	private loadNearby(): void {
		const { course, settings } = this.app;
		const at = this.parts.indexOf(this.show.part);
		for (const part of this.parts.slice(Math.max(0, at - 1), at + 2)) {
			if (part.kind !== 'activity' || !part.lesson) continue;
			const key = `${part.lesson}/${settings.lessonLanguage}`;
			void course
				.loadAsWritten(part.lesson, settings.lessonLanguage)
				.catch(() => null)
				.then((lesson) => this.loaded.set(key, lesson ?? null));
		}
	}
}

export const [useProjection, provideProjection] = createContext<Projection>();
