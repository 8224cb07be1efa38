// Checks the Replicas diagram's containers, new tasks, failures, versions and visitors.
import { isNew } from '../../../src/app/cluster/diagrams/replicas/scene.ts';
import { replicasView, type TaskMark } from '../../../src/core/view/replicas/replicas.ts';
import { CLUSTER_TEXTS } from '../../../src/languages/narration/cluster-texts.ts';
import { shortImage } from '../../../src/core/view/versions.ts';
import type { Claims } from './claims.ts';
import { watchEarlySites } from './early-sites.ts';

const NEW_AT_MOST_MS = 10_000;
const hasFailed = ({ state }: TaskMark): boolean => state === 'failed' || state === 'rejected';

export const claims: Claims = (world, compare) => {
	const labels = new Map<string, string>();
	/** IDs of failed tasks that the diagram has moved to a node's collapsed history. They must not reappear as current failures. */
	const folded = new Set<string>();
	const changedAt = new Map<string, number>();
	const failedVisits = new Map<string, number>();
	let step = world.view.step.number;
	const early = watchEarlySites(world);
	world.sim.trace.listen((event) => {
		if (event.type === 'task.state' && event.was !== event.task.state) changedAt.set(event.task.id, event.t);
		if (event.type === 'visitors' && event.everyMs > 0) failedVisits.delete(event.site);
		if (event.type === 'visit' && event.failure && !early.has(event.site))
			failedVisits.set(event.site, (failedVisits.get(event.site) ?? 0) + 1);
		if (event.type === 'lesson.step' && event.number !== step) {
			step = event.number;
			failedVisits.clear();
		}
	});
	return () => {
		const { now } = world.sim;
		const { nodeRows, services, visitors } = replicasView(world.view, () => 'worker');
		for (const { hostname, isOn, engine } of world.machines) {
			if (!isOn || !engine.isReady) continue;
			const shown = nodeRows.flatMap(({ mark, containers }) => (mark.machine === hostname ? containers : []));
			const actual = [...engine['options'].disk.containers.values()].filter(
				({ status, config }) =>
					(status === 'running' || status === 'paused') && !config.Labels?.['com.docker.swarm.task.id']
			);
			compare('plain containers', hostname, shown.map(({ id }) => id).sort(), actual.map(({ id }) => id).sort());
		}
		for (const { tasks, history } of nodeRows) {
			for (const task of tasks) {
				const { id, name, version } = task;
				if (isNew(task, now) && changedAt.has(id))
					compare('new tasks', `${name} is new`, true, now - changedAt.get(id)! <= NEW_AT_MOST_MS);
				if (version !== '') {
					compare('version labels', `the version of ${name}`, version, labels.get(id) ?? version);
					labels.set(id, version);
				}
				if (hasFailed(task)) compare('failures', `the failure of ${name} is current`, true, !folded.has(id));
				compare('open tasks', `${name} is unfolded`, true, task.state !== 'shutdown' || task.err !== '');
			}
			if (!tasks.some(hasFailed)) for (const task of history.filter(hasFailed)) folded.add(task.id);
		}
		const all = nodeRows.flatMap(({ tasks, history }) => [...tasks, ...history]);
		for (const { name } of services) {
			const own = all.filter(({ service }) => service === name);
			const isOpen = (task: TaskMark): boolean =>
				own.every((other) => other.createdAt <= task.createdAt || (other.isNewVersion && other.container === ''));
			for (const task of own.filter(
				(one) => hasFailed(one) && one.isNewVersion && now - one.since < 5000 && isOpen(one)
			)) {
				// A missing image stops being a problem once the machine has it.
				const stored = [...world.machine(task.node).engine['options'].disk.images.values()];
				const hasImage = stored.some(({ tags }) => tags.map(shortImage).includes(task.image));
				if (task.err.includes('No such image') && hasImage) continue;
				const isShown = nodeRows.some(({ mark, tasks }) => mark.machine === task.node && tasks.some(hasFailed));
				compare('current failures', `a failure on ${task.node}`, isShown, true);
			}
		}
		for (const strip of visitors.filter(({ state }) => state !== 'stopped')) {
			const shown =
				/(\d+) of \d+ requests? (?:failed|got the wrong page)/.exec(
					CLUSTER_TEXTS.en.visitors.status(strip).join('')
				)?.[1] ?? 0;
			compare('counts of failed visits', strip.site, Number(shown), failedVisits.get(strip.site) ?? 0);
		}
	};
};
