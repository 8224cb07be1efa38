import type { NodeAssignment } from '../agent/controller.ts';
import type { Config, Network, Secret, Task } from '../objects.ts';
import type { ReadTx } from '../store/store.ts';
import { isAfter, isAtLeast, isBefore } from '../task-state.ts';
import { machineOf } from '../machine-name.ts';

/** The assignments last sent to an agent, used to compute incremental updates. */
export interface SentAssignments {
	tasks: Map<string, Task>;
	/** Fingerprint of the NodeAssignment. */
	node: string;
	/**
	 * The secrets and configs last sent. A deleted secret or config stays assigned while a task on the node still uses
	 * it.
	 */
	secrets?: readonly Secret[];
	configs?: readonly Config[];
}

/**
 * Returns the changes to a node's assignments and records them in `sent`. Returns undefined if nothing changed.
 *
 * Source: swarmkit manager/dispatcher/assignments.go.
 */
export function nextAssignments(
	store: ReadTx,
	nodeId: string,
	sent: SentAssignments
): { tasks: Task[]; removed: string[]; node?: NodeAssignment } | undefined {
	const tasks: Task[] = [];
	const current = new Set<string>();
	for (const task of store.tasksOfNode(nodeId)) {
		if (isBefore(task.status.state, 'ASSIGNED')) continue;
		current.add(task.id);
		const old = sent.tasks.get(task.id);
		// Skip status-only changes after ASSIGNED, because the agent reported them itself.
		if (old === task || (old && isAfter(task.status.state, 'ASSIGNED') && equalIgnoringStatus(old, task))) {
			if (old !== task) sent.tasks.set(task.id, task);
			continue;
		}
		sent.tasks.set(task.id, task);
		tasks.push(task);
	}
	const removed: string[] = [];
	for (const id of sent.tasks.keys()) if (!current.has(id)) removed.push(id);
	for (const id of removed) sent.tasks.delete(id);

	const node = nodeAssignment(store, nodeId, sent);
	sent.secrets = node.secrets;
	sent.configs = node.configs;
	const fingerprint = fingerprintOf(node);
	const isNodeChanged = fingerprint !== sent.node;
	sent.node = fingerprint;
	if (tasks.length === 0 && removed.length === 0 && !isNodeChanged) return undefined;
	return isNodeChanged ? { tasks, removed, node } : { tasks, removed };
}

const STABLE_KEYS = [
	'spec',
	'specVersion',
	'desiredState',
	'networks',
	'endpoint',
	'annotations',
	'serviceAnnotations',
	'logDriver',
	'assignedGenericResources',
	'jobIteration'
] as const;

/** Returns true if two tasks are equal apart from their status and version. Source: swarmkit api/equality. */
export function equalIgnoringStatus(a: Task, b: Task): boolean {
	return STABLE_KEYS.every((key) => a[key] === b[key] || JSON.stringify(a[key]) === JSON.stringify(b[key]));
}

function nodeAssignment(store: ReadTx, nodeId: string, sent: SentAssignments): NodeAssignment {
	const networks = new Map<string, Network>();
	const secretIds = new Set<string>();
	const configIds = new Set<string>();
	for (const network of store.all('network')) if (network.spec.ingress) networks.set(network.id, network);
	for (const task of sent.tasks.values()) {
		if (isAtLeast(task.status.state, 'COMPLETE')) continue;
		for (const { networkId } of task.networks ?? []) {
			const network = store.get('network', networkId);
			if (network) networks.set(networkId, network);
		}
		for (const { id } of task.spec.container?.secrets ?? []) secretIds.add(id);
		for (const { id } of task.spec.container?.configs ?? []) configIds.add(id);
	}
	const peers = store.all('node').flatMap((node) => {
		if (node.status.state === 'DOWN' || !node.description) return [];
		return [{ nodeId: node.id, hostname: machineOf(node)!, address: node.status.addr ?? '' }];
	});
	return {
		nodeId,
		peers,
		networks: [...networks.values()],
		secrets: [...secretIds].flatMap((id) => store.get('secret', id) ?? previouslySent(sent.secrets, id)),
		configs: [...configIds].flatMap((id) => store.get('config', id) ?? previouslySent(sent.configs, id)),
		attachments: store.get('node', nodeId)?.attachments ?? []
	};
}

function previouslySent<T extends { id: string }>(sent: readonly T[] | undefined, id: string): T[] {
	return sent?.filter((object) => object.id === id) ?? [];
}

function fingerprintOf({ peers, networks, secrets, configs, attachments = [] }: NodeAssignment): string {
	const addresses = attachments.map((attachment) => `${attachment.networkId}=${attachment.addresses.join(',')}`);
	const objects = [...networks, ...secrets, ...configs].map(({ id, meta }) => `${id}:${meta.version.index}`);
	return [...peers.map((peer) => `${peer.nodeId}@${peer.address}`), ...objects, ...addresses].join(' ');
}
