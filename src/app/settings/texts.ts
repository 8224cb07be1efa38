import { CLUSTER_TEXTS } from '../../languages/narration/cluster-texts.ts';
import type * as Cluster from '../../languages/en/cluster.ts';
import * as source from '../../languages/en/page.ts';
import { byLanguage, folderOf, SOURCE_LANGUAGE, type Language } from '../../core/locale/languages.ts';
import { Lazy } from '../ui/loading/lazy.svelte.ts';

const TRANSLATIONS = import.meta.glob<typeof source>(['../../languages/*/page.ts', '!**/en/page.ts']);

/** The UI texts of each language. English is bundled with the page, so that there's always a fallback. */
const PAGE_TEXTS = byLanguage(
	(language) =>
		new Lazy(
			TRANSLATIONS[`../../languages/${folderOf(language, 'page.ts')}/page.ts`] ?? (() => Promise.resolve(source))
		)
);

/** The texts for diagrams and explanations in each language. They're loaded together with the diagrams. */
export const LAZY_CLUSTER_TEXTS = byLanguage(
	(language) =>
		new Lazy(async () => {
			const { cluster } = (await import(
				`../../languages/${folderOf(language, 'cluster.ts')}/cluster.ts`
			)) as typeof Cluster;
			return (CLUSTER_TEXTS[language] = cluster);
		})
);

/** Returns a language's UI texts, or the English ones if it hasn't loaded yet. */
export const textsOf = (language: Language): source.PageTexts => (PAGE_TEXTS[language].loaded ?? source).page;

export async function loadTexts(language: Language): Promise<void> {
	// If diagrams are in use, load their texts too. Otherwise, the diagrams would disappear briefly when the language
	// changes.
	const hasDiagrams = Object.values(LAZY_CLUSTER_TEXTS).some(({ loaded }) => loaded);
	const requests = [
		...(language === SOURCE_LANGUAGE ? [] : [PAGE_TEXTS[language].request()]),
		...(hasDiagrams ? [LAZY_CLUSTER_TEXTS[language].request()] : [])
	];
	// Let all requests settle before throwing. Each failure shows a generic notice, which would replace the caller's more
	// specific one.
	await Promise.allSettled(requests);
	await Promise.all(requests);
}
