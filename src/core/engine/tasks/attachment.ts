import { ApiError } from '../../api/error.ts';
import { Deferred, park, WaitQueue, type Process } from '../../sim/process.ts';
import { TaskError, type Controller } from '../../swarm/agent/controller.ts';
import { SwarmError, type AttachmentApi } from '../../swarm/swarm.ts';
import type { Task } from '../../swarm/objects.ts';
import type { NetworkAttacher } from '../containers/networking.ts';
import type { ContainerRecord, EndpointConfig, SwarmAttachment } from '../containers/record.ts';
import type { EngineExecutor } from './executor.ts';
import { stableHex } from '../images/reference.ts';

/** How long a container waits for its network attachment. Source: moby daemon/cluster/networks.go. */
const ATTACH_TIMEOUT_MS = 20_000;

/**
 * Attaches standalone containers to swarm overlays. The leader creates an attachment task, and the container gets its
 * address when that task reaches this node. Source: moby daemon/cluster/networks.go, AttachNetwork;
 * executor/container/attachment.go.
 */
export class Attachments implements NetworkAttacher {
	/** Pending attachments, keyed by container ID. */
	private readonly waiting = new Map<string, { arrived: Deferred<SwarmAttachment>; aliases: readonly string[] }>();

	constructor(
		private readonly executor: EngineExecutor,
		/** Returns the swarm's attachment API, or undefined outside a swarm. */
		private readonly api: () => AttachmentApi | undefined
	) {}

	get isAvailable(): boolean {
		return this.api() !== undefined;
	}

	/** @throws ApiError `Could not attach to network x: rpc error: …` */
	*attach(
		{ network: target, aliases }: EndpointConfig,
		record: ContainerRecord,
		addresses: string[]
	): Process<SwarmAttachment> {
		const api = this.api();
		if (!api) throw new ApiError('notFound', `network ${target} not found`);
		const arrived = new Deferred<SwarmAttachment>();
		this.waiting.set(record.id, { arrived, aliases: aliases ?? [] });
		try {
			const id = yield* api.attach(target, record.id, addresses);
			yield* arrived.wait(ATTACH_TIMEOUT_MS);
			if (arrived.isSettled) return yield* arrived.wait();
			yield* api.detach(id);
			throw new ApiError(
				'system',
				'attaching to network failed, make sure your network options are correct and check manager logs: context deadline exceeded'
			);
		} catch (error) {
			if (!(error instanceof SwarmError)) throw error;
			throw new ApiError('system', `Could not attach to network ${target}: ${error.text}`);
		} finally {
			this.waiting.delete(record.id);
		}
	}

	detach(attachment: SwarmAttachment): void {
		const api = this.api();
		const { scope } = this.executor.context;
		if (!api || scope.isEnded) return;
		const detach = function* (): Process {
			try {
				yield* api.detach(attachment.id);
			} catch (error) {
				// Ignore swarm errors, because no client is waiting for the result. The real daemon only logs them.
				if (!(error instanceof SwarmError)) throw error;
			}
			return 0;
		};
		scope.spawn(detach(), { name: 'detach from network' });
	}

	/** Returns a container's aliases on the network that it's waiting for. */
	pendingAliases(containerId: string): readonly string[] {
		return this.waiting.get(containerId)?.aliases ?? [];
	}

	/** Resolves a container's pending attachment when its task starts on this node. */
	arrive(containerId: string, attachment: SwarmAttachment): void {
		this.waiting.get(containerId)?.arrived.resolve(attachment);
	}
}

/**
 * The controller of a network attachment task. It manages a standalone container's endpoint, but not the container
 * itself.
 */
export class AttachmentController implements Controller {
	private readonly never = new WaitQueue();

	constructor(
		private readonly executor: EngineExecutor,
		private task: Task,
		private readonly containerId: string
	) {}

	update(task: Task): void {
		this.task = task;
	}

	*prepare(): Process<void> {
		this.executor.ensureNetworks(this.task);
	}

	*start(): Process<void> {
		const { executor, task, containerId } = this;
		const attachment = task.networks?.[0];
		const address = attachment?.addresses[0]?.split('/')[0];
		if (!attachment || address === undefined) throw new TaskError('no address');
		const record = executor.containers.find(containerId);
		const aliases = executor.attachments?.pendingAliases(containerId) ?? [];
		executor.gossip.put({
			...(record && { containerNames: [record.id.slice(0, 12), record.config.Hostname, ...aliases] }),
			taskId: task.id,
			taskName: record?.name ?? containerId,
			serviceId: '',
			serviceName: '',
			networks: [
				{
					id: attachment.networkId,
					address,
					aliases: [],
					vip: '',
					ingress: false
				}
			],
			ingressPorts: [],
			hostPorts: [],
			isActive: true
		});
		executor.attachments?.arrive(containerId, { id: task.id, networkId: attachment.networkId, address });
	}

	/** Blocks until cancelled, because an attachment task never exits by itself. */
	*wait(): Process<void> {
		for (;;) yield* park(this.never);
	}

	*shutdown(): Process<void> {
		this.executor.gossip.remove(this.task.id);
	}

	*remove(): Process<void> {
		this.executor.gossip.remove(this.task.id);
		this.executor.dropUnusedOverlays();
	}

	*logs(): Process<undefined> {
		return undefined;
	}

	status(): ReturnType<Controller['status']> {
		return {};
	}
}

/** Derives a stable ID for an endpoint on another node, since our gossip doesn't carry endpoint IDs. */
export function remoteEndpointId(taskId: string, networkId: string): string {
	return stableHex(`endpoint of ${taskId} on ${networkId}`);
}
