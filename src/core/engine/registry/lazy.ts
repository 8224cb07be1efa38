import { LazyModule } from '../../sim/lazy.ts';
import type { ImageReference } from '../images/reference.ts';
import type { ImageSource } from '../images/source.ts';
import type * as Session from './session.ts';

/** The lazily loaded catalog of additional public images. Implemented in core/images/catalog. */
interface Catalog {
	findPublicImage(
		reference: ImageReference,
		known: readonly ImageSource[],
		nowMs: number
	): ImageSource | 'repository' | 'tag';
	isKnownRepository(reference: ImageReference): boolean;
	isKnownTag(reference: ImageReference): boolean;
}

export const publicImages = new LazyModule<Catalog>('public images');

export const registrySession = new LazyModule<typeof Session>("the engine's client for registries on machines");
