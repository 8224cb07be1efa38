const LESSON_LINK = /<a href="\.\/index\.html#\/lesson\/([\w-]+)\/[^>]*>[^<]*<\/a>/g;

/** Removes the links from errors.html to lessons of the course that an author's site doesn't have. */
export const withLinksTo = (ids: readonly string[], page: string): string =>
	page.replace(LESSON_LINK, (link, id: string) => (ids.includes(id) ? link : ''));
