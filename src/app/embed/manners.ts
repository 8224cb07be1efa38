/**
 * The page around the frame scrolls on when the pointer comes over it. A terminal takes the wheel once it has the focus, and
 * everything else that scrolls once the reader has clicked into the frame (`data-used`, see Embed.svelte).
 */
export function passWheelOn(): void {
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

/** Readers only watch: their keys don't reach a terminal, and the lesson's commands and files can't be clicked. */
export function refuseTyping(): void {
	const refuse = (event: Event): void => {
		const isTab = event instanceof KeyboardEvent && event.key === 'Tab';
		if (!(event.target as Element).closest(event.type === 'click' ? '.command, .file-card' : '.xterm')) return;
		event.stopImmediatePropagation();
		if (!isTab) event.preventDefault();
	};
	for (const type of ['keydown', 'keypress', 'beforeinput', 'paste', 'click'])
		addEventListener(type, refuse, { capture: true });
}
