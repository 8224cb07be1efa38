// Checks whether a service's tasks share their data or each have a separate copy.
import type { TaskSummary } from '../../trace-events.ts';
import { isWanted } from '../../view/task-states.ts';
import type { SwarmCopy } from './swarm-copy.ts';
import { lineOfMount, nameOfMount } from './data-markers.ts';
import { finding, type DrillFinding } from '../report.ts';
import type { DataMount, Service } from '../stack/services.ts';
import type { StackFile } from '../stack/stack-file.ts';

/** Returns a key for the storage behind a task's mount. Two tasks get the same key if they see the same files. */
function storageKey(copy: SwarmCopy, service: Service, mount: DataMount, task: TaskSummary): string {
	if (mount.type === 'anonymous') return task.id;
	const owner = mount.isPerTask ? task.name : '';
	return `${service.shared.includes(mount) ? '' : copy.nodeOf(task)} ${mount.source} ${owner}`;
}

/** Returns the mounts that hold database files, which only one server may open at a time. */
const databaseFiles = ({ image, data, shared }: Service): DataMount[] =>
	image.database ? [...data, ...shared].filter(({ isCertain }) => isCertain) : [];

/**
 * Reports services whose replicas have separate copies of their data, and database files that more than one server
 * opens.
 */
export function checkDataCopies(copy: SwarmCopy, file: StackFile, services: readonly Service[]): DrillFinding[] {
	const opened = new Map<string, string>();
	return services.flatMap((service): DrillFinding[] => {
		const { name, data, image, mayReplicate } = service;
		if (service.isJob) return [];
		// Take the latest task of each slot, even if it failed: a task keeps failing while another server has locked its
		// files.
		const placed = copy.tasks(name).filter((task) => task.nodeId !== '' && (isWanted(task) || task.state === 'failed'));
		const tasks = [...new Map(placed.map((task) => [task.name, task])).values()];
		for (const mount of databaseFiles(service))
			for (const task of tasks) {
				const place = storageKey(copy, service, mount, task);
				const other = opened.get(`${image.database} ${place}`);
				opened.set(`${image.database} ${place}`, name);
				if (other === undefined) continue;
				const facts = { service: name, name: nameOfMount(service, mount), detail: other };
				return [finding('sameFiles', mount.matters ? 'error' : 'warning', lineOfMount(file, service, mount), facts)];
			}
		const countOf = (mount: DataMount): number =>
			new Set(copy.running(name).map((task) => storageKey(copy, service, mount, task))).size;
		const split = data.filter((mount) => (mount.matters || (image.database && mount.isCertain)) && countOf(mount) > 1);
		const mount = split.find(({ isCertain }) => isCertain) ?? split[0];
		if (!mount) return [];
		const level = mount.matters && mount.isCertain && !mayReplicate && !mount.isPerTask ? 'error' : 'warning';
		const line = file.lineOf(name, service.isGlobal ? 'deploy.mode' : 'deploy.replicas');
		const facts = { service: name, name: nameOfMount(service, mount), count: countOf(mount) };
		return [finding(mayReplicate ? 'ownCopies' : 'separateCopies', level, line, facts)];
	});
}

/**
 * Watches for a new database task that starts while the old task still has the same files open.
 * @returns a function that stops watching and returns the findings
 */
export function watchOverlap(copy: SwarmCopy, file: StackFile, service: Service): () => DrillFinding[] {
	const { name } = service;
	const mounts = databaseFiles(service);
	let found: DrillFinding[] = [];
	const stop = copy.world.sim.trace.listen(({ type }) => {
		if (type !== 'container' && type !== 'task.state') return;
		for (const mount of mounts) {
			const live = copy.tasks(name).filter((task) => copy.containerOf(task)?.state === 'running');
			if (new Set(live.map((task) => `${task.name} ${storageKey(copy, service, mount, task)}`)).size === live.length)
				continue;
			// For Redis this is only a warning, because an overlap only loses the most recent writes.
			const level = mount.matters && service.image.database !== 'redis' ? 'error' : 'warning';
			const line = file.lineOf(name, 'deploy.update_config.order');
			found = [finding('overlaps', level, line, { service: name, name: nameOfMount(service, mount) })];
		}
	});
	return () => {
		stop();
		return found;
	};
}
