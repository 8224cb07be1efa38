import { INGRESS } from '../../../cluster/diagrams/diagram-table.ts';

export { default as PrintLesson } from './PrintLesson.svelte';

/** Preloads the diagrams, because printing doesn't wait for lazy modules. */
export const loadDiagrams = (): Promise<unknown> => INGRESS.request();
