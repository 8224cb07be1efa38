import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FIGURE_LIST, figureFrame, OTHER_FIGURE } from '../../common/figure-frame.ts';
import { escapeText } from '../../core/formats/html.ts';
import { LANGUAGES } from '../../core/locale/languages.ts';
import { figureListScript, readFigureList } from '../figure-list.ts';
import { readSite } from '../file-list.ts';
import { InputError } from '../input-error.ts';
import { readLessons } from '../read-lessons.ts';
import { withRepository, type Repository } from '../repository.ts';
import { writeDrawnSite } from '../write-site.ts';

/** What a copy for posts can embed, besides sandboxes and the fire drill. */
export interface Embedded {
	/** The lessons' folders. */
	folders: string[];
	/** Figure names. An empty one stands for the figures that posts define themselves. */
	figures: string[];
	/** True if a post embeds a lesson from another site. */
	hasRemoteLesson: boolean;
}

/** The preview of a lesson from another site. */
export const REMOTE_PREVIEW = 'embed/_elsewhere.js';

/**
 * Returns the files that a copy for posts needs for these lessons and figures, by path. They're taken from a whole
 * site that has only those lessons.
 * @throws InputError, LessonError
 */
export async function embeddedFiles(
	embedded: Embedded,
	repository?: Repository
): Promise<Map<string, string | Uint8Array>> {
	const { folders, figures, hasRemoteLesson } = embedded;
	if (folders.length + figures.length === 0 && !hasRemoteLesson) return new Map();
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-site-'));
	try {
		const read = readLessons(folders);
		await writeDrawnSite(folder, { ...read, lessons: withRepository(read.lessons, repository) });
		const site = readSite(folder);
		const isNeeded = (name: string): boolean =>
			/^(?:assets\/|lessons\/|embed\/[^_/][^/]*$|embed-live\.html$)/.test(name) ||
			(hasRemoteLesson && name === REMOTE_PREVIEW);
		return new Map([...[...site].filter(([name]) => isNeeded(name)), ...figureFiles(folder, site, figures)]);
	} finally {
		rmSync(folder, { recursive: true });
	}
}

function figureFiles(
	folder: string,
	site: ReadonlyMap<string, Uint8Array>,
	figures: readonly string[]
): [path: string, content: string | Uint8Array][] {
	if (figures.length === 0) return [];
	const all = readFigureList(folder);
	const named = figures.filter(Boolean);
	const unknown = named.find((name) => !Object.hasOwn(all, name));
	if (unknown !== undefined)
		throw new InputError(
			`there's no figure called ${unknown}. There are: ${Object.keys(all)
				.filter((name) => name !== OTHER_FIGURE)
				.join(', ')}`
		);
	const names = [...named, OTHER_FIGURE];
	// The frame for unknown names lists the figures that the site has.
	const known = `data-known="${escapeText(JSON.stringify(named))}"`;
	const frameOf = (path: string): string =>
		new TextDecoder().decode(site.get(path)).replace(/data-known="[^"]*"/, () => known);
	const frames = names.flatMap((name) => LANGUAGES.map((language) => figureFrame(name, language)));
	return [
		['embed-figure.js', site.get('embed-figure.js')!],
		[FIGURE_LIST, figureListScript(Object.fromEntries(names.map((name) => [name, all[name]!])))],
		...frames.map((path): [string, string] => [path, frameOf(path)])
	];
}
