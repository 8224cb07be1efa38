import type { World } from '../../../src/core/world/world.ts';

/** Compares what a diagram shows with what the simulation has. `kind` is a plural for the tally, such as "ports". */
export type Compare = (kind: string, what: string, shown: unknown, actual: unknown) => void;

/**
 * Checks one diagram against engines, stores and the network, without running a command or changing anything.
 * It's given a world before anything is done there, and can listen to it.
 * @returns what's called between two events: every few virtual seconds, and after each command
 */
export type Claims = (world: World, compare: Compare) => () => void;
