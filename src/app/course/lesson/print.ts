import { INGRESS } from '../../cluster/diagrams/diagram-table.ts';
import { RAFT_DETAILS } from '../../cluster/diagrams/lazy.ts';

export { default as PrintLesson } from './PrintLesson.svelte';

/** Printing doesn't wait for files. */
export const loadDiagrams = (): Promise<unknown> => Promise.all([INGRESS.request(), RAFT_DETAILS.request()]);
