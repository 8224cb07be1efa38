import type { EngineContext } from '../engine-context.ts';
import type { EndpointRecord } from './gossip.ts';

/**
 * Shows a note if a new task would leave a real engine with wrong DNS records. libnetwork only adds the names of a
 * virtual IP with a service's first task, and only removes them with its last, so it misses changes in a rolling update.
 * Source: moby libnetwork/service_common.go; issues 36988 and 44009; Docker 20.10.24.
 * @param others the tasks that are already registered
 */
export function noteStaleRecords(
	{ sim, era }: EngineContext,
	task: EndpointRecord,
	others: readonly EndpointRecord[]
): void {
	const { serviceName } = task;
	for (const old of others
		.filter(({ serviceId }) => serviceId === task.serviceId)
		.flatMap(({ networks }) => networks)) {
		const current = task.networks.find(({ id, ingress }) => id === old.id && !ingress);
		if (!current) continue;
		if (current.vip && !old.vip)
			sim.notes.show(
				`Swarmlab updates DNS when ${serviceName} changes from dnsrr to vip. Real Docker has a bug: after this rolling update, the service's name no longer resolves on nodes that already use the network. To fix that, scale the service to 0 and back.`
			);
		else if (old.vip && !current.vip)
			sim.notes.show(
				`Swarmlab updates DNS when ${serviceName} changes from vip to dnsrr. Real Docker has a bug: after this rolling update, the service's name also returns the old virtual IP. To avoid that, scale the service to 0 before you change the mode.`
			);
		else if (current.vip && !era.capabilities.updatesAliases && aliasKey(old) !== aliasKey(current))
			sim.notes.show(
				`Swarmlab updates DNS when the aliases of ${serviceName} change. This version of Docker has a bug: after a rolling update, old aliases still resolve, and new ones don't. To avoid that, scale the service to 0 before you change them.`
			);
	}
}

/**
 * Shows a note if a task replaces one with other ingress ports, start-first. libnetwork then needs a second load balancer
 * for the same virtual IP, and fails to add it. Source: moby 28.5.2 libnetwork/service_linux.go, addLBBackend; swarmkit
 * issue 2937.
 */
export function noteLostPorts({ sim }: EngineContext, task: EndpointRecord, others: readonly EndpointRecord[]): void {
	if (task.ingressPorts.length === 0) return;
	const slot = task.taskName.slice(0, -task.taskId.length);
	const old = others.find(({ taskName, ingressPorts }) => taskName.startsWith(slot) && ingressPorts.length > 0);
	if (old && JSON.stringify(old.ingressPorts) !== JSON.stringify(task.ingressPorts))
		sim.notes.show(
			`Swarmlab updates the routing mesh when the ports of ${task.serviceName} change. Real Docker has a bug: if old and new tasks overlap, as with start-first, the ports can stop answering. To avoid that, scale the service to 0 before you change them.`
		);
}

function aliasKey({ aliases }: { aliases: readonly string[] }): string {
	return [...aliases].sort().join();
}
