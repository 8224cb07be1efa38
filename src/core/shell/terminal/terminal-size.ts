/** The size of a terminal before the page opens it. The page must use the same size, or long lines wrap incorrectly. */
export const DEFAULT_TERMINAL_SIZE: Readonly<{ columns: number; rows: number }> = { columns: 100, rows: 24 };
