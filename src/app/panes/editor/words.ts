import { createContext } from 'svelte';
import type { EditorWords } from '../../../languages/en/editor.ts';
import { byLanguage } from '../../../core/locale/languages.ts';
import { Late } from '../../ui/loading/late.svelte.ts';

export const EDITOR_WORDS = byLanguage(
	(language) => new Late(() => import(`../../../languages/${language}/editor.ts`) as Promise<{ editor: EditorWords }>)
);

/** For the parts of the editor, which are only drawn once the words are there. */
export const [useWords, provideWords] = createContext<() => EditorWords>();
