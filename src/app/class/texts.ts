import { createContext } from 'svelte';
import type { ClassTexts } from '../../languages/en/class.ts';
import { byLanguage, folderOf, type Language } from '../../core/locale/languages.ts';
import { Lazy } from '../ui/loading/lazy.svelte.ts';

const CLASS_TEXTS = byLanguage(
	(language) =>
		new Lazy(
			() => import(`../../languages/${folderOf(language, 'class.ts')}/class.ts`) as Promise<{ classTexts: ClassTexts }>
		)
);

/**
 * Returns the UI texts of the class pages. While a language loads, falls back to an already loaded language, so that
 * forms stay mounted and keep their input.
 */
export const classTextsFor = (language: Language): ClassTexts | undefined =>
	(CLASS_TEXTS[language].current ?? Object.values(CLASS_TEXTS).find(({ loaded }) => loaded)?.loaded)?.classTexts;

export const requestTexts = async (language: Language): Promise<ClassTexts> =>
	(await CLASS_TEXTS[language].request()).classTexts;

/** Context that provides the UI texts to the class pages' components, which only render once the texts have loaded. */
export const [useTexts, provideTexts] = createContext<() => ClassTexts>();
