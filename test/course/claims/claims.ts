import type { World } from '../../../src/core/world/world.ts';

/** Compares a value in a diagram with the simulation's. `kind` labels the comparison in the printed counts, such as "ports". */
export type Compare = (kind: string, what: string, shown: unknown, actual: unknown) => void;

/**
 * Checks one diagram against engines, stores and the network, without running a command or changing anything. It receives the
 * world before the first action, so it can add listeners.
 * @returns the check, which is called every few virtual seconds and after each command
 */
export type Claims = (world: World, compare: Compare) => () => void;
