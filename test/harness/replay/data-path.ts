import { join } from 'node:path';
import { playStep } from '../../../src/cli/play-script.ts';
import { looseShape, parseScript } from '../../../src/cli/script.ts';
import { World } from '../../../src/common/eager-world.ts';
import type { EraId } from '../../../src/core/era/era.ts';
import type { ClusterShape } from '../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { RECORDINGS } from './recording-files.ts';
import { readLines } from './recording-lines.ts';

/** The folder with recordings from the emulated lab. */
export const DATA_PATH = join(RECORDINGS, 'data-path');

const shape = looseShape(['mgr1', 'wrk1', 'wrk2']);

/** The machines on which the data path is recorded and replayed. The link to wrk2 only carries 1400 bytes. */
export const RECORDED_CLUSTER: ClusterShape = {
	...shape,
	machines: shape.machines.map((machine) => (machine.name === 'wrk2' ? { ...machine, mtu: 1400 } : machine))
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
export function replayDataPath(name: string, era: EraId): Replayed[] {
	const cluster = RECORDED_CLUSTER;
	const world = new World({ version: RECORDING_VERSION, seed: 1, era, cluster, lesson: '', inputs: [], end: 0 });
	// The lab's machines begin with their images, and `docker run` would print its download.
	for (const machine of cluster.machines)
		playStep(parseScript(`${machine.name}$ docker pull busybox`)[0]!, () => world, name);
	return readLines(DATA_PATH, name, 0, Infinity).flatMap(({ cmd, node, what, stdout, exit }) => {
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
