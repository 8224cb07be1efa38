import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { bundled } from '../bundled.ts';
import { Linker } from './linker.ts';
import type { Needed, Rehearsal } from './play.ts';
import type { Definition, Program } from './program.ts';
import type { Scenario } from './scenarios.ts';

const MOST_THREADS = 4;

/** Plays scenarios with the worker's code. @returns for each stage of each, the definitions that were needed until its end */
export async function rehearse({ definitions }: Program, scenarios: readonly Scenario[]): Promise<Set<Definition>[][]> {
	// Nothing has a number that's in the same file as its owner.
	const depthOf = ({ owner }: Definition): number => (owner ? 1 + depthOf(owner) : 0);
	const groups = [0, 1].map((file) => definitions.filter((definition) => depthOf(definition) % 2 === file));
	const linker = new Linker(groups);
	const { numbered, counts } = linker;
	function numberOf(wanted: string, file: string): number {
		const number = numbered.findIndex(
			({ name, module, owner }) => !owner && name.replace(/\$\d+$/, '') === wanted && module.endsWith(file)
		);
		if (number < 0) throw new Error(`the worker has no ${wanted} from ${file}`);
		return number;
	}
	const rehearsal: Omit<Rehearsal, 'scenarios'> = {
		scripts: groups.map((_, file) => linker.file(file)),
		counts,
		entries: {
			Driver: numberOf('Driver', 'worker/driver.ts'),
			makersOf: numberOf('makersOf', 'worker/makers.ts'),
			measure: numberOf('measure', 'experiment/measure.ts')
		}
	};
	const player = await bundled(join(import.meta.dirname, 'play.ts'), { target: 'node20' });
	const url = new URL(`data:text/javascript;base64,${Buffer.from(player).toString('base64')}`);
	const threads = Math.min(availableParallelism(), MOST_THREADS);
	const results = await Promise.all(
		Array.from({ length: threads }, async (_, thread) => {
			const workerData: Rehearsal = { ...rehearsal, scenarios: scenarios.filter((_, i) => i % threads === thread) };
			const [needed] = (await once(new Worker(url, { workerData, execArgv: [] }), 'message')) as [Needed];
			return needed;
		})
	);
	return scenarios.map((_, i) =>
		results[i % threads]!.shift()!.map((numbers) => new Set(numbers.map((number) => numbered[number]!)))
	);
}
