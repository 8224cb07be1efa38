import { LANGUAGES, type Language } from '../../../languages/table.ts';

/**
 * The files that a copy needs, in the order in which it gets them: first the reader's language, so that it works even if the
 * connection is lost halfway.
 * @param page the name of the page that's open
 */
export function filesToStore(names: readonly string[], language: Language, page: string): string[] {
	const others = LANGUAGES.filter((other) => other !== language);
	const translated = /^(?:assets\/texts-|lessons\/(?:[^/]+\/|cheat-sheet-|glossary-|search-))(.+\.js(?:on)?)$/;
	const turnOf = (name: string): number => {
		const rest = translated.exec(name)?.[1];
		if (others.some((other) => rest?.startsWith(`${other}-`))) return 3;
		// index.html opens every lesson. Their own pages are only needed for bookmarks.
		if (name.endsWith('.html')) return name === 'index.html' || name === page ? 0 : 2;
		return 1;
	};
	// Only other sites show the previews of embedded labs.
	return names.filter((name) => !name.startsWith('embed/')).sort((a, b) => turnOf(a) - turnOf(b));
}
