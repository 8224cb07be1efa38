/** A common interface for driving Chromium, Firefox and WebKit. */
export interface Visitor {
	open(url: string): Promise<void>;
	reload(): Promise<void>;
	/** Calls a function in the page. It's sent as text, so it can only use its arguments. */
	ask<A extends unknown[], R>(question: (...args: A) => R, ...args: A): Promise<Awaited<R>>;
	/** Clicks the first matching element. `frame` is the selector of its frame. */
	click(selector: string, frame?: string): Promise<void>;
	/** Types into whatever has the focus. '\n' is the Enter key. */
	type(text: string): Promise<void>;
	/** Returns a screenshot as PNG. */
	picture(): Promise<Buffer>;
	close(): Promise<void>;
}
