import { retried } from './retried.ts';

/** A module that is loaded on first use and then cached. */
export class Late<Part extends object> {
	/** The module, or undefined until it has loaded. Reading this doesn't start loading. */
	loaded = $state.raw<Part | undefined>();
	private loading: Promise<Part> | undefined;
	private isAwaited = false;

	constructor(private readonly load: () => Promise<Part>) {}

	/**
	 * Returns the module, or undefined if it hasn't loaded yet. In that case, loading starts in the next task, and Svelte
	 * updates the caller when it's done.
	 */
	get now(): Part | undefined {
		if (!this.loaded && !this.isAwaited) {
			this.isAwaited = true;
			setTimeout(() => {
				this.isAwaited = false;
				this.request().catch(() => {});
			});
		}
		return this.loaded;
	}

	request(): Promise<Part> {
		this.loading ??= retried(this.load).then(
			(part) => (this.loaded = part),
			(error: unknown) => {
				// Forget the failed attempt, so that the next request retries.
				this.loading = undefined;
				throw error;
			}
		);
		return this.loading;
	}
}
