import type { Language } from '../../../core/locale/languages.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { LAZY_CLUSTER_TEXTS } from '../../settings/texts.ts';
import { firstCommand } from '../../simulation/session/first-command.svelte.ts';

/** The lazily loaded diagrams, explanation line and time bar. */
export const CLUSTER_VIEWS = new Lazy(async () => {
	await firstCommand.begun;
	return import('./cluster-views.ts');
});
export type ClusterViews = NonNullable<typeof CLUSTER_VIEWS.loaded>;

/** The lazily loaded code that limits the diagrams to one manager's view, or hides the cause of an incident. */
export const VIEWPOINTS = new Lazy(() => import('./viewpoints.ts'));

/**
 * Returns the cluster's view components, or undefined until they and their texts have loaded. Loading starts only after
 * the first prompt and any early command have their code.
 */
export function viewsFor(session: Session | undefined, language: Language): ClusterViews | undefined {
	if (!session || (!CLUSTER_VIEWS.loaded && session.phase !== 'live' && !session.stopped)) return undefined;
	const lazyTexts = LAZY_CLUSTER_TEXTS[language];
	if (firstCommand.isAwaitedIn(session)) {
		// Errors are ignored, because both are requested again after the answer.
		void firstCommand.begun!.then(() => Promise.allSettled([CLUSTER_VIEWS.request(), lazyTexts.request()]));
		return undefined;
	}
	const [views, texts] = [CLUSTER_VIEWS.current, lazyTexts.current];
	return texts && views;
}
