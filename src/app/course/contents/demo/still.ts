import type { Language } from '../../../../core/locale/languages.ts';

/** The tour's diagrams. The first is the main one at the start. */
export const TOUR_DIAGRAMS = ['replicas', 'raft', 'ingress'] as const;
export type TourDiagram = (typeof TOUR_DIAGRAMS)[number];

/** The tour's first picture, which the build renders from the simulation (see site/stills/tour-still.ts). */
export interface TourStill {
	/** A `<style>` element for the diagrams, whose own CSS hasn't loaded yet. */
	styles: string;
	diagrams: Record<TourDiagram, { wide: string; narrow: string }>;
	/** The main diagram's text alternative. */
	text: string;
	/** What the terminal shows, as plain text. */
	terminal: string;
}

export const stillFile = (language: Language): string => `tour/${language}.json`;
