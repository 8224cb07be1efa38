import { invariant } from './invariant.ts';
import type { Process } from './process.ts';

/**
 * Simulation code that the page loads on demand, because the first commands don't need it. All worlds share the loaded
 * module. In Node, every module is provided at startup.
 */
export class LazyModule<Module extends object = object> {
	/** True if a process needed this module before it was loaded. */
	wasAwaited = false;
	private module: Module | undefined;

	/** @param name the module's name in error messages */
	constructor(readonly name: string) {}

	get isLoaded(): boolean {
		return this.module !== undefined;
	}

	provide(module: Module): void {
		this.module = module;
	}

	/**
	 * Returns the module, suspending the whole simulation until it is loaded. This keeps runs independent of the download
	 * time.
	 */
	*load(): Process<Module> {
		this.wasAwaited ||= !this.isLoaded;
		if (!this.isLoaded) yield { call: 'await', module: this };
		return this.loaded;
	}

	/** The loaded module, for code that can't wait. Throws if it hasn't been loaded yet. */
	get loaded(): Module {
		invariant(this.module, 'a lazy module is not loaded; import World from common/eager-world.ts', this.name);
		return this.module;
	}
}
