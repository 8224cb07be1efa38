export { default as LessonRows } from './LessonRows.svelte';
export { default as PageMenu } from './PageMenu.svelte';
export { openFile } from '../../state/open-file.ts';
