import { withRetry } from './retry.ts';

/** A module that is loaded on first use and then cached. */
export class Lazy<Module extends object> {
	/** The module, or undefined until it has loaded. Reading this doesn't start loading. */
	loaded = $state.raw<Module | undefined>();
	private loading: Promise<Module> | undefined;
	private isScheduled = false;

	constructor(private readonly load: () => Promise<Module>) {}

	/**
	 * Returns the module, or undefined if it hasn't loaded yet. In that case, loading starts in the next task, and Svelte
	 * updates the caller when it's done.
	 */
	get current(): Module | undefined {
		if (!this.loaded && !this.isScheduled) {
			this.isScheduled = true;
			setTimeout(() => {
				this.isScheduled = false;
				this.request().catch(() => {});
			});
		}
		return this.loaded;
	}

	request(): Promise<Module> {
		this.loading ??= withRetry(this.load).then(
			(module) => (this.loaded = module),
			(error: unknown) => {
				// Forget the failed attempt, so that the next request retries.
				this.loading = undefined;
				throw error;
			}
		);
		return this.loading;
	}
}
