import { examplePostPage } from '../../common/example-post.ts';
import { LANGUAGES, SOURCE_LANGUAGE } from '../../core/locale/languages.ts';
import { builtPage, MAP_LINK } from '../built-page.ts';
import { postPreviews } from '../embed-files.ts';
import { withSiteUrl } from '../essay/address.ts';
import { InputError } from '../input-error.ts';
import { INDEX, indexIn } from '../page-index.ts';
import { POST_ASSETS } from './asset-list.ts';
import { startPage } from './start-page.ts';

/** Matches the scripts and pages for embedding, except the script for figures. */
const EMBEDDING = /^embed(?!-figure)[\w-]*\.(?:js|html)$/;
const LINKED_FILE = /(?<= (?:src|href)="\.\/)[^"#?]+/g;

/**
 * Returns the files of a copy of Swarmlab for posts, by path. Call `loadLanguages` first.
 * @param embedded the files for the lessons and figures that the posts embed
 * @param address the site's URL, if known
 * @throws InputError if the page hasn't been built
 */
export function postFiles(
	embedded: ReadonlyMap<string, string | Uint8Array>,
	address: string | undefined
): Map<string, string | Uint8Array> {
	const built = builtPage();
	if (!built.has(POST_ASSETS)) throw new InputError('build the page first: npm run build');
	const read = (name: string): string => new TextDecoder().decode(built.get(name));
	const files = new Map<string, string | Uint8Array>(postPreviews(read('embed-live.html')));
	const live = embedded.get('embed-live.html');
	const lessons = live ? indexIn(Buffer.from(live).toString()).lessons.map(({ id }) => id) : [];
	files.set('index.html', startPage(read(examplePostPage(SOURCE_LANGUAGE)), lessons));
	files.set('embed-live.html', read('embed-live.html').replace(INDEX, ''));
	for (const page of LANGUAGES.map(examplePostPage)) files.set(page, withSiteUrl(read(page), address));
	const names = [
		...(JSON.parse(read(POST_ASSETS)) as string[]),
		...[...built.keys()].filter((name) => EMBEDDING.test(name) || name === '.nojekyll'),
		...[...files.values()].flatMap((text) => String(text).match(LINKED_FILE) ?? [])
	];
	for (const [name, content] of embedded) files.set(name, content);
	for (const name of names) if (!files.has(name)) files.set(name, built.get(name)!);
	for (const [name, content] of files)
		if (name.endsWith('.js')) files.set(name, Buffer.from(content).toString().replace(MAP_LINK, ''));
	const hashed = [...files.keys()].filter((name) => /^(?:assets|lessons)\//.test(name));
	return files.set(POST_ASSETS, `${JSON.stringify(hashed.sort())}\n`);
}
