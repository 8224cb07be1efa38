import type { Catalog, Needs } from '../../app/worker/files/catalog.ts';
import { groupByUse } from './group.ts';
import { Linker } from './linker.ts';
import type { Definition, Program } from './program.ts';
import type { Scenario } from './scenarios.ts';

/** What talks to the page is always there, so that it can say when a file is missing. */
const ALWAYS = /^app\/worker\/|comlink/;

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
): Omit<Catalog, 'names'> & { scripts: string[] } {
	const forPrompt = needed[0]!.at(-1)!;
	const own = new Set(definitions.filter((definition) => ALWAYS.test(definition.module) || forPrompt.has(definition)));
	const uses = scenarios.flatMap(({ stages }, i) =>
		stages.map(({ weight }, stage) => ({ weight, definitions: needed[i]![stage]! }))
	);
	const others = definitions.filter((definition) => !own.has(definition));
	const groups = [[...own], ...groupByUse(others, uses)];
	const linker = new Linker(groups, finish);
	const scripts = groups.map((_, file) => linker.file(file, file === 0 ? start : []));

	function filesFor(stages: readonly ReadonlySet<Definition>[]): Needs {
		const [first = [], all = []] = stages.map((stage) =>
			groups.flatMap((group, file) => (file > 0 && group.some((definition) => stage.has(definition)) ? file : []))
		);
		return [first, all.filter((file) => !first.includes(file))];
	}
	const needs = scenarios.flatMap(({ key }, i) => (key === undefined ? [] : [[key, filesFor(needed[i]!)] as const]));
	return { scripts, counts: linker.counts, needs: Object.fromEntries(needs) };
}
