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

function aliasKey({ aliases }: { aliases: readonly string[] }): string {
	return [...aliases].sort().join();
}
