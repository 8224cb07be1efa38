import { isOlder } from '../../../core/era/api-version.ts';
import type { ClusterView } from '../../../core/view/cluster.ts';
import { shortId } from '../../../core/view/explain/names.ts';
import { conditionOf, markOfMachine } from '../../../core/view/machine-mark.ts';
import type { TaskMark } from '../../../core/view/replicas.ts';
import type { VolumeMark } from '../../../core/view/volumes.ts';
import type { Obstacle } from '../../../languages/en/cluster/breaking.ts';
import { quoteArguments } from '../../../core/formats/shell-quote.ts';

/** A command that looks at something and changes nothing, with a machine on which it works; or why there's none. */
export type Look = { what: 'error' | 'state' | 'logs' | 'inspect' | 'files' } & (
	{ machine: string; command: string } | { obstacle: Obstacle }
);

/** So many lines of a log fit into the terminal. */
const TAIL = 15;

/** @param preferred machines, beginning with the one whose terminal is in view */
export function looksAtTask(cluster: ClusterView, task: TaskMark, preferred: readonly string[]): Look[] {
	const reachable = reachableManagers(cluster);
	const managers = [...preferred.filter((name) => reachable.includes(name)), ...reachable];
	const manager = managers.find((name) => !isBusy(cluster, name)) ?? managers[0];
	const era = cluster.machines.get(manager ?? '')?.era ?? '';
	// 1.12 has no `service logs`, and no `--format` for `service ps`. By 17.05, both were there.
	const isOld = isOlder(era.replace(/-.*/, ''), '17.05');
	const id = shortId(task.id);
	const onManager = (what: Look['what'], command: string): Look =>
		manager === undefined ? { what, obstacle: { why: 'no manager' } } : on(cluster, manager, what, command);
	const onNode = (what: Look['what'], command: string): Look => on(cluster, task.node, what, command);

	const ps = `docker service ${era.includes('-rc') ? 'tasks' : 'ps'} ${task.service}`;
	if (task.state === 'missing')
		return [onManager('state', ps), onManager('inspect', `docker service inspect --pretty ${task.service}`)];
	const error = isOld
		? `docker inspect --format '{{.Status.Err}}' ${id}`
		: `${ps} --no-trunc --filter id=${id} --format '{{.Error}}'`;
	const first = task.err === '' ? onManager('state', `${ps} --filter id=${id}`) : onManager('error', error);
	// A node knows its own containers, also when it's cut off or no manager answers.
	const hasContainer = task.container !== '';
	const needsNode = manager === undefined || isOld || !isListening(cluster, task.node);
	const logs: Look = !hasContainer
		? { what: 'logs', obstacle: { why: 'never started' } }
		: needsNode
			? onNode('logs', `docker logs --tail ${TAIL} ${task.container}`)
			: onManager('logs', `docker service logs --tail ${TAIL} ${id}`);
	const inspect =
		manager === undefined && hasContainer
			? onNode('inspect', `docker inspect ${task.container}`)
			: onManager('inspect', `docker inspect ${id}`);
	return [first, logs, inspect];
}

export function looksAtVolume(cluster: ClusterView, { machine, name, kind }: VolumeMark): Look[] {
	if (name.startsWith('/')) return [on(cluster, machine, 'files', quoteArguments(['ls', '-l', name]))];
	const inspect = on(cluster, machine, 'inspect', `docker volume inspect ${name}`);
	// The files of an NFS volume are only there while a container is using it.
	if (kind === 'shared') return [inspect];
	return [on(cluster, machine, 'files', `ls -l /var/lib/docker/volumes/${name}/_data`), inspect];
}

function on(cluster: ClusterView, machine: string, what: Look['what'], command: string): Look {
	const condition = conditionOf(cluster, machine);
	const works = condition === 'up' || condition === 'locked' || (condition === 'down' && !command.startsWith('docker'));
	if (!works) return { what, obstacle: { why: 'down', machine } };
	return isBusy(cluster, machine) ? { what, obstacle: { why: 'busy', machine } } : { what, machine, command };
}

/** Those that the leader hears from, as long as they're a majority. */
function reachableManagers(cluster: ClusterView): string[] {
	const all = cluster.managers();
	const reachable = all.filter(
		(name) =>
			isListening(cluster, name) && ['Leader', 'Reachable'].includes(markOfMachine(cluster, name, 'manager').manager)
	);
	const hasLeader = reachable.includes(cluster.leader()?.machine ?? '');
	return hasLeader && reachable.length > all.length / 2 ? reachable : [];
}

/** Whether the leader can reach the machine's engine. */
function isListening(cluster: ClusterView, machine: string): boolean {
	const { condition, away, state } = markOfMachine(cluster, machine, 'worker');
	return condition === 'up' && away === '' && state !== 'down' && state !== 'none';
}

function isBusy({ commands }: ClusterView, machine: string): boolean {
	return commands.some((command) => command.machine === machine && command.code === undefined);
}
