import { EXTRACT, type Catalog, type Needs } from '../../app/worker/files/catalog.ts';
import { groupByUse } from './group.ts';
import { Linker } from './linker.ts';
import type { Definition, Program } from './program.ts';
import type { Scenario } from './scenarios.ts';

/** What talks to the page is always there, so that it can say when a file is missing. */
const ALWAYS = /^app\/worker\/|comlink/;
/** No key should wait for a file, so these functions come with all their branches. */
const EDITING = /^core\/shell\/(line|line-display|keys)\.ts/;

/** A branch is usual if this share of the scenarios with its function need it. */
const USUAL = 0.4;

/** The catalog, but the names have no hashes yet. */
export interface Split extends Catalog {
	scripts: string[];
}

/**
 * Decides which files the worker has, and writes them.
 * @param needed for each stage of each scenario
 * @param finish makes a script small
 */
export function split(
	{ definitions, start }: Program,
	scenarios: readonly Scenario[],
	needed: readonly (readonly ReadonlySet<Definition>[])[],
	finish: (script: string) => string
): Split {
	const forPrompt = needed[0]!.at(-1)!;
	const isOwn = (one: Definition): boolean =>
		ALWAYS.test(one.module) || forPrompt.has(one) || (EDITING.test(one.module) && isBranchOfOwn(one));
	const isBranchOfOwn = ({ owner }: Definition): boolean => owner?.kind === 'function' && isOwn(owner);
	const own = new Set(definitions.filter(isOwn));
	const uses = scenarios.flatMap(({ stages }, i) =>
		stages.map(({ weight }, stage) => ({ weight, definitions: needed[i]![stage]! }))
	);
	const others = definitions.filter((definition) => !own.has(definition));
	const groups = [[...own], ...groupByUse(others, uses)];
	const names = groups.map(() => 'sim.js');
	const extracts: ReadonlySet<Definition>[] = [];
	const filesWith = (wanted: ReadonlySet<Definition>): number[] =>
		groups.flatMap((group, file) => (file > 0 && group.some((definition) => wanted.has(definition)) ? file : []));

	const wholes = needed.map((stages) => stages.at(-1)!);
	const countOf = (definition: Definition): number => wholes.filter((whole) => whole.has(definition)).length;
	const usual = others.filter((one) => one.owner && countOf(one) >= Math.max(2, USUAL * countOf(one.owner)));

	/** Which branches a learner comes to also depends on their timing. */
	function withUsual(played: ReadonlySet<Definition>): Set<Definition> {
		const all = new Set(played);
		for (const definition of usual) if (all.has(definition.owner!)) all.add(definition);
		return all;
	}

	function needsOf({ key, hasExtracts }: Scenario, stages: readonly ReadonlySet<Definition>[]): Needs {
		const [first, all] = [stages[0]!, stages.at(-1)!];
		const early = filesWith(first);
		if (!hasExtracts) return [early, filesWith(all).filter((file) => !early.includes(file))];
		function extractOf(wanted: readonly Definition[]): number[] {
			if (wanted.length === 0) return [];
			extracts.push(new Set(wanted));
			return [names.push(`${EXTRACT}-${key!}.js`) - 1];
		}
		const likely = withUsual(all);
		const missing = others.filter((definition) => likely.has(definition));
		return [extractOf(missing.filter((one) => first.has(one))), extractOf(missing.filter((one) => !first.has(one)))];
	}
	const needs = scenarios.flatMap((scenario, i) =>
		scenario.key === undefined ? [] : [[scenario.key, needsOf(scenario, needed[i]!)] as const]
	);
	const linker = new Linker(groups, finish, extracts);
	return {
		names,
		counts: linker.counts,
		sources: extracts.map(filesWith),
		needs: Object.fromEntries(needs),
		scripts: names.map((_, file) => linker.file(file, file === 0 ? start : []))
	};
}
