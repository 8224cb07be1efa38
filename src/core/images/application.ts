import type { ImageSource } from '../engine/images/source.ts';
import type { LazyModule } from '../sim/lazy.ts';
import type { Service } from './catalog/server.ts';

/** A row of table.ts. It's loaded with every world, so it only names its programs. */
export interface Application<Code extends object = object> {
	/** What NAME/NAME-programs.ts exports. It's loaded when one of the programs first runs. */
	readonly code: LazyModule<Code>;
	/** Its images that every world has. */
	readonly images?: readonly ImageSource[];
	/** Its images in catalog/facts.json. */
	readonly catalog?: {
		readonly names: readonly string[];
		/** Puts its programs into the image that was made from the facts. */
		readonly equip: (image: ImageSource, service: Service) => ImageSource;
		/** Its server isn't simulated, and only does what the facts say. */
		readonly hasOnlyTools?: true;
	};
}
