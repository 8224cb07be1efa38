export { default as Terminal } from '../../../panes/terminal/Terminal.svelte';
export { default as MainDiagram } from './MainDiagram.svelte';
export { default as SmallDiagram } from './SmallDiagram.svelte';
export { TERMINAL_MACHINE } from './story.ts';
export { Tour } from './tour.svelte.ts';
