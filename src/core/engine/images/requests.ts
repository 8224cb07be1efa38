/** What `engine/late.ts` declares, for a page to load at once. */
export { pruneImages, removeImage } from './delete.ts';
export { pushImage } from './push.ts';
export { imageHistory, imageSummary, inspectImage, listImages } from './view.ts';
