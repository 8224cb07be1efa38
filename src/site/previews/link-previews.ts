// Gives a published site's pages the picture that chats and social networks show next to a link.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { escapeText } from '../../core/formats/html.ts';
import { LANGUAGES, SOURCE_LANGUAGE } from '../../core/locale/languages.ts';
import { inLightColors } from './image.ts';
import { loadRasterizer, type Rasterizer } from './rasterizer.ts';

const SIZE = { width: 1200, height: 630 };
const SITE = '_site';
const TAGS = /<meta (?:property="og:image|name="twitter:)[^>]*>\n/g;

/** Removes the tags that `writeLinkPreviews` added, which name the address that the page was built for. */
export const withoutLinkPreview = (page: string): string => page.replace(TAGS, '');

/**
 * Writes a PNG next to each preview's SVG in `embed`, and names one in each page.
 * @param address the site's URL
 */
export async function writeLinkPreviews(site: string, address: string, rasterizer?: Rasterizer): Promise<void> {
	const folder = join(site, 'embed');
	if (!existsSync(folder)) return;
	const images = writePngs(folder, rasterizer ?? (await loadRasterizer()));
	for (const name of readdirSync(site).filter((name) => name.endsWith('.html'))) {
		const page = withoutLinkPreview(readFileSync(join(site, name), 'utf8'));
		if (name !== 'index.html' && !page.includes('<meta property="og:title"')) continue;
		const [, lesson] = /<html[^>]* data-lesson="([^"]*)"/.exec(page) ?? [];
		const [, language] = /<html[^>]* lang="([^"]*)"/.exec(page) ?? [];
		const candidates = [
			...(lesson ? [lesson, ...LANGUAGES.map((one) => `${lesson}.${one}`)] : []),
			`${SITE}.${language}`
		];
		const image = candidates.find((one) => images.has(one)) ?? SITE;
		const url = `${address.replace(/(?<!\/)\/*$/, '/')}embed/${image}.png`;
		writeFileSync(join(site, name), withLinkPreview(page, url));
	}
}

/** Returns the names of the images, without an extension. */
function writePngs(folder: string, { canDraw, toPng }: Rasterizer): Set<string> {
	const names = new Set(readdirSync(folder).flatMap((file) => /^(?!badge\.)(.*)\.svg$/.exec(file)?.[1] ?? []));
	const read = (name: string): string => inLightColors(readFileSync(join(folder, `${name}.svg`), 'utf8'));
	for (const name of names) {
		let svg = read(name);
		const language = LANGUAGES.find((one) => one !== SOURCE_LANGUAGE && name.endsWith(`.${one}`));
		// Without a font for a translation, its file shows the original, or else the site's picture.
		if (language && !canDraw(language)) {
			const original = name.slice(0, -language.length - 1);
			svg = read(names.has(original) ? original : SITE);
		}
		writeFileSync(join(folder, `${name}.png`), toPng(svg, SIZE.width));
	}
	return names;
}

function withLinkPreview(page: string, url: string): string {
	const title = /<title>([^<]*)/.exec(page)?.[1] ?? '';
	const tags = [
		...(page.includes('"og:title"') ? [] : [`<meta name="twitter:title" content="${title}" />`]),
		`<meta property="og:image" content="${escapeText(url)}" />`,
		`<meta property="og:image:width" content="${SIZE.width}" />`,
		`<meta property="og:image:height" content="${SIZE.height}" />`,
		'<meta name="twitter:card" content="summary_large_image" />'
	];
	// Put the tags early, because some crawlers only read the beginning of a page.
	return page.replace(/(?=<title>)/, () => `${tags.join('\n')}\n`);
}
