import { createContext } from 'svelte';
import type { ClassTexts } from '../../languages/en/class.ts';
import { byLanguage, type Language } from '../../core/locale/languages.ts';
import { Lazy } from '../ui/loading/lazy.svelte.ts';

const CLASS_WORDS = byLanguage(
	(language) => new Lazy(() => import(`../../languages/${language}/class.ts`) as Promise<{ classTexts: ClassTexts }>)
);

/** After a change of language, the words before stay until the new ones are there, so that nothing that's typed is lost. */
export const classWords = (language: Language): ClassTexts | undefined =>
	(CLASS_WORDS[language].now ?? Object.values(CLASS_WORDS).find(({ loaded }) => loaded)?.loaded)?.classTexts;

export const requestWords = async (language: Language): Promise<ClassTexts> =>
	(await CLASS_WORDS[language].request()).classTexts;

/** For the parts of the class pages, which are only drawn once the words are there. */
export const [useWords, provideWords] = createContext<() => ClassTexts>();
