export { default as Dialog } from '../Dialog.svelte';
export { default as Glossary } from './Glossary.svelte';
export { missingRepairs } from './left-out.ts';
export { default as Predict } from './Predict.svelte';
export { default as TermPopover } from './TermPopover.svelte';
export { bringEnvironment, finishStep, typeActions } from './walk.ts';
