import css from '../../app/essay/essay.css?raw';
import { escapeText } from '../../core/formats/html.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { staticHead } from '../static-head.ts';
import { withDataLast } from '../stills/figure-html.ts';
import { styleElement } from '../stills/render-component.ts';
import { withSiteUrl } from './address.ts';
import { essayBody } from './essay-body.ts';
import { essayPageName } from './page-name.ts';

/** The site data needed to render an essay's page. */
export interface EssaySite {
	/** The contents of the built index.html. */
	index: string;
	lessons: readonly Lesson[];
	address: string | undefined;
}

const SCRIPTS = /<script type="module"(?! async)[^>]*><\/script>|<link rel="modulepreload"[^>]*>/g;

/** Renders a static page for each essay, including still images of its figures. Returns the pages by file name. */
export async function essayPages(essays: readonly Lesson[], site: EssaySite): Promise<Map<string, string>> {
	const pages = new Map<string, string>();
	for (const essay of essays) {
		const versions = essays.filter(({ id }) => id === essay.id);
		pages.set(
			essayPageName(essay.id, essay.language),
			withSiteUrl(await essayPage(essay, versions, site), site.address)
		);
	}
	return pages;
}

async function essayPage(essay: Lesson, versions: readonly Lesson[], { index, lessons }: EssaySite): Promise<string> {
	const pages = versions.map(({ id, language }) => ({ language, page: essayPageName(id, language) }));
	const { html, styles } = await essayBody(
		essay,
		pages.filter(({ language }) => language !== essay.language),
		lessons
	);
	return `<!doctype html>
<html lang="${essay.language}" data-essay="${escapeText(essay.id)}">
<head>
${staticHead(index, { ...essay, pages, script: 'essay.js' })}
${styleElement([css, ...styles])}
</head>
<body>
${withDataLast(html)}
<template id="scripts">${index.match(SCRIPTS)!.join('\n')}</template>
</body>
</html>
`;
}
