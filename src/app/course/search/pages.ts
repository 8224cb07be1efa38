import type { DrillPageTexts } from '../../../languages/en/drill-page.ts';
import { byLanguage, folderOf, type Language } from '../../../core/locale/languages.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';
import type { Route } from '../../routing/route.ts';
import { stem, splitWords, type Word } from './words.ts';

/** A searchable page other than a lesson. */
export interface OtherPage {
	route: Route;
	title: string;
	text: string;
	/** The page's search keywords. A match on any keyword is enough. */
	keywords: string;
}

const DRILL_TEXTS = byLanguage(
	(language) =>
		new Lazy(
			() =>
				import(`../../../languages/${folderOf(language, 'drill-page.ts')}/drill-page.ts`) as Promise<{
					drillPage: DrillPageTexts;
				}>
		)
);

export async function otherPages(language: Language): Promise<OtherPage[]> {
	const { title, summary, keywords } = (await DRILL_TEXTS[language].request()).drillPage;
	return [{ route: { page: 'drill' }, title, text: summary, keywords }];
}

export function findPages(pages: readonly OtherPage[], typed: string): OtherPage[] {
	const fits = (keyword: Word, { text, chinese }: Word): boolean =>
		chinese
			? text.includes(keyword.text)
			: stem(text) === stem(keyword.text) || (text.length > 3 && keyword.text.startsWith(text));
	return pages.filter(({ keywords }) =>
		splitWords(keywords).some((keyword) => splitWords(typed).some((word) => fits(keyword, word)))
	);
}
