import type { Node } from '../../../api/wire/node.ts';
import type { Service } from '../../../api/wire/service.ts';
import type { Task } from '../../../api/wire/task.ts';
import type { Era } from '../../../era/era.ts';
import type { Process } from '../../../sim/process.ts';
import { isOlder } from '../../../era/api-version.ts';
import { encodeFilters, type EngineClient } from '../../engine-client.ts';

/**
 * Fills in each service's running and desired task counts. This is only needed before API 1.41, because newer engines
 * report the counts themselves.
 *
 * Source: docker/cli command/service/helpers.go, AppendServiceStatus; 19.03 command/service/list.go, GetServicesStatus.
 */
export function* appendServiceStatus(engine: EngineClient, era: Era, services: readonly Service[]): Process<void> {
	if (!isOlder(engine.apiVersion, '1.41') || !era.capabilities.addsStatus) return;
	const { countsTasks } = era.capabilities;
	const counts = new Map<string, NonNullable<Service['ServiceStatus']>>();
	for (const { ID, Spec, ServiceStatus: reported } of services) {
		const { Replicated, Global } = Spec.Mode;
		if (!reported && (Replicated || Global))
			counts.set(ID, {
				RunningTasks: 0,
				DesiredTasks: countsTasks ? 0 : (Replicated?.Replicas ?? 0),
				CompletedTasks: 0
			});
	}
	if (counts.size === 0) return;
	const filters = encodeFilters({ service: [...counts.keys()] });
	const tasks = yield* engine.get<Task[]>('/tasks', { filters });
	const nodes = yield* engine.get<Node[]>('/nodes');
	const active = new Set(nodes.filter((node) => node.Status.State !== 'down').map((node) => node.ID));
	for (const service of services) {
		const count = counts.get(service.ID);
		if (!count) continue;
		for (const task of tasks) {
			if (task.ServiceID !== service.ID) continue;
			const isCounted = countsTasks || service.Spec.Mode.Global !== undefined;
			if (isCounted && task.DesiredState !== 'shutdown') count.DesiredTasks++;
			if (task.Status.State === 'running' && active.has(task.NodeID ?? '')) count.RunningTasks++;
		}
		service.ServiceStatus = count;
	}
}
