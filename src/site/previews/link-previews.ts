// Gives a published site's pages the picture that chats and social networks show next to a link.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { languageTag } from '../../core/locale/language-tags.ts';
import { escapeText } from '../../core/formats/html.ts';
import { inLightColors } from './image.ts';
import { loadRasterizer, type Rasterizer } from './rasterizer.ts';

const SIZE = { width: 1200, height: 630 };
const SITE = '_site';
const [START, END] = ['<!-- link preview -->', '<!-- /link preview -->'];
const TAGS = new RegExp(`${START}[^]*?${END}\n`);
/** The number of missing characters, and of images, that a warning names. */
const NAMED = 5;

/** Removes the tags that `writeLinkPreviews` added, which name the address that the page was built for. */
export const withoutLinkPreview = (page: string): string => page.replace(TAGS, '');

/**
 * Writes a PNG next to each preview's SVG in `embed`, and names one in each page.
 * @param address the site's URL
 * @returns warnings about characters for which there's no font
 */
export async function writeLinkPreviews(site: string, address: string, rasterizer?: Rasterizer): Promise<string[]> {
	const folder = join(site, 'embed');
	if (!existsSync(folder)) return [];
	const { alts, warnings } = writePngs(folder, rasterizer ?? (await loadRasterizer()));
	const base = escapeText(address.replace(/(?<!\/)\/*$/, '/'));
	for (const name of readdirSync(site).filter((name) => name.endsWith('.html'))) {
		const page = withoutLinkPreview(readFileSync(join(site, name), 'utf8'));
		if (name !== 'index.html' && !page.includes('<meta property="og:title"')) continue;
		const [, lesson] = /<html[^>]* data-lesson="([^"]*)"/.exec(page) ?? [];
		const [, language] = /<html[^>]* lang="([^"]*)"/.exec(page) ?? [];
		const candidates = [
			...(lesson ? [lesson, ...[...alts.keys()].filter((one) => originalOf(one) === lesson)] : []),
			`${SITE}.${language}`
		];
		const image = candidates.find((one) => alts.has(one)) ?? SITE;
		const properties = {
			url: base + (name === 'index.html' ? '' : encodeURIComponent(name)),
			image: `${base}embed/${image}.png`,
			'image:width': String(SIZE.width),
			'image:height': String(SIZE.height),
			'image:alt': alts.get(image) ?? ''
		};
		writeFileSync(join(site, name), withLinkPreview(page, properties));
	}
	return warnings;
}

/** Removes the language from an image's name, such as `first-swarm.de`. */
const originalOf = (name: string): string =>
	name.replace(/\.([^.]+)$/, (end, tag: string) => (languageTag(tag) ? '' : end));

/** Returns each image's text alternative, as HTML, by the image's name without an extension. */
function writePngs(
	folder: string,
	{ missingIn, toPng }: Rasterizer
): { alts: Map<string, string>; warnings: string[] } {
	const names = new Set(readdirSync(folder).flatMap((file) => /^(?!badge\.)(.*)\.svg$/.exec(file)?.[1] ?? []));
	const read = (name: string): string => inLightColors(readFileSync(join(folder, `${name}.svg`), 'utf8'));
	const hasAllLetters = (name: string): boolean => !missingIn(read(name)).some((sign) => /[\p{L}\p{N}]/u.test(sign));
	const alts = new Map<string, string>();
	const replaced: string[] = [];
	const shortened: string[] = [];
	for (const name of names) {
		const original = originalOf(name);
		// Without a font for all its letters, a file shows the original, or else the site's picture.
		const drawn = [name, original].find((one) => names.has(one) && hasAllLetters(one)) ?? SITE;
		const svg = read(drawn);
		if (drawn !== name) replaced.push(name);
		else if (missingIn(svg).length > 0) shortened.push(name);
		writeFileSync(join(folder, `${name}.png`), toPng(svg, SIZE.width));
		// The last label is the diagram's, if the image has one.
		alts.set(name, svg.match(/(?<=aria-label=")[^"]+/g)?.at(-1) ?? '');
	}
	function warning(images: readonly string[], consequence: string): string[] {
		const signs = [...new Set(images.flatMap((name) => missingIn(read(name))))];
		const files = images.map((name) => `embed/${name}.png`);
		return images.length > 0 ? [`there's no font for ${some(signs)}, so ${consequence}: ${some(files)}`] : [];
	}
	const warnings = [
		...warning(replaced, "these link previews show the English picture or the site's instead"),
		...warning(shortened, 'these link previews leave that out')
	];
	return { alts, warnings };
}

const some = (items: readonly string[]): string =>
	items.slice(0, NAMED).join(', ') + (items.length > NAMED ? ` and ${items.length - NAMED} more` : '');

/** @param properties Open Graph's properties, as HTML */
function withLinkPreview(page: string, properties: Readonly<Record<string, string>>): string {
	const title = (/<title>([^<]*)/.exec(page)?.[1] ?? '').replaceAll('"', '&quot;');
	const description = /<meta\s+name="description"\s+content="([^"]*)"/.exec(page)?.[1] ?? '';
	// The start page is the template of the lessons' pages, so it has no such tags of its own.
	const basics = page.includes('"og:title"') ? {} : { type: 'website', site_name: 'Swarmlab', title, description };
	const tags = [
		START,
		...Object.entries({ ...basics, ...properties }).map(
			([name, content]) => `<meta property="og:${name}" content="${content}" />`
		),
		'<meta name="twitter:card" content="summary_large_image" />',
		END
	];
	// Put the tags early, because some crawlers only read the beginning of a page.
	return page.replace(/(?=<title>)/, () => `${tags.join('\n')}\n`);
}
