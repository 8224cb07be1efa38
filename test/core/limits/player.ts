// Runs in a subprocess of oversized.long.test.ts, and executes each command line on a new swarm.
import { runToEnd } from '../../../src/cli/run-to-end.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';
import { answerQuestions } from '../../support/capped.ts';

export interface Played {
	outcome: string;
	/** The output of a follow-up command, which shows whether the machine is still usable. */
	afterwards: string;
}

function play(line: string): Played {
	const cluster = { machines: numberedMachines(1, 0), formed: true, network: DEFAULT_NETWORK };
	const world = new World({
		version: RECORDING_VERSION,
		seed: 1,
		era: '28.2',
		cluster,
		lesson: '',
		inputs: [],
		end: 0
	});
	const outcomeOf = (command: string): string => {
		const result = runToEnd(world, 'mgr1', command);
		return result ? `${result.stdout}${result.stderr}exit ${result.code}` : 'still running';
	};
	const outcome = outcomeOf(line);
	world.sim.runUntil(world.sim.now + 10_000);
	return { outcome, afterwards: outcomeOf('docker node ls --format {{.Hostname}}') };
}

await answerQuestions(play);
