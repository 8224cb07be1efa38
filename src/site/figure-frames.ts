import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { FIGURE_LIST, figureFrame, OTHER_FIGURE } from '../common/figure-frame.ts';
import { escapeText } from '../core/formats/html.ts';
import { figuresOf } from '../core/lesson/figure/figure.ts';
import type { Lesson } from '../core/lesson/lesson-types.ts';
import type * as Words from '../languages/en/figure-frame.ts';
import { folderOf, LANGUAGES, type Language } from '../core/locale/languages.ts';
import { figureListScript, readFigureList } from './figure-list.ts';
import { figureHtml } from './stills/figure-html.ts';
import { styleElement, type Rendered } from './stills/render-component.ts';

const SHARED =
	/<meta name="(?:viewport|color-scheme|referrer)"[^>]*>|<script type="module"(?! async)[^>]*><\/script>|<link rel="(?:modulepreload|stylesheet)"[^>]*>/g;
/**
 * The frame is only transparent if the host page has declared its theme. Otherwise, the caption could be unreadable.
 */
const STYLES = `html{background:var(--panel)}html[data-theme]{background:none}
html,body,#app{height:auto}body{overflow:visible;overscroll-behavior:auto}#app{display:flow-root}
#missing{padding:.5rem .875rem}html:not([data-missing]) #missing{display:none}`;

/**
 * Writes a page for each figure, for use in iframes. The page starts with a still image. Other figures already in the
 * site are kept.
 * @param site the folder with index.html
 */
export async function writeFigureFrames(
	site: string,
	essays: readonly Lesson[],
	lessons: readonly Lesson[]
): Promise<void> {
	const index = readFileSync(join(site, 'index.html'), 'utf8');
	const list = readFigureList(site);
	for (const language of LANGUAGES) {
		const { figureFrame: t } = (await import(
			`../languages/${folderOf(language, 'figure-frame.ts')}/figure-frame.ts`
		)) as typeof Words;
		const write = (name: string, title: string, { html, styles }: Rendered): void => {
			const file = figureFrame(name, language);
			const body = `${html}<p id="missing" role="alert">${escapeText(t.notLoaded)}</p>`;
			mkdirSync(dirname(join(site, file)), { recursive: true });
			writeFileSync(join(site, file), framePage(index, file, language, title, { html: body, styles }));
			list[name] = { ...list[name], [language]: title };
		};
		for (const lesson of inLanguage([...essays, ...lessons], language)) {
			for (const figure of figuresOf(lesson)) {
				const name = essays.includes(lesson) ? figure.id : `${lesson.id}/${figure.id}`;
				write(name, figure.caption.replaceAll('`', ''), await figureHtml(figure, language, name));
			}
		}
		const known = JSON.stringify(Object.keys(list).filter((name) => name !== OTHER_FIGURE));
		write(OTHER_FIGURE, t.title, { html: `<div id="own" data-known="${escapeText(known)}"></div>`, styles: [] });
	}
	writeFileSync(join(site, FIGURE_LIST), figureListScript(list));
}

/** Returns each lesson in `language`, falling back to another language if it isn't translated. */
function inLanguage(lessons: readonly Lesson[], language: Language): Lesson[] {
	const chosen = new Map<string, Lesson>();
	for (const lesson of lessons)
		if (lesson.language === language || !chosen.has(lesson.id)) chosen.set(lesson.id, lesson);
	return [...chosen.values()];
}

function framePage(index: string, file: string, language: Language, title: string, { html, styles }: Rendered): string {
	// Remove `crossorigin` from stylesheets, so that a sandboxed iframe can show the still image without CORS headers.
	const shared = index
		.match(SHARED)!
		.join('\n')
		.replace(/(?<=rel="stylesheet") crossorigin/g, '');
	return `<!doctype html>
<html lang="${language}" data-embed="figure">
<head>
<meta charset="utf-8" />
<base href="${'../'.repeat(file.split('/').length - 1)}" /><script src="./embed-frame.js"></script>
<meta name="robots" content="noindex" />
<title>${escapeText(title)}</title>
${shared}
${styleElement([STYLES, ...styles])}
</head>
<body><main id="app">${html}</main></body>
</html>
`;
}
