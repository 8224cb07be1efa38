export { withImages } from '../../../../core/view/replicas/images.ts';
export { imagePlacer } from './image-rows.ts';
export { default as ImageList } from './ImageList.svelte';
