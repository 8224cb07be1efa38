export { default as Dialog } from '../widgets/Dialog.svelte';
export { default as Glossary } from './Glossary.svelte';
export { missingRepairs } from '../playing/left-out.ts';
export { default as Predict } from './Predict.svelte';
export { default as TermPopover } from './TermPopover.svelte';
