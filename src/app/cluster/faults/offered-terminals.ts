import { getContext, setContext } from 'svelte';

const OFFERED = Symbol();

/**
 * Restricts the terminals in which descendant menus may run commands. Must be called during component initialisation.
 */
export function offerTerminals(machines: () => readonly string[]): void {
	setContext(OFFERED, machines);
}

/**
 * Returns a function that checks whether menus may run commands in a machine's terminal. By default, all terminals are
 * allowed.
 */
export function useOfferedTerminals(): (machine: string) => boolean {
	const machines = getContext<(() => readonly string[]) | undefined>(OFFERED);
	return (machine) => machines?.().includes(machine) ?? true;
}
