/** A snapshot of a diagram, rendered to HTML at build time by site/stills. */
export interface StillPicture {
	wide: string;
	narrow: string;
	/** The diagram's text alternative. */
	text: string;
}

/** Widths, in px, of the wide and narrow versions of a prerendered diagram. */
export const STILL_WIDTHS = { wide: 798, narrow: 356 } as const;

/** A figure that is narrower than this many px uses the phone layout. Keep in sync with the CSS in Still.svelte. */
export const NARROW_BELOW = 600;
