import type { Dialect } from '../dialect.ts';
import type { SchedulerNode, Requirements } from './node.ts';

export interface FilterContext {
	dialect: Dialect;
	/** True in the first scheduling pass, which also enforces soft expressions. */
	soft: boolean;
}

/** A scheduler filter, which removes nodes that can't run a container. */
export interface Filter {
	name: string;
	/**
	 * Returns the nodes that pass the filter.
	 * @throws SwarmError if no node passes or an expression is invalid
	 */
	accept(requirements: Requirements, nodes: readonly SchedulerNode[], context: FilterContext): SchedulerNode[];
	/**
	 * Returns the conditions that this filter checks, for use in error messages.
	 * @throws SwarmError if an expression is invalid
	 */
	conditions(requirements: Requirements): string[];
}
