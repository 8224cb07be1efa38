import { errorsFile, errorsPage } from '../../app/catalog/errors/addresses.ts';
import type { ErrorData } from '../../app/catalog/errors/lazy.ts';
import ErrorsPage from '../../app/errors/ErrorsPage.svelte';
import type { ErrorEntry } from '../../core/lesson/errors/entry.ts';
import type * as Words from '../../languages/en/errors.ts';
import { folderOf, LANGUAGES, type Language } from '../../core/locale/languages.ts';
import { withSiteUrl } from '../essay/address.ts';
import { staticHead } from '../static-head.ts';
import { renderComponent, styleElement } from '../stills/render-component.ts';

/**
 * Returns the error reference in each language, as HTML and as JSON for the app, by file name.
 * @param index the built index.html
 * @param address the site's URL, if known
 */
export async function errorPages(
	entriesIn: (language: Language) => ErrorEntry[],
	index: string,
	address?: string
): Promise<Map<string, string>> {
	const files = new Map<string, string>();
	const pages = LANGUAGES.map((language) => ({ language, page: errorsPage(language) }));
	for (const { language, page } of pages) {
		const { errors: words } = (await import(
			`../../languages/${folderOf(language, 'errors.ts')}/errors.ts`
		)) as typeof Words;
		const data: ErrorData = { entries: entriesIn(language), words };
		const { html, styles } = renderComponent(ErrorsPage, { ...data, language });
		const text = `<!doctype html>
<html lang="${language}" data-errors>
<head>
${staticHead(index, { title: words.title, summary: words.lead, language, pages, script: 'errors.js' })}
${styleElement(styles)}
</head>
<body>
${html.replace(/<!--.*?-->/g, '')}
</body>
</html>
`;
		files.set(page, withSiteUrl(text, address)).set(errorsFile(language), JSON.stringify(data));
	}
	return files;
}
