// Checks whether a patch also works on the smallest swarm that can run the stack. The drill's tests can't show this,
// because their swarm has spare nodes.
import { networksOf, type Service } from '../stack/services.ts';
import type { Setup } from '../setup/setup.ts';

/** Reservations up to this total fit on a single small machine. */
const SMALL_NODE = { cpus: 1, memory: 512 * 1024 ** 2 };
/** Maximum number of tasks that patches add to a service: a second replica, plus one during a `start-first` update. */
export const MAX_EXTRA_TASKS = 2;

const replicasOf = ({ config }: Service): number => config.deploy?.replicas ?? 1;

/** Returns true if the service binds ports directly on the host, so that only one of its tasks can run per node. */
export const usesHostPorts = (service: Service, { file }: Setup): boolean =>
	(service.config.ports ?? []).some(({ mode }) => mode === 'host') ||
	networksOf(service).some((key) => (file.loaded.networks.get(key)?.name ?? key) === 'host');

function reservationsFit(service: Service, { services, request: order }: Setup): boolean {
	// No estimate is needed on a copy of the user's swarm, because the tests run with the real node sizes.
	if (order.isOwnSwarm) return true;
	if (service.config.deploy?.resources?.reservations?.generic_resources?.length) return false;
	return (['cpus', 'memory'] as const).every((key) => {
		const reserved = ({ config }: Service): number => Number(config.deploy?.resources?.reservations?.[key] ?? 0);
		const total = services.reduce((sum, one) => sum + reserved(one) * (replicasOf(one) + MAX_EXTRA_TASKS), 0);
		return reserved(service) === 0 || total <= SMALL_NODE[key];
	});
}

/** Returns true if the smallest swarm that can run the service has capacity for `extra` more of its tasks. */
export function hasCapacity(service: Service, setup: Setup, extra: number): boolean {
	const perNode = service.config.deploy?.placement?.max_replicas_per_node;
	const spare = perNode ? Math.ceil(replicasOf(service) / perNode) * perNode - replicasOf(service) : Infinity;
	return spare >= extra && !usesHostPorts(service, setup) && reservationsFit(service, setup);
}

/** Returns true if all of a service's tasks fit on one node, even during an update. */
export function fitsOneNode(service: Service, setup: Setup): boolean {
	const { placement, update_config: update } = service.config.deploy ?? {};
	const tasks = replicasOf(service) + Number(update?.order === 'start-first');
	return tasks <= (placement?.max_replicas_per_node || Infinity) && reservationsFit(service, setup);
}
