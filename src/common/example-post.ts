import type { Language } from '../core/locale/languages.ts';

/**
 * Returns the example post's file name. It always includes the language, to avoid a clash with a lesson called
 * example-post.
 */
export const examplePostPage = (language: Language): string => `example-post.${language}.html`;
