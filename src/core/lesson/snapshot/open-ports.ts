import type { ClusterView } from '../../view/cluster.ts';
import type { MachineView } from '../../view/reducers/machines.ts';
import type { Evidence } from './evidence.ts';

const listeners = new WeakMap<ClusterView, Map<string, Set<number>>>();

/** Returns the ports on which each container's program listens, by the container's ID. `Evidence` fills it in. */
export const listeningPorts = (view: ClusterView): Map<string, Set<number>> =>
	listeners.get(view) ?? listeners.set(view, new Map()).get(view)!;

/**
 * Returns the published ports on which a machine serves requests, meaning that at least one backend container is
 * listening. `hostPorts` is the subset published in host mode.
 */
export function openPorts(
	view: ClusterView,
	machine: MachineView,
	running: ReadonlySet<string>,
	evidence: Evidence | undefined
): { ports: number[]; hostPorts: number[] } {
	if (machine.power === 'off' || machine.paused) return { ports: [], hostPorts: [] };
	const store = view.bestStore();
	const answers = (serviceId: string, port: number, taskId: string): boolean => {
		const task = store?.tasks.get(taskId);
		const published = store?.services.get(serviceId)?.ports.find((one) => one.published === port);
		// Ignore ports that stay open briefly after their service was removed or changed.
		if (!task || !published || !running.has(taskId)) return false;
		return !evidence || evidence.isListening(task.containerId, published.target);
	};
	const open = machine.ports.filter(({ port, serviceId, mode }) => {
		const tasks =
			mode === 'ingress'
				? (machine.backends.get(serviceId)?.tasks ?? [])
				: [...machine.containers.values()].map(({ taskId }) => taskId);
		return tasks.some((taskId) => answers(serviceId, port, taskId));
	});
	const numbers = (ports: typeof open): number[] => [...new Set(ports.map(({ port }) => port))];
	return { ports: numbers(open), hostPorts: numbers(open.filter(({ mode }) => mode === 'host')) };
}
