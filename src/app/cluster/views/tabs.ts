/** Number of diagrams that always have a tab. The others are in the "More" menu. */
export const FIXED_TAB_COUNT = 3;
