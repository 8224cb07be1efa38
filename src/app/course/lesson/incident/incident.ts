export { default as Debrief } from './Debrief.svelte';
export { default as Clues } from './Clues.svelte';
export { default as FixButton } from './FixButton.svelte';
export { default as Head } from './Head.svelte';
export { default as Tests } from './Tests.svelte';
