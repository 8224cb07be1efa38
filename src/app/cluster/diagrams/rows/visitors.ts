/** The height of one site's line of visitors below the rows, in px. */
export const VISITORS_HEIGHT = 28;
