/**
 * What has a tab beside the terminals, in this order. Each name is also that of an icon and of a text in `panes`. What draws
 * it is a row in panes/terminal/panes.ts.
 */
export const PANE_NAMES = ['web'] as const;
export type PaneName = (typeof PANE_NAMES)[number];
