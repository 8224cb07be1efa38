import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import MarkdownIt from 'markdown-it';
import StaticHeader from '../../app/ui/widgets/StaticHeader.svelte';
import { examplePostPage } from '../../common/example-post.ts';
import type * as Words from '../../languages/en/errors.ts';
import { folderOf, LANGUAGES } from '../../core/locale/languages.ts';
import { withSiteUrl } from '../essay/address.ts';
import { staticHead } from '../static-head.ts';
import { renderComponent, styleElement } from '../stills/render-component.ts';

/**
 * Renders the example blog post in each language, by file name. Like a real blog, it gets its Run buttons from
 * embed.js.
 * @param sources the project's `src` folder
 * @param index the built index.html
 * @param address the site's URL, if known
 */
export async function examplePages(sources: string, index: string, address?: string): Promise<Map<string, string>> {
	const read = (path: string): string => readFileSync(join(sources, path), 'utf8');
	const files = new Map<string, string>();
	const pages = LANGUAGES.map((language) => ({ language, page: examplePostPage(language) }));
	for (const { language, page } of pages) {
		const { errors: words } = (await import(
			`../../languages/${folderOf(language, 'errors.ts')}/errors.ts`
		)) as typeof Words;
		const markdown = read(`languages/${folderOf(language, 'example-post.md')}/example-post.md`);
		const [title = '', summary = ''] = markdown.replace(/^# /, '').split(/(?:\r?\n){2}/);
		const header = renderComponent(StaticHeader, { language, pageIn: examplePostPage, dark: words.dark });
		const text = `<!doctype html>
<html lang="${language}" data-example>
<head>
${staticHead(index, { title, summary, language, pages, script: 'plain-page.js' })}
${styleElement([...header.styles, read('site/example-post/example-post.css')])}
<script async src="./embed.js"></script>
</head>
<body>
${header.html.replace(/<!--.*?-->/g, '')}
<main><article>
${new MarkdownIt({ html: true }).render(markdown)}</article></main>
</body>
</html>
`;
		files.set(page, withSiteUrl(text, address));
	}
	return files;
}
