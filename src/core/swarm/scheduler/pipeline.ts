import type { Refusal } from '../../trace-events.ts';
import type { Network, Task } from '../objects.ts';
import { createFilters, type Filter } from './filters.ts';
import type { NodeInfo } from './nodes.ts';
import type { VolumeSet } from './volumes.ts';

/**
 * Runs the scheduler's filters and counts how many nodes each rejects. The counts are reset whenever a node passes, so
 * `explain` only covers the nodes tried since then.
 *
 * Source: swarmkit manager/scheduler/pipeline.go.
 */
export class Pipeline {
	private readonly checks: { filter: Filter; enabled: boolean; refused: number }[];

	constructor(
		networkById: (id: string) => Network | undefined,
		readonly volumes: VolumeSet
	) {
		this.checks = createFilters(networkById, volumes).map((filter) => ({ filter, enabled: false, refused: 0 }));
	}

	setTask(task: Task): void {
		for (const check of this.checks) {
			check.enabled = check.filter.setTask(task);
			check.refused = 0;
		}
	}

	/** Returns true if the node passes all filters, and updates the rejection counts. */
	process(info: NodeInfo): boolean {
		for (const check of this.checks) {
			if (check.enabled && !check.filter.check(info)) {
				check.refused++;
				return false;
			}
		}
		for (const check of this.checks) check.refused = 0;
		return true;
	}

	/** Returns all reasons for rejecting the node, in the filters' order, without updating the rejection counts. */
	refusalsOf(info: NodeInfo): Refusal[] {
		return this.checks.flatMap(({ enabled, filter }) => (enabled && !filter.check(info) ? filter.refusal(info) : []));
	}

	/** Describes why nodes were rejected, with the most common reason first. Returns '' if none were rejected. */
	explain(): string {
		return this.checks
			.filter(({ refused }) => refused > 0)
			.sort((a, b) => b.refused - a.refused)
			.map(({ filter, refused }) => filter.explain(refused))
			.join('; ');
	}
}
