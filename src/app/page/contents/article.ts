// Maps the sections of an article to the steps that follow them.
import type { Progress } from '../../../classroom/progress/progress.ts';
import { byLanguage, folderOf, inLanguage, type LanguageTag } from '../../../core/locale/languages.ts';
import type { ArticleTexts } from '../../../languages/en/article.ts';
import { cellOf, type CellView } from '../../catalog/overview.ts';
import { headOf, type CourseEntry } from '../../catalog/site-index.ts';

const FILES = import.meta.glob<ArticleTexts>('../../../languages/*/article.ts', { eager: true, import: 'article' });

export const ARTICLE_TEXTS = byLanguage(
	(language) => FILES[`../../../languages/${folderOf(language, 'article.ts')}/article.ts`]!
);

interface ArticleStep extends CellView {
	lesson: string;
	lessonTitle: string;
	/** True if the step isn't in the article. */
	isAddition: boolean;
}

export interface SectionView {
	id: string;
	/** Undefined for the lessons that follow none of the sections. */
	title: string | undefined;
	steps: ArticleStep[];
}

/** A course may leave an article's title untranslated, so it needs its own `lang`. */
export const languageOfName = (name: string): string | undefined => (/\p{Script=Han}/u.test(name) ? 'zh' : undefined);

/**
 * Returns those sections of a chapter's source that have steps. An addition stands with the section before it in its
 * lesson, or else with the lesson's first.
 */
export function sectionsOf(
	lessons: readonly CourseEntry[],
	language: LanguageTag,
	progressOf: (lesson: string) => Progress | undefined
): SectionView[] {
	const titles = Object.entries(lessons[0]?.chapter?.source?.sections ?? {});
	const sections: SectionView[] = [
		...titles.map(([id, title]) => ({ id, title: inLanguage(title, language), steps: [] })),
		{ id: '', title: undefined, steps: [] }
	];
	for (const entry of lessons) {
		const { title: lessonTitle, steps } = headOf(entry, language);
		let latest = steps.find((step) => step.sections)?.sections![0] ?? '';
		for (const step of steps) {
			latest = step.sections?.at(-1) ?? latest;
			const state = cellOf(step, progressOf(entry.id), false);
			const { id, title } = step;
			for (const section of sections.filter((one) => (step.sections ?? [latest]).includes(one.id)))
				section.steps.push({ id, title, state, lesson: entry.id, lessonTitle, isAddition: !step.sections });
		}
	}
	return sections.filter(({ steps }) => steps.length > 0);
}
