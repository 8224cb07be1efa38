export { default as BrokenButton } from './BrokenButton.svelte';
export { default as BrokenList } from './BrokenList.svelte';
export { default as CutTool } from './CutTool.svelte';
export { default as ValueDialog } from './ValueDialog.svelte';
