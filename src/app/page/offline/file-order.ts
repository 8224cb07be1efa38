import { LANGUAGES, type Language } from '../../../core/locale/languages.ts';

/**
 * Returns the files to cache for offline use, in download order. The reader's language comes first, in case the
 * connection is lost halfway.
 * @param page the file name of the open page
 */
export function filesToStore(names: readonly string[], language: Language, page: string): string[] {
	const others = LANGUAGES.filter((other) => other !== language);
	const translated = /^(?:assets\/texts-|lessons\/(?:[^/]+\/|cheat-sheet-|glossary-|search-))(.+\.js(?:on)?)$/;
	const priorityOf = (name: string): number => {
		const rest = translated.exec(name)?.[1];
		if (others.some((other) => rest?.startsWith(`${other}-`))) return 3;
		// Per-lesson HTML pages have low priority: index.html can open every lesson, so only bookmarks need them.
		if (name.endsWith('.html')) return name === 'index.html' || name === page ? 0 : 2;
		return 1;
	};
	// Skip the previews of embedded labs, which only other sites show.
	return names.filter((name) => !name.startsWith('embed/')).sort((a, b) => priorityOf(a) - priorityOf(b));
}
