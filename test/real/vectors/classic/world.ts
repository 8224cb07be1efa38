import type { Dialect } from '../../../../src/core/classic/dialect.ts';
import { classicShape, type ClusterShape } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../../src/core/world/recording.ts';
import { World, type RunResult } from '../../../../src/common/eager-world.ts';

/** How long to wait for a command to finish, in virtual time. */
const PATIENCE_MS = 180_000;

/** A simulated cluster for standalone Swarm, with helpers to run commands on its machines. */
export class ClassicWorld {
	readonly world: World;

	/** @param labels additional labels for all engines */
	constructor(dialect: Dialect, labels: readonly string[] = []) {
		this.world = new World({
			version: RECORDING_VERSION,
			seed: 1,
			era: '1.12.0-rc1',
			cluster: benchShape(dialect, labels),
			lesson: '',
			inputs: [],
			end: 0
		});
	}

	/** Runs a command. Returns undefined if it's still running after `patienceMs` of virtual time. */
	run(machine: string, command: string, patienceMs = PATIENCE_MS): RunResult | undefined {
		let result: RunResult | undefined;
		this.world.run(machine, command, (done) => (result = done));
		const limit = this.world.sim.now + patienceMs;
		while (!result) {
			const next = this.world.sim.nextAt();
			if (next === undefined || next > limit) break;
			this.world.sim.step();
		}
		return result;
	}

	wait(ms: number): void {
		this.world.sim.runUntil(this.world.sim.now + ms);
	}

	/** Returns a command's stdout and stderr. Throws if the command doesn't finish. */
	text(machine: string, command: string): string {
		const result = this.run(machine, command);
		if (!result) throw new Error(`still running: ${command}`);
		return result.stdout + result.stderr;
	}

	/** Starts a manager for the first `nodes` engines, and points the laptop's docker client at it. */
	manage(options = '', nodes = 3): void {
		this.manageAt(`nodes://${ADDRESSES.slice(0, nodes).join(',')}`, options);
	}

	manageAt(url: string, options: string): void {
		const { classic } = this.world.recording().cluster;
		const discovery = classic === 'rc1' ? `--discovery ${url} ${options}` : `${options} ${url}`;
		this.run('swarm', `swarm manage -H tcp://192.168.0.40:4000 ${discovery} > /tmp/manage.log 2>&1 &`);
		this.wait(2000);
		this.run('laptop', 'export DOCKER_HOST=tcp://192.168.0.40:4000');
	}
}

export const ADDRESSES = ['192.168.0.42:2375', '192.168.0.43:2375', '192.168.0.44:2375'] as const;

/** Returns the lessons' standalone Swarm cluster, with the machine names and labels that Swarm's own tests use. */
function benchShape(dialect: Dialect, more: readonly string[]): ClusterShape {
	const shape = classicShape(dialect);
	const machines = shape.machines.map((machine) => {
		const number = /^node-(\d)$/.exec(machine.name)?.[1];
		if (number === undefined) return machine;
		const at = Number(number) - 1;
		const labels = [...(machine.labels ?? []), `foo=${'abc'[at]!}`, ...more];
		return { ...machine, name: `node-${at}`, labels };
	});
	return { ...shape, machines };
}
