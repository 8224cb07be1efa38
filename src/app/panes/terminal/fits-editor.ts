/** Returns true if the editor and a terminal fit side by side in `width` pixels. */
export const fitsEditor = (width: number): boolean => width >= 660;
