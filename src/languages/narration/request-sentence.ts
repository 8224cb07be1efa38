import type { Language } from '../../core/locale/languages.ts';
import type { ClusterView } from '../../core/view/cluster.ts';
import { currentRequest, failingSite } from '../../core/view/current-request.ts';
import { explain } from './explain.ts';

/** The sentence about the current request, or else about the visitors who are failing; '' if there's neither. */
export function requestSentence(view: ClusterView, language: Language): string {
	const request = currentRequest(view);
	if (request) return explain(request, language);
	const failure = failingSite(view)?.typicalFailure;
	return failure ? explain(failure.visit, language) : '';
}
