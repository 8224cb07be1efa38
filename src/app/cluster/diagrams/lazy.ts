import { Lazy } from '../../ui/loading/lazy.svelte.ts';

/** The component that renders a diagram's text alternative. */
export const TEXT_VIEW = new Lazy(() => import('./frame/TextView.svelte'));
/** The Replicas diagram's optional lists of images. */
export const IMAGES = new Lazy(() => import('./replicas/image-details.ts'));
