import { isInSubnet } from '../../sim/net/ip-address.ts';
import type { Net } from '../../sim/net/net.ts';
import type { EngineContext } from '../engine-context.ts';
import type { Gossip } from './gossip.ts';
import type { Networks } from './networks.ts';

/** How long after a partition a real mesh may lose requests. Source: Docker 28.5. */
const RECOVERY_MS = 10_000;
/** A client that waits this long has tried to connect again after the mesh dropped an unreachable task. */
const RETRIED_MS = 15_000;

/**
 * Shows a note if a real routing mesh might not serve a connection that enters through this machine. Ours does, because
 * released lessons depend on it.
 */
export function noteMeshDifferences(
	{ sim, net, era, where }: EngineContext,
	networks: Networks,
	gossip: Gossip,
	client: string
): void {
	// SwarmKit attaches no nodes when an ingress network is created. Source: moby issue 40184.
	if (networks.ingressAddress() === undefined)
		sim.notes.show(
			`Swarmlab lets ${where} answer, but on real Docker, the port is closed there: this node hasn't joined the new ingress network. It joins when it gets a new task, or when you run this on a manager: docker node update NODE`
		);
	if (sim.now - gossip.reconnectedAt < RECOVERY_MS)
		sim.notes.show(
			"Swarmlab's routing mesh recovers as soon as the network does. On real Docker, some requests through a node that was cut off can still time out for several seconds."
		);
	if (client === where) return;
	// The default cluster has an overlap, so only mention it to users who have set up the network on their own.
	const isPreset = (net.hasPresetSwarm || sim.notes.isInLesson) && ingressSubnet(networks) === era.ingressSubnet;
	if (!isPreset) noteOverlap(net, networks, client);
}

/** Shows a note if a client has waited in vain for a task that has left the mesh. On Docker 28.5, that happened in one of two runs. */
export function noteLostTask({ sim }: EngineContext, startedAt: number): void {
	if (sim.now - startedAt >= RETRIED_MS)
		sim.notes.show(
			'Swarmlab lets a request wait for its task, even after the routing mesh has dropped that task. On real Docker, such a request sometimes gets through to another task.'
		);
}

/** Shows a note if a machine's address is in the ingress subnet. Hosted clusters simulate the timeouts instead. */
export function noteOverlap(net: Net, networks: Networks, machine: string): void {
	const host = net.find(machine);
	const subnet = ingressSubnet(networks);
	if (!net.isHosted && subnet && host && !host.isOutside && isInSubnet(host.address, subnet))
		net.sim.notes.show(
			`Swarmlab ignores that the ingress network's subnet ${subnet} overlaps the machines' addresses. On real Docker, requests to the routing mesh from other machines in that subnet time out. To avoid that, choose an unused range with: docker swarm init --default-addr-pool`
		);
}

function ingressSubnet(networks: Networks): string | undefined {
	return networks.overlayList().find(({ ingress }) => ingress)?.subnet;
}
