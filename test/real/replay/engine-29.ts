import { join } from 'node:path';
import { playStep } from '../../../src/cli/play-script.ts';
import { looseShape, parseScript } from '../../../src/cli/script.ts';
import { World } from '../../../src/common/eager-world.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { compare, type Comparison } from './compare.ts';
import { comparedLines } from './play.ts';
import { RECORDINGS } from './recording-files.ts';
import { readLines } from './recording-lines.ts';

const NAME = 'engine-29';

/** The recording has no times. These commands, by number, show what an earlier one has started in the background. */
const AFTER_A_PAUSE: readonly number[] = [18, 58, 85, 113, 121];
const PAUSE_MS = 15_000;

/** Plays the recording of Docker 29.5.2 in order, and compares each command's output and exit code. */
export function replayEngine29(): (Comparison & { command: string })[] {
	const cluster = looseShape(['mgr1', 'wrk1', 'wrk2']);
	const world = new World({ version: RECORDING_VERSION, seed: 1, era: '29', cluster, lesson: '', inputs: [], end: 0 });
	return readLines(join(RECORDINGS, NAME), 'first-steps', 0, Infinity).map(
		({ seq, node, cmd = '', stdout, stderr, exit }) => {
			if (AFTER_A_PAUSE.includes(seq)) world.sim.runUntil(world.sim.now + PAUSE_MS);
			const { played, problem } = playStep(parseScript(`${node}$ ${cmd}`)[0]!, () => world, NAME);
			if (problem !== undefined) throw new Error(`${cmd}: ${problem}`);
			const { result } = played[0]!;
			const real = comparedLines(cmd, { stdout, stderr, code: Number(exit) });
			// The recording has a placeholder instead of each token's random part.
			const ours = comparedLines(cmd, result).map((line) => line.replace('SWMTKN-1-', '$&TOKEN'));
			return { command: `${NAME} ${seq} ${node}$ ${cmd}`, ...compare({ real, ours }) };
		}
	);
}
