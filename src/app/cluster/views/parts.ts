import type { Language } from '../../../core/locale/languages.ts';
import { Late } from '../../ui/loading/late.svelte.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { CLUSTER_WORDS } from '../../page/settings/texts.ts';
import { firstCommand } from './first-command.svelte.ts';

/** The diagrams, the explanation line, and the time bar: everything that explains the cluster. */
export const CLUSTER_VIEWS = new Late(async () => {
	await firstCommand.loaded;
	return import('./cluster-views.ts');
});
export type ClusterViews = NonNullable<typeof CLUSTER_VIEWS.loaded>;

/** The choice of whose view the diagrams show, once there are several managers. */
export const VIEWPOINTS = new Late(() => import('./viewpoints.ts'));

/** The views, once they've been loaded with their words. They're requested after what the first prompt and a waiting command need. */
export function viewsFor(session: Session | undefined, language: Language): ClusterViews | undefined {
	if (!session || (!CLUSTER_VIEWS.loaded && session.phase !== 'live' && !session.stopped)) return undefined;
	const stage = firstCommand.stageIn(session.facts);
	if (stage === 'loading') return undefined;
	const [views, words] = [CLUSTER_VIEWS.now, CLUSTER_WORDS[language].now];
	return stage === 'over' ? words && views : undefined;
}
