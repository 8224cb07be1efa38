import { folderOf, pageLanguageOf } from '../../core/locale/languages.ts';
import Essay from '../../app/essay/Essay.svelte';
import LegendMark from '../../app/essay/LegendMark.svelte';
import type { RenderedEssay } from '../../app/essay/rendered-essay.ts';
import { escapeText } from '../../core/formats/html.ts';
import { figuresOf } from '../../core/lesson/figure/figure.ts';
import type { Block, Lesson } from '../../core/lesson/lesson-types.ts';
import type * as Words from '../../languages/en/essay.ts';
import { figureHtml } from '../stills/figure-html.ts';
import { renderComponent, type Rendered } from '../stills/render-component.ts';
import { proseHtml, type ProseParts } from './prose.ts';

/**
 * Renders an essay's body as HTML.
 * @param lessons the site's lessons, which the essay may link to
 */
export async function essayBody(
	essay: Lesson,
	translations: RenderedEssay['translations'],
	lessons: readonly Lesson[]
): Promise<Rendered> {
	const language = pageLanguageOf(essay.language);
	const { essay: words } = (await import(`../../languages/${folderOf(language, 'essay.ts')}/essay.ts`)) as typeof Words;
	const styles: string[] = [];
	const use = (part: Rendered): string => {
		styles.push(...part.styles);
		return part.html;
	};
	const prose: ProseParts = {
		mark: (kind) => use(renderComponent(LegendMark, { kind })),
		offer(id) {
			const lesson = lessons.find((one) => one.id === id);
			return lesson && words.lesson(lesson.minutes);
		}
	};
	const blockHtml = async (block: Block): Promise<string> => {
		if (block.type !== 'simulation') return proseHtml(textOf(block), prose);
		const { figure } = block;
		return `<div class="essay-figure" dir="ltr" id="figure-${escapeText(figure.id)}">${use(await figureHtml(figure, language, figure.id))}</div>`;
	};
	const parts: RenderedEssay['parts'] = [];
	for (const { id, title, blocks } of essay.steps) {
		let html = '';
		for (const block of blocks) html += await blockHtml(block);
		parts.push({ id, title, html });
	}
	const shown = {
		...essay,
		figures: figuresOf(essay).length,
		intro: proseHtml(essay.intro, prose),
		parts,
		translations
	};
	return { html: use(renderComponent(Essay, { essay: shown, words })), styles };
}

function textOf(block: Block): string {
	if (block.type === 'note') return `<blockquote>${block.html}</blockquote>`;
	if (block.type === 'output') return `<pre>${escapeText(block.text)}</pre>`;
	return 'html' in block ? block.html : '';
}
