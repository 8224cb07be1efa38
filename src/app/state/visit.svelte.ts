import { readPlan } from '../../classroom/class-plan.ts';
import { classOf } from '../storage/progress/learner.ts';
import { storage } from '../storage/storage.ts';
import { parseRoute, type Route } from '../routing/route.ts';
import type { Course } from './course.svelte.ts';
import { learnerBeforeReload, navigationType, onAddressEntered, rememberForReload } from './visit-signs.ts';

const isClassLink = (route: Route): boolean => route.page === 'class' && readPlan(route.link ?? '') !== undefined;

export const isTeachersPage = (route: Route): boolean =>
	route.page === 'class' && !isClassLink(route) && route.link !== 'new' && route.link !== 'learners';

/**
 * Tracks whether the person at this tab has said that they're the current learner. Classes share computers, so until
 * then the page opens none of the learner's clusters, and sends nothing.
 */
export class Visit {
	/** The answer to "Are you NAME?", or undefined if this visit has none yet. */
	answer = $state<'yes' | 'no' | undefined>('yes');
	/** The lesson or sandbox that opens once the learner has answered. */
	held: Route | undefined;
	/** The step or session that a link has asked for. It opens for whoever continues instead of the current learner. */
	destination: Route | undefined;
	/** The storage key of the learner who takes over when the page reloads. */
	successor: string | undefined;
	/** True once a script has asked for the cluster. Scripts can't answer, so their routes aren't held. */
	isScripted = false;
	/** The latest route that was requested. */
	private route = $state.raw<Route>({ page: 'home' });

	constructor(private readonly course: Pick<Course, 'learner'>) {}

	/** True if the page may act for the current learner. */
	get isConfirmed(): boolean {
		const { learner } = this.course;
		return this.answer === 'yes' || !learner || (!classOf(learner) && !isClassLink(this.route));
	}

	get isAsking(): boolean {
		if (this.isConfirmed || isTeachersPage(this.route)) return false;
		return this.answer === undefined || this.route.page !== 'class';
	}

	/** Starts detecting new visits. Pages that never call this never ask. */
	watchPage(): void {
		const current = (): Route => parseRoute(location.hash);
		// A restored tab shows the previous learner's step, which isn't where the next learner wants to go.
		if (learnerBeforeReload() !== storage.learner) this.begin(navigationType() === 'navigate' ? current() : undefined);
		onAddressEntered((hash) => this.begin(parseRoute(hash)));
		addEventListener('hashchange', () => {
			if (isClassLink(current())) this.begin(current());
		});
		window.addEventListener('pageshow', ({ persisted }) => {
			if (persisted) this.begin();
		});
		addEventListener('pagehide', () =>
			rememberForReload(this.successor ?? (this.isConfirmed ? storage.learner : undefined))
		);
	}

	/** Notes a navigation, and returns true if it has to wait for the answer. */
	maybeHold(route: Route): boolean {
		this.route = route;
		const hasCluster = ['lesson', 'sandbox', 'shared'].includes(route.page);
		this.held = hasCluster && this.isAsking && !this.isScripted ? route : undefined;
		return this.held !== undefined;
	}

	confirm(): void {
		this.answer = 'yes';
		this.destination = undefined;
	}

	private begin(link?: Route): void {
		if (!this.course.learner) return;
		this.answer = undefined;
		this.isScripted = false;
		this.route = link ?? this.route;
		this.destination = this.isAsking && (link?.page === 'lesson' || link?.page === 'shared') ? link : undefined;
	}
}
