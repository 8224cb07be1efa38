import type { Term } from '../../core/lesson/lesson-types.ts';
import type { LanguageTag } from '../../core/locale/languages.ts';

/** An essay in one language, with its prose and figures as HTML (site/essay). */
export interface RenderedEssay {
	language: LanguageTag;
	title: string;
	summary: string;
	minutes: number;
	figures: number;
	intro: string;
	parts: { id: string; title: string; html: string }[];
	terms: readonly Term[];
	translations: { language: LanguageTag; page: string }[];
}
