import type { SwarmNode } from './objects.ts';

/** The name of a node's machine in the trace and the diagrams. Unlike the hostname, it never changes. */
export const machineOf = (node: SwarmNode | undefined): string | undefined =>
	node?.description?.machine ?? node?.description?.hostname;
