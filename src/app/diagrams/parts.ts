import { Late } from '../loading/late.svelte.ts';

/** The routing mesh, once there is one to draw. */
export const MESH = new Late(() => import('./IngressDiagram.svelte'));
/** What only the large one has beside and below it. */
export const MESH_DETAILS = new Late(() => import('./mesh-details.ts'));
/** What the Raft diagram only shows on request: the logs, and what each manager believes. */
export const RAFT_DETAILS = new Late(() => import('./raft-details.ts'));
/** The form of the Replicas diagram for large clusters. */
export const GRID = new Late(() => import('./ReplicasGrid.svelte'));
/** Diagrams as text. */
export const TEXT_TWIN = new Late(() => import('./TextTwin.svelte'));
