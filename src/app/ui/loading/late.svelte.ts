import { retried } from './retried.ts';

/** A part of the page that's loaded when it's needed, once for all who need it. */
export class Late<Part extends object> {
	/** undefined until it has been loaded. */
	loaded = $state.raw<Part | undefined>();
	private loading: Promise<Part> | undefined;
	private isAwaited = false;

	constructor(private readonly load: () => Promise<Part>) {}

	/**
	 * The part, if it's there. Otherwise it's requested once the page has been drawn, and then whatever has read this is drawn
	 * again.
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
				// Whoever needs it next asks again.
				this.loading = undefined;
				throw error;
			}
		);
		return this.loading;
	}
}
