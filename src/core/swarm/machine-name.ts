import type { SwarmNode } from './objects.ts';

/** Returns the name of a node's machine, as used in the trace and diagrams. Unlike the hostname, it never changes. */
export const machineOf = (node: SwarmNode | undefined): string | undefined =>
	node?.description?.machine ?? node?.description?.hostname;
