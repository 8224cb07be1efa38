import { parseHTML } from 'linkedom';
import { postRoot, readPage } from '../../post/html/read-page.ts';
import type { PostPart } from '../../post/post-types.ts';
import { seriesOf } from '../../post/series.ts';
import { InputError } from '../../site/input-error.ts';
import { markdownToHtml, SOURCE_LINE, withSourceLines } from './markdown.ts';

/** Maximum nesting depth of elements. Browsers have the same limit. */
const MAX_DEPTH = 512;

export const isPage = (file: string, text: string): boolean =>
	/\.x?html?$/i.test(file) || /^\s*<(?:!doctype html|html)\b/i.test(text);

/**
 * Parses an HTML page or a Markdown file into the post's parts, with line numbers.
 * @throws InputError
 */
export function readPost(
	file: string,
	text: string
): { parts: PostPart[]; lacksTag: boolean; series: string | undefined } {
	const document = parsePost(file, text);
	if (isPage(file, text)) return readBuiltPage(file, document);
	// Don't require a `<swarm-lab>` tag in Markdown, because the blog's theme may add it.
	return { parts: partsIn(document.body), lacksTag: false, series: seriesOf(starterIn(document))?.name };
}

/**
 * Parses an HTML page, or the HTML that a Markdown file becomes.
 * @throws InputError
 */
export const parsePost = (file: string, text: string): Document =>
	documentOf(file, isPage(file, text) ? withSourceLines(text, 1) : markdownToHtml(text, /\.mdx$/i.test(file)));

const starterIn = (document: Document): Element | null =>
	document.querySelector('swarm-lab[post]') ??
	document.querySelector('script[src*="embed.js"]:is([post], [data-post])');

function partsIn(root: Element): PostPart[] {
	return readPage(root).map(({ part, element }) => {
		const code = part.type === 'code' ? element.querySelector(`pre[${SOURCE_LINE}]`) : null;
		const line = (code ?? element.closest(`[${SOURCE_LINE}]`))?.getAttribute(SOURCE_LINE);
		return line ? { ...part, line: Number(line) } : part;
	});
}

function readBuiltPage(file: string, document: Document): ReturnType<typeof readPost> {
	const tag = document.querySelector('swarm-lab[post]');
	const starter = starterIn(document);
	const selector = starter?.getAttribute('post') ?? starter?.getAttribute('data-post') ?? '';
	const root = postRoot(document, selector, tag);
	if (!root)
		throw new InputError(
			`${file}: nothing on the page matches post="${selector}". Correct the selector, or leave it out`
		);
	return { parts: partsIn(root), lacksTag: !starter, series: seriesOf(starter)?.name };
}

/** Parses HTML. Wraps it in `<html>` and `<body>` first, because linkedom doesn't add missing ones as browsers do. */
function documentOf(file: string, html: string): Document {
	const { document } = parseHTML(
		`<html><head></head><body>${html.replace(/<!doctype[^<>]*>|<\/?(?:html|head)(?:\s[^<>]*)?>|<\/body>/gi, '')}</body></html>`
	);
	let level: Element[] = [document.body];
	for (let depth = 0; level.length > 0; depth++) {
		if (depth > MAX_DEPTH)
			throw new InputError(`${file} nests more than ${MAX_DEPTH} elements, which is Swarmlab's limit`);
		level = level.flatMap((element) => [...element.children]);
	}
	for (const title of document.querySelectorAll('title')) title.remove();
	return document;
}
