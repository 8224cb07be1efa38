import { invariant } from '../../sim/invariant.ts';
import type { Net } from '../../sim/net/net.ts';
import type { Host } from '../../sim/net/host.ts';
import type { Rng } from '../../sim/rng.ts';
import type { Scope } from '../../sim/scope.ts';
import type { Sim } from '../../sim/sim.ts';
import type { ContainerRoutes } from './container-net.ts';
import type { CommandTable } from '../engine-context.ts';
import type { MachineMemory } from './memory.ts';
import { containerModule } from '../daemon/lazy.ts';
import type { ContainerInstance, RuntimeSpec, Output } from './container-instance.ts';

/**
 * Simulates containerd and runc on one machine. Containers keep running if the daemon crashes, and their exit codes are
 * kept for the next daemon.
 */
export class Runtime {
	readonly instances = new Map<string, ContainerInstance>();
	private readonly scope: Scope;
	private nextPid = 300;

	constructor(
		readonly sim: Sim,
		readonly machineScope: Scope,
		readonly net: Net,
		readonly host: Host,
		readonly commands: CommandTable,
		readonly rng: Rng,
		readonly memory: MachineMemory
	) {
		this.scope = machineScope.child('containers');
	}

	/** @throws NoExecutableError */
	start(spec: RuntimeSpec, routes: ContainerRoutes, output: Output): ContainerInstance {
		invariant(this.instances.get(spec.id)?.isOver ?? true, 'a container that runs already', spec.id);
		const instance = new containerModule.loaded.ContainerInstance(
			this,
			spec,
			this.scope.child(spec.id.slice(0, 12)),
			routes,
			output
		);
		this.instances.set(spec.id, instance);
		try {
			instance.begin();
		} catch (error) {
			this.instances.delete(spec.id);
			instance.scope.end();
			throw error;
		}
		return instance;
	}

	/** Allocates a host PID above those of daemons and shells, leaving a gap for the shim's PID. */
	pid(): number {
		return 20 * this.nextPid++;
	}
}
