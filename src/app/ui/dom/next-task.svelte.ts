/**
 * Defers rendering to a later task, so that keystrokes can be handled in between. Must be called during component
 * initialisation.
 * @returns an object whose `isDue` becomes true one task after `isReady` does, and then stays true
 */
export function deferredFlag(isReady: () => boolean = () => true): { readonly isDue: boolean } {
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
 * Delays a reactive value by one task. Must be called during component initialisation.
 * @returns an object whose `current` is the delayed value, initially undefined
 */
export function deferredValue<Value>(value: () => Value): { readonly current: Value | undefined } {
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
