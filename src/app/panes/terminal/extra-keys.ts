export const UP = '\x1b[A';
export const DOWN = '\x1b[B';
/** The signs that commands need, and that on-screen keyboards hide or replace with full-width ones. */
export const SIGNS = ['-', '=', '/', ':', ',', "'", '"', '|'];
