/** Whether the editor and a terminal fit side by side into so many pixels. */
export const fitsEditor = (width: number): boolean => width >= 660;
