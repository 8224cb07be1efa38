/** Detects the detach key sequence in terminal input, buffering partial matches. Source: moby/term proxy.go. */
export class DetachDetector {
	private held = '';

	constructor(private readonly keys: string) {}

	/** Returns the input to forward to the container, or undefined once the whole detach sequence has been typed. */
	pass(text: string): string | undefined {
		let passed = '';
		for (const key of text) {
			if (key !== this.keys[this.held.length]) {
				passed += this.held;
				this.held = '';
				if (key !== this.keys[0]) {
					passed += key;
					continue;
				}
			}
			this.held += key;
			if (this.held === this.keys) return undefined;
		}
		return passed;
	}
}
