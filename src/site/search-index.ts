import { essayPageName } from './essay/page-name.ts';
import type { SearchIndex } from '../app/catalog/search-index.ts';
import { linesOf, plainText } from '../app/catalog/search-text.ts';
import type { Glossary } from '../core/lesson/course/glossary.ts';
import { termIn } from '../core/lesson/course/glossary.ts';
import type { Lesson, Step } from '../core/lesson/lesson-types.ts';
import type { LanguageTag } from '../core/locale/languages.ts';

/** Maximum number of steps that a glossary term links to. */
const MAX_STEPS = 5;

/**
 * Builds the search index from the steps' text, commands and files, and the glossary. Answers, goals, hints and
 * solutions are excluded to avoid spoilers.
 * @param lessons in course order, all in the same language
 */
export function searchIndex(
	lessons: readonly Lesson[],
	glossary: Glossary,
	language: LanguageTag,
	essays: readonly Lesson[] = []
): SearchIndex {
	const links = new Map<string, string[]>();
	for (const lesson of lessons) {
		for (const [i, step] of lesson.steps.entries()) {
			for (const term of termsOf(htmlOf(lesson, step, i).join(''))) {
				const steps = links.get(term) ?? [];
				links.set(term, steps);
				steps.push(`${lesson.id}/${step.id}`);
			}
		}
	}
	return {
		lessons: [...lessons, ...essays].map((lesson) => ({
			id: lesson.id,
			...(lesson.isEssay && { page: essayPageName(lesson.id, lesson.language) }),
			title: lesson.title,
			summary: lesson.summary,
			steps: lesson.steps.map((step, i) => ({ id: step.id, title: step.title, text: textOf(lesson, step, i) }))
		})),
		terms: [...glossary.keys()].map((id) => {
			const { name, other, text } = termIn(glossary, id, language)!;
			return { id, name, other, text, steps: (links.get(id) ?? []).slice(0, MAX_STEPS) };
		})
	};
}

function textOf(lesson: Lesson, step: Step, index: number): string {
	const intro = index === 0 ? plainText(lesson.intro) : [];
	return [...intro, ...step.blocks.flatMap(linesOf)].join('\n');
}

function htmlOf(lesson: Lesson, step: Step, index: number): string[] {
	const html = step.blocks.flatMap((block) =>
		block.type === 'html' || block.type === 'note' || block.type === 'turn' ? [block.html] : []
	);
	return index === 0 ? [lesson.intro, ...html] : html;
}

function termsOf(html: string): Set<string> {
	return new Set([...html.matchAll(/data-term="([^"]+)"/g)].map(([, term]) => term!));
}
