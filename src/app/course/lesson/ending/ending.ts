export { default as Ending } from './Ending.svelte';
export { default as PracticeNote } from './PracticeNote.svelte';
export { closingBlocksOf } from './closing-blocks.ts';
export { nextLesson } from '../../../catalog/course-route.ts';
