import { DEFAULT_ERA } from '../../../src/core/era/era.ts';
import { DEFAULT_NETWORK, numberedMachines, type ScriptedImage } from '../../../src/core/world/cluster-shape.ts';
import type { PageResult } from '../../../src/core/world/outside/page.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';
import { run } from '../../real/replay/play.ts';

export interface SmallSwarm {
	/** Runs a command on the manager, and then advances time by `seconds`. */
	run(command: string, seconds?: number): { stdout: string; stderr: string; code: number };
	/** Like `run`, but returns stdout and stderr as one string. */
	text(command: string, seconds?: number): string;
	/** Returns the notes that Swarmlab itself has shown so far. */
	notes(): string;
	/** Opens a page in the Browser tab. With a body, it sends a form. */
	browse(url: string, body?: string): PageResult;
}

/** Starts a swarm with one manager and the given number of workers. */
export function smallSwarm({ workers = 0, images }: { workers?: number; images?: ScriptedImage[] } = {}): SmallSwarm {
	const world = new World({
		version: RECORDING_VERSION,
		seed: 1,
		era: DEFAULT_ERA,
		cluster: {
			machines: numberedMachines(1, workers),
			formed: true,
			network: DEFAULT_NETWORK,
			...(images && { images })
		},
		lesson: '',
		inputs: [],
		end: 0
	});
	const swarm: SmallSwarm = {
		run(command, seconds = 0) {
			const outcome = run(world, 'mgr1', command);
			world.sim.runUntil(world.sim.now + seconds * 1000);
			return outcome;
		},
		text(command, seconds) {
			const { stdout, stderr } = swarm.run(command, seconds);
			return stdout + stderr;
		},
		browse(url, body) {
			let result: PageResult | undefined;
			world.browse({ url, method: body === undefined ? 'GET' : 'POST', body: body ?? '' }, (page) => (result = page));
			for (let i = 0; i < 100 && !result; i++) world.sim.runUntil(world.sim.now + 100);
			return result!;
		},
		notes: () => world.sim.notes.all().join('\n')
	};
	return swarm;
}
