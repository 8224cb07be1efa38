/**
 * The extra tabs beside the terminals, in display order. Each name needs an icon, a label in each language's `panes`,
 * and a row in panes/terminal/panes.ts.
 */
export const PANE_NAMES = ['web'] as const;
export type PaneName = (typeof PANE_NAMES)[number];
