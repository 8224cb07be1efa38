import { createContext } from 'svelte';
import type { ClassTexts } from '../../languages/en/class.ts';
import { byLanguage, type Language } from '../../core/locale/languages.ts';
import { Lazy } from '../ui/loading/lazy.svelte.ts';

const CLASS_WORDS = byLanguage(
	(language) => new Lazy(() => import(`../../languages/${language}/class.ts`) as Promise<{ classTexts: ClassTexts }>)
);

/**
 * Returns the UI texts of the class pages. While a language loads, falls back to an already loaded language, so that
 * forms stay mounted and keep their input.
 */
export const classWords = (language: Language): ClassTexts | undefined =>
	(CLASS_WORDS[language].now ?? Object.values(CLASS_WORDS).find(({ loaded }) => loaded)?.loaded)?.classTexts;

export const requestWords = async (language: Language): Promise<ClassTexts> =>
	(await CLASS_WORDS[language].request()).classTexts;

/** Context that provides the UI texts to the class pages' components, which only render once the texts have loaded. */
export const [useWords, provideWords] = createContext<() => ClassTexts>();
