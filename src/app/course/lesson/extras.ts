export { default as Busy } from './Busy.svelte';
export { default as Dialog } from '../../ui/widgets/Dialog.svelte';
export { default as Figure } from './Figure.svelte';
export { default as Glossary } from './Glossary.svelte';
export { default as Hints } from './Hints.svelte';
export { default as Predict } from './Predict.svelte';
export { restartAt } from './restart.ts';
export { default as Stuck } from './Stuck.svelte';
export { default as TermPopover } from './TermPopover.svelte';
