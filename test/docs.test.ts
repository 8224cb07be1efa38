import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { expect, test } from 'vitest';

const inside = (folder: string): string[] =>
	readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name));
const PAGES = [
	...[
		'README.md',
		'README.zh-CN.md',
		'CONTRIBUTING.md',
		'SECURITY.md',
		'lessons/README.md',
		...inside('docs'),
		...inside('src')
	],
	'test/README.md',
	...['test', 'test/real'].flatMap((parent) => readdirSync(parent).map((folder) => join(parent, folder, 'README.md')))
].filter((path) => path.endsWith('.md') && existsSync(path));

const withoutFences = (page: string): string => readFileSync(page, 'utf8').replace(/^(`{3,})[^]*?^\1$/gm, '');
/** Returns the anchors that GitHub generates for a page's headings. */
const anchorsOf = (page: string): string[] =>
	(withoutFences(page).match(/(?<=^#+ ).*/gm) ?? []).map((title) =>
		title
			.toLowerCase()
			.replace(/[^\w -]/g, '')
			.replaceAll(' ', '-')
	);

const words = (page: string): number =>
	readFileSync(page, 'utf8')
		.split(/\s+/)
		.filter((word) => /\w/.test(word)).length;

test('no page of the manual has more than 2,000 words', () => {
	console.log(`${PAGES.length} pages, with up to ${Math.max(...PAGES.map(words))} words`);
	expect(PAGES.length).toBeGreaterThan(0);
	expect(PAGES.filter((page) => words(page) > 2000)).toEqual([]);
});

test('every link points to an existing file and heading', () => {
	const links = PAGES.flatMap((page) =>
		(
			withoutFences(page)
				.replace(/`[^`\n]*`/g, '')
				.match(/(?<=\]\()[^):\s]+(?=\))/g) ?? []
		).map((link) => ({ page, link }))
	);
	const broken = links.filter(({ page, link }) => {
		const [path, anchor] = link.split('#');
		const file = path ? join(dirname(page), path) : page;
		return !existsSync(file) || (anchor !== undefined && !anchorsOf(file).includes(anchor));
	});
	console.log(`${links.length} links`);
	expect(links.length).toBeGreaterThan(0);
	expect(broken).toEqual([]);
});

test('the index lists every page of the manual', () => {
	const listed = (readFileSync('docs/README.md', 'utf8').match(/(?<=\]\()[^)#]+/g) ?? []).map((link) =>
		join('docs', link)
	);
	const pages = inside('docs').filter((path) => path.endsWith('.md') && path !== join('docs', 'README.md'));
	console.log(`${pages.length} pages with ${pages.reduce((sum, page) => sum + words(page), 0)} words`);
	expect(pages.length).toBeGreaterThan(0);
	expect(pages.filter((page) => !listed.includes(page))).toEqual([]);
});

test("every source file that the page's READMEs name exists", () => {
	const files = ['src', 'test'].flatMap(inside).map((path) => `/${path.replaceAll(sep, '/')}`);
	const names = PAGES.filter((page) => page.startsWith(join('src', 'app'))).flatMap((page) =>
		(withoutFences(page).match(/(?<=`)[\w./-]+\.(?:ts|svelte|css)(?=`)/g) ?? []).map((name) => ({ page, name }))
	);
	// A name that doesn't begin with ../ may leave out folders.
	const missing = names.filter(({ page, name }) =>
		name.startsWith('../') ? !existsSync(join(dirname(page), name)) : !files.some((file) => file.endsWith(`/${name}`))
	);
	console.log(`${names.length} names`);
	expect(names.length).toBeGreaterThan(0);
	expect(missing).toEqual([]);
});
