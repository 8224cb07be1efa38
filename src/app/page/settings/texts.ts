import { WORDS } from '../../../core/view/words/words.ts';
import type * as Cluster from '../../../languages/en/cluster.ts';
import * as source from '../../../languages/en/page.ts';
import { byLanguage, SOURCE_LANGUAGE, type Language } from '../../../languages/table.ts';
import { Late } from '../../ui/loading/late.svelte.ts';

const TRANSLATIONS = import.meta.glob<typeof source>(['../../../languages/*/page.ts', '!**/en/page.ts']);

/** What the page says. The source language comes with the page, so that it can always say something. */
const PAGE_TEXTS = byLanguage(
	(language) => new Late(TRANSLATIONS[`../../../languages/${language}/page.ts`] ?? (() => Promise.resolve(source)))
);

/** What diagrams and explanations say about a cluster. It's loaded with them. */
export const CLUSTER_WORDS = byLanguage(
	(language) =>
		new Late(async () => {
			const { cluster } = (await import(`../../../languages/${language}/cluster.ts`)) as typeof Cluster;
			return (WORDS[language] = cluster);
		})
);

/** Those of a language that has been loaded. */
export const textsOf = (language: Language): source.PageTexts => (PAGE_TEXTS[language].loaded ?? source).page;

export async function loadTexts(language: Language): Promise<void> {
	// If there are diagrams, they would be gone until their words are there.
	const hasDiagrams = Object.values(CLUSTER_WORDS).some(({ loaded }) => loaded);
	const requests = [
		...(language === SOURCE_LANGUAGE ? [] : [PAGE_TEXTS[language].request()]),
		...(hasDiagrams ? [CLUSTER_WORDS[language].request()] : [])
	];
	// Each failed request shows a general note. Wait for all of them, so that the caller's note about the language stays.
	await Promise.allSettled(requests);
	await Promise.all(requests);
}
