export { default as HangNote } from './HangNote.svelte';
export { default as PausedNote } from './PausedNote.svelte';
