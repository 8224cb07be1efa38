/** Number of diagrams that always have a tab. The others are in the "More" menu. */
export const ALWAYS_TABS = 3;
