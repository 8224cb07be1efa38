import { join } from 'node:path';
import { playStep } from '../../../src/cli/play-script.ts';
import { parseScript } from '../../../src/cli/script.ts';
import { World } from '../../../src/common/eager-world.ts';
import type { EraId } from '../../../src/core/era/era.ts';
import { DEFAULT_NETWORK, type ClusterShape, type MachineShape } from '../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { RECORDINGS } from './recording-files.ts';
import { readLines } from './recording-lines.ts';

/** The machines and the Docker version on which a set of scripts is recorded and replayed. */
interface Setup {
	cluster: ClusterShape;
	era: EraId;
}

function shape(formed: boolean, ...machines: MachineShape[]): ClusterShape {
	return { machines, formed, network: DEFAULT_NETWORK };
}

/** The sets of scripts, by the name of their folder in test/real/lab/recorder and in test/real/recordings. */
export const SCRIPT_SETS: Readonly<Record<string, Setup>> = {
	'data-path': {
		cluster: shape(
			false,
			{ name: 'mgr1', role: 'manager', host: 1 },
			{ name: 'wrk1', role: 'worker', host: 2 },
			{ name: 'wrk2', role: 'worker', host: 3, mtu: 1400 }
		),
		era: '28.2'
	},
	pairs: {
		cluster: shape(true, { name: 'mgr1', role: 'manager', host: 1 }, { name: 'wrk1', role: 'worker', host: 4 }),
		era: '20.10'
	}
};

/** Matches the lines of `iptables -S` that belong to the lab's own chains. */
const FAULT_RULES = /^.* LAB-(IN|OUT)\n/gm;

interface Replayed {
	/** The command with its prompt. */
	command: string;
	/** The standard output and exit code. Scripts print what varies, such as timings, to standard error. */
	real: string;
	simulated: string;
	/** All notes so far, because each one only appears once, and the command's error output. */
	notes: string;
}

/** Plays a recording's commands, faults and waits in the simulation. */
export function replayScript(set: string, name: string): Replayed[] {
	const { cluster, era } = SCRIPT_SETS[set]!;
	const world = new World({ version: RECORDING_VERSION, seed: 1, era, cluster, lesson: '', inputs: [], end: 0 });
	// The lab's machines begin with their images, and `docker run` would print its download.
	for (const machine of cluster.machines)
		playStep(parseScript(`${machine.name}$ docker pull busybox`)[0]!, () => world, name);
	return readLines(join(RECORDINGS, set), name, 0, Infinity).flatMap(({ cmd, node, what, stdout, exit }) => {
		const command = what ?? `${node}$ ${cmd!.replaceAll('\n', '\n> ')}`;
		const { played, problem } = playStep(parseScript(command)[0]!, () => world, name);
		if (problem !== undefined) throw new Error(`${command}: ${problem}`);
		if (cmd === undefined) return [];
		const { result } = played[0]!;
		const notes = [...world.sim.notes.all(), result.stderr].join('\n');
		return {
			command,
			real: `${stdout.replace(FAULT_RULES, '')}exit ${exit}`,
			simulated: `${result.stdout}exit ${result.code}`,
			notes
		};
	});
}
