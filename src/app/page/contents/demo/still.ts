import type { Language } from '../../../../core/locale/languages.ts';

/** The size, in px, of the diagram in each form of the still. Keep them in sync with the CSS of Demo.svelte. */
export const STILL_SIZES = {
	wide: { width: 798, height: 331 },
	medium: { width: 570, height: 308 },
	narrow: { width: 362, height: 262 }
} as const;
export type StillForm = keyof typeof STILL_SIZES;

/** The tour's first scene as HTML, which the build renders (see site/stills/tour-still.ts). */
export interface TourStill {
	/** A `<style>` element for the screen, whose own CSS hasn't loaded yet. */
	styles: string;
	screens: Record<StillForm, string>;
}

export const stillFile = (language: Language): string => `tour/still-${language}.json`;
export const filmFile = (language: Language): string => `tour/film-${language}.json`;
