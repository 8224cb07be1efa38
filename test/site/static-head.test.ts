import { expect, test } from 'vitest';
import { staticHead } from '../../src/site/static-head.ts';

const INDEX = '<meta http-equiv="Content-Security-Policy" content="" /><link rel="icon" href="./icon.svg" />';
const pages = [
	{ language: 'en', page: 'errors.html' },
	{ language: 'zh-CN', page: 'errors.zh-CN.html' }
] as const;

test.each(pages)(
	'the page in $language is its own canonical page, and links to every language',
	({ language, page }) => {
		const head = staticHead(INDEX, { title: 'Errors', summary: '', language, pages, script: 'errors.js' });
		expect(head).toContain(`<link rel="canonical" href="./${page}" />`);
		for (const one of pages) expect(head).toContain(`hreflang="${one.language}" href="./${one.page}"`);
	}
);
