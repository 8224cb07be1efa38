import type { EraId } from '../../../../src/core/era/era.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';

export interface ProjectMachine {
	/** Runs a script to completion. @returns its stdout and stderr */
	run(script: string): string;
	/** Presses keys on the terminal, waits for `seconds`, and returns the new output. */
	press(keys: string, seconds: number): string;
	/** Runs a command on the terminal, for ten seconds. @returns its output, without the prompts around it */
	type(command: string): string;
	/** Returns the notes that Swarmlab itself has shown. */
	notes(): string[];
}

/** Starts a single-node swarm that has the alpine image. Its shells start in the project's directory. */
export function startProjectMachine(era: EraId, directory = '/root/shop'): ProjectMachine {
	const cluster = { machines: numberedMachines(1, 0), formed: true, network: DEFAULT_NETWORK };
	const world = new World({ version: RECORDING_VERSION, seed: 1, era, cluster, lesson: '', inputs: [], end: 0 });
	const { sim } = world;
	const terminal = world.terminal('mgr1');
	let shown = '';
	terminal.onOutput((text) => (shown += text));
	terminal.resize(80, 24);
	const machine: ProjectMachine = {
		run(script) {
			let output: string | undefined;
			world.run('mgr1', script, ({ stdout, stderr }) => (output = stdout + stderr));
			while (output === undefined) sim.step();
			return output;
		},
		press(keys, seconds) {
			shown = '';
			terminal.input(keys);
			sim.runUntil(sim.now + seconds * 1000);
			return shown;
		},
		type(command) {
			const all = machine.press(`${command}\r`, 10);
			return all.slice(all.indexOf('\n') + 1, all.lastIndexOf('\n') + 1);
		},
		notes: () => sim.notes.all()
	};
	machine.run(`docker pull -q alpine; mkdir -p ${directory}; cd ${directory}`);
	machine.type(`cd ${directory}`);
	return machine;
}
