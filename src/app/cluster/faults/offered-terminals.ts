import { getContext, setContext } from 'svelte';

const OFFERED = Symbol();

/** Tells the menus in a component into which machines' terminals they may type. Call it while the component is being made. */
export function offerTerminals(machines: () => readonly string[]): void {
	setContext(OFFERED, machines);
}

/** Where nobody says otherwise, they all are. */
export function useOfferedTerminals(): (machine: string) => boolean {
	const machines = getContext<(() => readonly string[]) | undefined>(OFFERED);
	return (machine) => machines?.().includes(machine) ?? true;
}
