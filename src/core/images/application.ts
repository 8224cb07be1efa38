import type { ImageSource } from '../engine/images/source.ts';
import type { LazyModule } from '../sim/lazy.ts';
import type { MainProgram } from './catalog/server.ts';

/** An entry in table.ts. Entries are loaded with every world, so they must not import their programs eagerly. */
export interface Application<Code extends object = object> {
	/** The exports of NAME/NAME-programs.ts, loaded the first time one of the programs runs. */
	readonly code: LazyModule<Code>;
	/** The application's built-in images, which are available without loading the catalog. */
	readonly images?: readonly ImageSource[];
	/** The application's images that are described in catalog/facts.json. */
	readonly catalog?: {
		readonly names: readonly string[];
		/** Adds the application's programs to an image generated from facts.json. */
		readonly equip: (image: ImageSource, service: MainProgram) => ImageSource;
		/** True if only the command-line tools are simulated. The server is then the generic one in catalog/server.ts. */
		readonly hasOnlyTools?: true;
	};
}
