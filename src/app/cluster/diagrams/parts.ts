import { Late } from '../../ui/loading/late.svelte.ts';

/** What the Raft diagram only shows on request: the logs, and what each manager believes. */
export const RAFT_DETAILS = new Late(() => import('./raft/raft-details.ts'));
/** The form of the Replicas diagram for large clusters. */
export const GRID = new Late(() => import('./replicas/ReplicasGrid.svelte'));
/** Diagrams as text. */
export const TEXT_TWIN = new Late(() => import('./frame/TextTwin.svelte'));
/** The images that Replicas only shows on request. */
export const IMAGES = new Late(() => import('./replicas/image-details.ts'));
