// Entry point of the lazy chunk that makes and checks puzzles.
export { draftPuzzle } from '../../../../core/sandbox/draft-puzzle.ts';
export { checkFix } from '../../../../core/sandbox/try-goals.ts';
