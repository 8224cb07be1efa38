import { createContext } from 'svelte';
import type { EditorTexts } from '../../languages/en/editor.ts';
import { byLanguage, folderOf } from '../../core/locale/languages.ts';
import { Lazy } from '../ui/loading/lazy.svelte.ts';

export const EDITOR_TEXTS = byLanguage(
	(language) =>
		new Lazy(
			() => import(`../../languages/${folderOf(language, 'editor.ts')}/editor.ts`) as Promise<{ editor: EditorTexts }>
		)
);

/** Provides the UI strings to the editor's components, which are only rendered after the strings have loaded. */
export const [useEditorTexts, provideEditorTexts] = createContext<() => EditorTexts>();
