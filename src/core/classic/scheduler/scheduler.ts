import { DIALECTS, type Dialect } from '../dialect.ts';
import { SwarmError } from '../error.ts';
import type { Rng } from '../../sim/rng.ts';
import { affinity, constraint, whitelist } from './expression-filters.ts';
import type { Filter } from './filter.ts';
import type { SchedulerNode, Requirements } from './node.ts';
import { containerslots, dependency, health, port } from './resource-filters.ts';
import { STRATEGIES, type Ranked, type Strategy } from './strategies.ts';

const FILTERS: readonly Filter[] = [health, port, containerslots, dependency, affinity, constraint, whitelist];

/** The results of one scheduling pass, recorded for the diagram. */
export interface Pass {
	soft: boolean;
	/** Names of the nodes left after each filter. */
	filters: { name: string; left: string[] }[];
	/** The remaining nodes, best first. */
	ranking: { name: string; weight: number | undefined }[];
	/** The error message, or '' if a node was found. */
	error: string;
}

export interface Decision {
	passes: Pass[];
	ranked: SchedulerNode[];
	error: SwarmError | undefined;
}

/** @throws SwarmError */
export function filtersNamed(names: readonly string[]): Filter[] {
	return names.map((name) => {
		const filter = FILTERS.find((candidate) => candidate.name === name);
		if (!filter) throw new SwarmError('filter not supported');
		return filter;
	});
}

/** @throws SwarmError */
export function strategyNamed(name: string, dialect: Dialect): Strategy {
	if (!DIALECTS[dialect].strategies.includes(name)) throw new SwarmError('strategy not supported');
	if (dialect === 'rc1') return name === 'random' ? STRATEGIES['random rc1'] : STRATEGIES['binpacking rc1'];
	return name === 'spread' ? STRATEGIES.spread : name === 'random' ? STRATEGIES.random : STRATEGIES.binpack;
}

/** Selects a node by filtering and then ranking. If no node qualifies, it retries without the soft expressions. */
export class Scheduler {
	constructor(
		readonly dialect: Dialect,
		readonly filters: readonly Filter[],
		readonly strategy: Strategy,
		/** If true, errors mention invalid expressions, as in Swarm 1.2.7 and later. */
		readonly namesBadExpressions = false
	) {}

	select(nodes: readonly SchedulerNode[], requirements: Requirements, rng: Rng): Decision {
		const passes: Pass[] = [];
		let error: SwarmError | undefined;
		for (const soft of this.dialect === 'rc1' ? [true] : [true, false]) {
			const pass: Pass = { soft, filters: [], ranking: [], error: '' };
			passes.push(pass);
			try {
				return {
					passes,
					ranked: this.runPass(nodes, requirements, soft, rng, pass).map(({ node }) => node),
					error: undefined
				};
			} catch (caught) {
				if (!(caught instanceof SwarmError)) throw caught;
				error = caught;
				pass.error = caught.message;
			}
		}
		return { passes, ranked: [], error };
	}

	private runPass(
		nodes: readonly SchedulerNode[],
		requirements: Requirements,
		soft: boolean,
		rng: Rng,
		pass: Pass
	): Ranked[] {
		const left = this.filter(nodes, requirements, soft, pass);
		if (left.length === 0 && this.dialect !== 'rc1') throw new SwarmError('No nodes available in the cluster');
		const ranked = this.strategy(requirements, left, rng);
		pass.ranking = ranked.map(({ node, weight }) => ({ name: node.name, weight }));
		return ranked;
	}

	/** @throws SwarmError */
	filter(nodes: readonly SchedulerNode[], requirements: Requirements, soft: boolean, pass?: Pass): SchedulerNode[] {
		let left = [...nodes];
		for (const filter of this.filters) {
			try {
				left = filter.accept(requirements, left, { dialect: this.dialect, soft });
			} catch (error) {
				if (!(error instanceof SwarmError)) throw error;
				pass?.filters.push({ name: filter.name, left: [] });
				if (this.dialect === 'rc1' || filter.name === 'health') throw error;
				throw new SwarmError(
					`Unable to find a node that satisfies the following conditions ${this.conditionsUpTo(filter, requirements)}`
				);
			}
			pass?.filters.push({ name: filter.name, left: left.map(({ name }) => name) });
		}
		return left;
	}

	/** Lists the conditions of each filter up to and including `last`, one filter per line. */
	private conditionsUpTo(last: Filter, requirements: Requirements): string {
		let text = '';
		for (const filter of this.filters) {
			try {
				const conditions = filter.conditions(requirements);
				if (conditions.length > 0) text += `\n[${conditions.join(' ')}]`;
			} catch (error) {
				if (!(error instanceof SwarmError)) throw error;
				if (this.namesBadExpressions) text += `\nerror from ${filter.name} filter: ${error.message}`;
			}
			if (filter === last) break;
		}
		return text;
	}
}
