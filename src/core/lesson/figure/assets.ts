import type { Block, Lesson } from '../lesson-types.ts';
import type { Figure } from './figure.ts';

/**
 * Copies the lesson's images that a figure mentions into the figure, so that it can run on its own. The lesson's files
 * are copied too, if the figure mentions any of them or builds an image.
 */
export function withAssets(figure: Figure, { images = [], files = [] }: NonNullable<Figure['supplies']>): Figure {
	const lines = JSON.stringify(figure.scripts);
	const hasFiles = / build /.test(lines) || files.some(({ path }) => lines.includes(path.split('/').at(-1)!));
	const ownFiles = hasFiles ? files : [];
	const texts = [lines, ...ownFiles.map(({ text }) => text)];
	const named = images.filter(({ name }) => texts.some((text) => text.includes(name)));
	const ownImages = [...named, ...(figure.supplies?.images ?? [])];
	return {
		...figure,
		supplies: { ...(ownImages.length > 0 && { images: ownImages }), ...(ownFiles.length > 0 && { files: ownFiles }) }
	};
}

/** Gives each figure the images and files that it needs. Call this after the lesson's images and files are loaded. */
export function withFigureAssets(lesson: Lesson): Lesson {
	const supply = (block: Block): Block =>
		block.type === 'simulation' ? { ...block, figure: withAssets(block.figure, lesson.cluster) } : block;
	return { ...lesson, steps: lesson.steps.map((step) => ({ ...step, blocks: step.blocks.map(supply) })) };
}
