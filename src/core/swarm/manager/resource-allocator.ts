import type { Process } from '../../sim/process.ts';
import type { Rng } from '../../sim/rng.ts';
import { commit } from '../commit.ts';
import { newId } from '../identity.ts';
import { NO_META, type Task } from '../objects.ts';
import type { MemoryStore } from '../store/store.ts';
import { SwarmError } from '../swarm.ts';

/** A request to attach a standalone container to an overlay network, or to detach it. */
export type AttachmentRequest =
	| {
			op: 'attach';
			nodeId: string;
			/** ID or name of the network. */
			target: string;
			containerId: string;
			/** Addresses requested by the user. If empty, the allocator picks an address. */
			addresses: string[];
	  }
	| { op: 'detach'; nodeId: string; attachmentId: string };

/**
 * Creates or deletes the task that represents a standalone container's network attachment, and returns its ID. The task
 * has no service, but is allocated and dispatched like any other. Source: swarmkit manager/resourceapi/allocator.go.
 */
export function* serveAttachment(
	request: AttachmentRequest,
	{ store, rng, timestamp }: { store: MemoryStore; rng: Rng; timestamp: () => string }
): Process<string> {
	if (request.op === 'detach') {
		const { attachmentId, nodeId } = request;
		return yield* commit(store, 'detach container', (tx) => {
			const task = tx.get('task', attachmentId);
			if (!task) throw new SwarmError('NotFound', `attachment ${attachmentId} not found`);
			if (task.nodeId !== nodeId)
				throw new SwarmError('PermissionDenied', `attachment ${attachmentId} doesn't belong to this node`);
			tx.delete('task', attachmentId);
			return attachmentId;
		});
	}
	const { nodeId, target, containerId, addresses } = request;
	const id = newId(rng);
	return yield* commit(store, `attach container to ${target}`, (tx) => {
		const network =
			tx.get('network', target) ??
			tx.all('network').find(({ spec }) => spec.annotations.name.toLowerCase() === target.toLowerCase());
		if (!network) throw new SwarmError('NotFound', `network ${target} not found`);
		if (!network.spec.attachable) throw new SwarmError('PermissionDenied', `network ${target} not manually attachable`);
		const task: Task = {
			id,
			meta: NO_META,
			nodeId,
			slot: 0,
			serviceAnnotations: { name: '' },
			spec: { attachment: { containerId }, networks: [{ target: network.id }] },
			networks: [{ networkId: network.id, addresses }],
			status: { state: 'NEW', timestamp: timestamp(), message: 'created' },
			desiredState: 'RUNNING'
		};
		tx.create('task', task);
		return id;
	});
}
