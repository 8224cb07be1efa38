import Widget from '../../app/course/figure/Figure.svelte';
import { FIGURE_TEXTS } from '../../app/course/figure/lazy.ts';
import type { FigureBlock } from '../../app/course/figure/still.ts';
import type { Figure } from '../../core/lesson/figure/figure.ts';
import type { Block, Lesson } from '../../core/lesson/lesson-types.ts';
import { LANGUAGES, pageLanguageOf } from '../../core/locale/languages.ts';
import { withoutComments } from './only-picture.ts';
import { renderComponent, styleElement } from './render-component.ts';
import { stillOf } from './still.ts';

/**
 * Adds a prerendered still image to each of a lesson's figures. Styles are inlined, because the diagrams' CSS may not
 * have loaded yet.
 */
export async function withStills(lesson: Lesson): Promise<Lesson> {
	const withStill = async (block: Block): Promise<Block | FigureBlock> => {
		if (block.type !== 'simulation') return block;
		const { still, styles } = await stillOf(block.figure, pageLanguageOf(lesson.language));
		const early = lesson.steps[0]!.blocks.includes(block) ? await earlyHtml(block.figure, lesson) : undefined;
		return { ...block, still: { ...still, wide: styleElement(styles) + still.wide }, early };
	};
	const steps = lesson.steps.map(async (step) => ({ ...step, blocks: await Promise.all(step.blocks.map(withStill)) }));
	return { ...lesson, steps: await Promise.all(steps) };
}

/** Prerenders a first-step figure in each language. It uses the live page's component, to avoid a layout shift. */
async function earlyHtml(figure: Figure, lesson: Lesson): Promise<FigureBlock['early']> {
	const early: FigureBlock['early'] = {};
	for (const language of LANGUAGES) {
		// Give each language its own SVG IDs. All languages share one page, and patterns defined in a hidden element aren't
		// drawn.
		const idPrefix = `${language}-${figure.id}`;
		const { still, styles } = await stillOf(figure, pageLanguageOf(lesson.language), idPrefix);
		const words = await FIGURE_TEXTS[language].request();
		const widget = renderComponent(
			Widget,
			{ figure, language, words, still, name: `${lesson.id}/${figure.id}` },
			idPrefix
		);
		early[language] = styleElement([...widget.styles, ...styles]) + withoutComments(widget.html);
	}
	return early;
}
