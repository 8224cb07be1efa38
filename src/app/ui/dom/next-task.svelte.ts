/**
 * For what is drawn in a task of its own, so that a key that's pressed in between needn't wait for all of the page. Call it
 * while a component is being made.
 * @returns `isDue` follows `isReady` one task later, and then stays true
 */
export function taskAfter(isReady: () => boolean = () => true): { readonly isDue: boolean } {
	let isDue = $state(false);
	const ready = $derived(isReady());
	$effect(() => {
		if (!ready || isDue) return;
		const timer = setTimeout(() => (isDue = true));
		return () => clearTimeout(timer);
	});
	return {
		get isDue() {
			return isDue;
		}
	};
}

/**
 * For what is redrawn in a task of its own. Call it while a component is being made.
 * @returns `current` follows the value one task later, so it's undefined at first
 */
export function taskBehind<Value>(value: () => Value): { readonly current: Value | undefined } {
	let current = $state.raw<Value>();
	$effect(() => {
		const next = value();
		const timer = setTimeout(() => (current = next));
		return () => clearTimeout(timer);
	});
	return {
		get current() {
			return current;
		}
	};
}
