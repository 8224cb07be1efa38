/**
 * Prevents the frame from trapping the host page's scrolling. A terminal only handles the wheel while it's focused, and
 * other panes only while the frame is focused (`data-used`).
 */
export function allowHostScrolling(): void {
	addEventListener(
		'wheel',
		(event) => {
			const terminal = (event.target as Element).closest('.xterm');
			if (terminal && !terminal.contains(document.activeElement)) event.stopPropagation();
		},
		{ capture: true, passive: true }
	);
	const follow = (): void => void document.documentElement.toggleAttribute('data-used', document.hasFocus());
	addEventListener('focus', follow);
	addEventListener('blur', follow);
	follow();
}

/** Enforces the `readonly` option by blocking terminal input and clicks on the lesson's commands and files. */
export function blockInput(): void {
	const refuse = (event: Event): void => {
		const isTab = event instanceof KeyboardEvent && event.key === 'Tab';
		if (!(event.target as Element).closest(event.type === 'click' ? '.command, .file-card' : '.xterm')) return;
		if ((event.target as Element).closest('.all-output')) return;
		event.stopImmediatePropagation();
		if (!isTab) event.preventDefault();
	};
	for (const type of ['keydown', 'keypress', 'beforeinput', 'paste', 'click'])
		addEventListener(type, refuse, { capture: true });
}
