import type { Language } from '../core/locale/languages.ts';

/** The example post's page. Even the English name has its language, so an author's lesson can be called example-post, too. */
export const examplePostPage = (language: Language): string => `example-post.${language}.html`;
