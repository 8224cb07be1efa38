import type { Language } from '../../core/locale/languages.ts';
import type { ClusterView } from '../../core/view/cluster.ts';
import { currentRequest, failingSite } from '../../core/view/requests/current-request.ts';
import { explain } from './explain.ts';
import { attributed } from '../../core/view/attribution.ts';

/**
 * Describes the learner's current request or, if there's none, the failing simulated traffic. Returns '' if there's
 * neither.
 */
export function requestSentence(view: ClusterView, language: Language): string {
	const request = currentRequest(view);
	if (request) return explain(attributed(request, view.ownSince), language);
	const failure = failingSite(view)?.typicalFailure;
	return failure ? explain(failure.visit, language) : '';
}
