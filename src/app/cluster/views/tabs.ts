/** So many diagrams always have a tab. The others are under "More". */
export const ALWAYS_TABS = 3;
