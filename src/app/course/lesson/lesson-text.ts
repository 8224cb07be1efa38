import { textAttributes } from '../../../core/locale/language-tags.ts';
import { useApp } from '../../state/app-state.svelte.ts';

/** Returns a getter for the `lang` and `dir` of the open lesson's own words, which the page's words around them may not share. */
export function useLessonText(): () => ReturnType<typeof textAttributes> {
	const { lessonNav, settings } = useApp();
	return () => textAttributes(lessonNav.lesson?.language ?? settings.language);
}
