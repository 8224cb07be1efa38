import type { EngineContext } from '../engine-context.ts';
import type { Networks } from './networks.ts';

/**
 * Shows a note if a real routing mesh wouldn't serve a connection that enters through this machine. Ours does, because
 * released lessons depend on it.
 */
export function noteMeshDifferences({ sim, where }: EngineContext, networks: Networks): void {
	// SwarmKit attaches no nodes when an ingress network is created. Source: moby issue 40184.
	if (networks.ingressAddress() === undefined)
		sim.notes.show(
			`Swarmlab lets ${where} answer, but on real Docker, the port is closed there: this node hasn't joined the new ingress network. It joins when it gets a new task, or when you restart Docker on it.`
		);
}
