import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { bundled } from '../bundled.ts';
import { Linker } from './linker.ts';
import type { Needed, Rehearsal } from './play.ts';
import type { Definition, Program } from './program.ts';
import type { Scenario } from './scenarios.ts';

/** Plays scenarios with the worker's code. @returns for each stage of each, the definitions that were needed until its end */
export async function rehearse(
	{ definitions }: Program,
	scenarios: readonly Scenario[],
	cacheFolder: string
): Promise<Set<Definition>[][]> {
	// Nothing has a number that's in the same file as its owner.
	const depthOf = ({ owner }: Definition): number => (owner ? 1 + depthOf(owner) : 0);
	const groups = [0, 1].map((file) => definitions.filter((definition) => depthOf(definition) % 2 === file));
	const linker = new Linker(groups);
	const { numbered, counts } = linker;
	function numberOf(wanted: string, file: string): number {
		const number = numbered.findIndex(
			({ name, module }) => name.replace(/\$\d+$/, '') === wanted && module.endsWith(file)
		);
		if (number < 0) throw new Error(`the worker has no ${wanted} from ${file}`);
		return number;
	}
	const workerData: Rehearsal = {
		scripts: groups.map((_, file) => linker.file(file)),
		counts,
		entries: {
			Driver: numberOf('Driver', 'worker/driver.ts'),
			makersOf: numberOf('makersOf', 'worker/makers.ts'),
			measure: numberOf('measure', 'experiment/measure.ts')
		},
		scenarios
	};
	const player = await bundled(join(import.meta.dirname, 'play.ts'), { target: 'node20' });
	const key = createHash('sha256').update(player).update(JSON.stringify(workerData)).digest('hex');
	const needed = await cached(join(cacheFolder, 'rehearsal.txt'), key, async () => {
		const url = new URL(`data:text/javascript;base64,${Buffer.from(player).toString('base64')}`);
		const [result] = (await once(new Worker(url, { workerData, execArgv: [] }), 'message')) as [Needed];
		return result;
	});
	return needed.map((stages) => stages.map((numbers) => new Set(numbers.map((number) => numbered[number]!))));
}

/** Playing takes longer than the rest of a build, and most changes don't concern the worker. */
async function cached(file: string, key: string, make: () => Promise<Needed>): Promise<Needed> {
	const known = existsSync(file) ? readFileSync(file, 'utf8') : '';
	// The key comes last, so a file that has it is complete.
	if (known.endsWith(key)) return JSON.parse(known.slice(0, -key.length)) as Needed;
	const needed = await make();
	mkdirSync(dirname(file), { recursive: true });
	writeFileSync(file, JSON.stringify(needed) + key);
	return needed;
}
