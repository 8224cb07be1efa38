import { Lazy } from '../../ui/loading/lazy.svelte.ts';

/** The optional parts of the Raft diagram: the managers' logs, each manager's view of the cluster, and stills. */
export const RAFT_DETAILS = new Lazy(() => import('./raft/raft-details.ts'));
/** The component that renders a diagram's text alternative. */
export const TEXT_VIEW = new Lazy(() => import('./frame/TextView.svelte'));
/** The Replicas diagram's optional lists of images. */
export const IMAGES = new Lazy(() => import('./replicas/image-details.ts'));
