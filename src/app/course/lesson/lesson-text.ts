import { textAttributes } from '../../../core/locale/language-tags.ts';
import { useApp } from '../../state/app-state.svelte.ts';

/** Returns a getter for the `lang` and `dir` attributes of the open lesson's text. Its language can differ from the page's. */
export function useLessonText(): () => ReturnType<typeof textAttributes> {
	const { lessonNav, settings } = useApp();
	return () => textAttributes(lessonNav.lesson?.language ?? settings.language);
}
