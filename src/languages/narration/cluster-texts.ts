import type { Words } from '../en/cluster.ts';
import type { Language } from '../../core/locale/languages.ts';

/** What's said about a cluster, in each language that has been loaded: by languages/all.ts, or in the page by app/page/settings/texts.ts. */
export const WORDS = {} as Record<Language, Words>;
