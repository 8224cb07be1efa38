/**
 * Lets keyboard users leave a terminal by pressing Esc twice, then Tab or Shift+Tab (WCAG 2.1.2: no keyboard trap). Esc
 * is buffered until the next key, so that leaving doesn't send the shell an incomplete escape sequence.
 *
 * Esc followed by Enter just runs the line, because browser users press Esc to close things. Real bash 5.2 would ring
 * the bell and ignore the Enter (keyseq-timeout doesn't apply to Esc).
 */
export class LeaveKeys {
	private held = 0;

	/**
	 * Handles a key. In the result, `pass` is true if the terminal should get the key, and `first` is any buffered Esc to
	 * send before it.
	 */
	press(key: string): { pass: boolean; first: string } {
		if (key === 'Escape') {
			this.held = Math.min(2, this.held + 1);
			return { pass: false, first: '' };
		}
		if (key === 'Shift' || key === 'Control' || key === 'Alt' || key === 'Meta') return { pass: true, first: '' };
		const held = this.held;
		this.held = 0;
		if (held === 2 && key === 'Tab') return { pass: false, first: '' };
		return { pass: true, first: held === 1 && key !== 'Enter' ? '\x1b' : '' };
	}
}
