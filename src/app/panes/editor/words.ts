import { createContext } from 'svelte';
import type { EditorTexts } from '../../../languages/en/editor.ts';
import { byLanguage } from '../../../core/locale/languages.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';

export const EDITOR_WORDS = byLanguage(
	(language) => new Lazy(() => import(`../../../languages/${language}/editor.ts`) as Promise<{ editor: EditorTexts }>)
);

/** For the parts of the editor, which are only drawn once the words are there. */
export const [useWords, provideWords] = createContext<() => EditorTexts>();
