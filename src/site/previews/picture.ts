import type { Tree } from '../../app/embed/loader/tree.ts';
import type { Language } from '../../core/locale/languages.ts';

export type Theme = 'light' | 'dark';

/** A diagram as plain SVG. It has a `viewBox` and no size, so it scales to its place. */
export interface Picture {
	tree: Tree;
	/** The declarations of each CSS class in the tree. */
	classes: Record<string, Record<Theme, string>>;
}

/** The sizes, in px, for which a preview's diagram is laid out. */
export const PICTURE_SIZES = { wide: { width: 696, height: 272 }, narrow: { width: 340, height: 260 } } as const;

export type LessonPictures = Record<Language, Record<keyof typeof PICTURE_SIZES, Picture>>;
/** The previews' diagrams, by lesson ID. A lesson without an entry shows its machines instead. */
export type Pictures = ReadonlyMap<string, LessonPictures>;

/** Returns the CSS of some pictures in one theme, or with `light-dark()` for both. */
export function pictureStyles(pictures: readonly Picture[], theme: Theme | 'both'): string {
	const classes = new Map(pictures.flatMap((picture) => Object.entries(picture.classes)));
	return [...classes].map(([name, css]) => `.${name}{${theme === 'both' ? inBothThemes(css) : css[theme]}}`).join('');
}

const COLOR = /#[\da-f]{6}\b/g;

function inBothThemes({ light, dark }: Record<Theme, string>): string {
	const darkColors = [...(dark.match(COLOR) ?? [])];
	return light.replace(COLOR, (color) => `light-dark(${color},${darkColors.shift()})`);
}
