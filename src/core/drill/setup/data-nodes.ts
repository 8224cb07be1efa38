import { isWanted } from '../../view/task-states.ts';
import type { SwarmCopy, Steps } from '../checks/swarm-copy.ts';
import type { DrillInput } from '../input.ts';
import { finding, type DrillFinding } from '../report.ts';
import type { DataMount, Service } from '../stack/services.ts';
import { hasFailed, isWaiting } from '../checks/settle.ts';
import type { StackFile } from '../stack/stack-file.ts';

const PLACED_MS = 120_000;

const localData = ({ data }: Service): DataMount | undefined =>
	data.find(({ type, matters }) => matters && type !== 'anonymous');

/**
 * Returns the nodes that hold a service's data in the user's swarm. Empty unless the service has a single task and
 * local data.
 */
export function dataNodesOf(service: Service, homes: DrillInput['homes'] = []): readonly string[] {
	const isSingle = !service.isGlobal && !service.isJob && (service.config.deploy?.replicas ?? 1) === 1;
	return isSingle && localData(service) ? (homes.find((one) => one.service === service.name)?.nodes ?? []) : [];
}

/**
 * Moves newly deployed services to the nodes that hold their data, if their constraints allow it. Uses a temporary
 * constraint, since Swarm doesn't move a task when a constraint is removed.
 */
export function* moveToDataNodes(
	copy: SwarmCopy,
	services: readonly Service[],
	homes: DrillInput['homes']
): Steps<void> {
	for (const service of services) {
		const [home] = dataNodesOf(service, homes);
		if (home === undefined) continue;
		const wanted = () => copy.tasks(service.name).filter(isWanted);
		yield* copy.until(() => wanted().some((task) => task.nodeId !== '' || isWaiting(task)), PLACED_MS);
		if (wanted().some((task) => isWaiting(task) || copy.nodeOf(task) === home)) continue;
		const change = (how: 'add' | 'rm') =>
			copy.run(`docker service update -d --constraint-${how} node.hostname==${home} ${copy.nameOf(service.name)}`);
		const isDecided = (): boolean =>
			copy.tasks(service.name).some(hasFailed) ||
			wanted().some((task) => isWaiting(task) || (task.state === 'running' && copy.nodeOf(task) === home));
		yield* change('add');
		yield* copy.until(isDecided, PLACED_MS);
		yield* change('rm');
	}
}

/** Reports the services that the stack file would place on a different node from their existing data. */
export function checkDataNodes(
	copy: SwarmCopy,
	file: StackFile,
	services: readonly Service[],
	homes: DrillInput['homes']
): DrillFinding[] {
	return services.flatMap((service) => {
		const { name, config } = service;
		const nodes = dataNodesOf(service, homes);
		const [task] = copy.running(name);
		if (!task || nodes.length === 0 || nodes.includes(copy.nodeOf(task))) return [];
		const { type, source } = localData(service)!;
		// A label constraint is only a warning, because the user can still move the label before deploying.
		const isByLabel = config.deploy?.placement?.constraints?.some((text) => text.includes('node.labels.'));
		return finding(
			type === 'bind' ? 'folderStays' : 'volumeStays',
			isByLabel ? 'warning' : 'error',
			file.lineOf(name, 'deploy.placement.constraints'),
			{ service: name, node: copy.nodeOf(task), name: source, detail: nodes[0]! }
		);
	});
}
