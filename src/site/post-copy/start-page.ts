import { examplePostPage } from '../../common/example-post.ts';
import { escapeText } from '../../core/formats/html.ts';
import { LANGUAGES, SOURCE_LANGUAGE } from '../../core/locale/languages.ts';
import { textsIn } from '../../languages/all.ts';
import { staticHead } from '../static-head.ts';

/**
 * Returns the index.html of a copy for posts, which says in each language what the copy has.
 * @param example the built example post, whose styles it shares
 * @param lessons the IDs of the copy's lessons
 */
export function startPage(example: string, lessons: readonly string[]): string {
	const sections = LANGUAGES.map((language) => {
		const t = textsIn(language).preview.postCopy;
		return `<section lang="${language}">
<h2>${escapeText(t.title)}</h2>
<p>${escapeText(t.text).replace(/`(.+?)`/g, '<code>$1</code>')}</p>
<p><a href="./${examplePostPage(language)}">${t.example}</a> · <a href="./licenses.txt">${t.licenses}</a></p>
</section>`;
	});
	const language = SOURCE_LANGUAGE;
	const { title } = textsIn(language).preview.postCopy;
	const pages = [{ language, page: 'index.html' }];
	return `<!doctype html>
<html lang="${language}" data-lessons="${escapeText(lessons.join(' '))}">
<head>
${staticHead(example, { title, summary: title, language, pages, script: 'post-copy.js' })}
<meta name="robots" content="noindex" />
${/<style[^]*<\/style>/.exec(example)![0]}
</head>
<body><main><article>
<h1>Swarmlab</h1>
${sections.join('\n')}
</article></main></body>
</html>
`;
}
