import { INGRESS } from '../../../cluster/diagrams/diagram-table.ts';
import { RAFT_DETAILS } from '../../../cluster/diagrams/lazy.ts';

export { default as PrintLesson } from './PrintLesson.svelte';

/** Preloads the diagrams, because printing doesn't wait for lazy modules. */
export const loadDiagrams = (): Promise<unknown> => Promise.all([INGRESS.request(), RAFT_DETAILS.request()]);
