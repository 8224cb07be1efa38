import { once } from 'node:events';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { bundled } from '../bundled.ts';
import { Linker } from './linker.ts';
import type { Needed, Rehearsal } from './play.ts';
import type { Definition, Program } from './program.ts';
import type { Scenario } from './scenarios.ts';

/** Plays scenarios with the worker's code. @returns for each stage of each, the definitions that were needed until its end */
export async function rehearse({ definitions }: Program, scenarios: readonly Scenario[]): Promise<Set<Definition>[][]> {
	// Nothing has a number that's in the same file as its owner.
	const groups = [definitions.filter(({ owner }) => !owner), definitions.filter(({ owner }) => owner)];
	const linker = new Linker(groups);
	const { numbered, counts } = linker;
	function numberOf(wanted: string): number {
		const number = numbered.findIndex(({ name, module }) => name === wanted && module.includes('app/worker/'));
		if (number < 0) throw new Error(`the worker has no ${wanted}`);
		return number;
	}
	const workerData: Rehearsal = {
		scripts: groups.map((_, file) => linker.file(file)),
		counts,
		entries: { Driver: numberOf('Driver'), makersOf: numberOf('makersOf') },
		scenarios
	};
	const player = await bundled(join(import.meta.dirname, 'play.ts'), { target: 'node20' });
	const url = new URL(`data:text/javascript;base64,${Buffer.from(player).toString('base64')}`);
	const [needed] = (await once(new Worker(url, { workerData, execArgv: [] }), 'message')) as [Needed];
	return needed.map((stages) => stages.map((numbers) => new Set(numbers.map((number) => numbered[number]!))));
}
