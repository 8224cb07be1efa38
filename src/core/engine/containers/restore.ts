import { ApiError } from '../../api/error.ts';
import { Deferred, sleep, type Process } from '../../sim/process.ts';
import { isRunning, type ContainerRecord } from './record.ts';
import { startsWithDaemon } from './restart-policy.ts';
import type { ContainerInstance } from '../runtime/container-instance.ts';
import { draw, TIMING } from '../timings.ts';
import type { Containers } from './containers.ts';

const POLL_MS = 500;
/** Maximum wait for the container that `--network container:NAME` refers to. */
const NETWORK_OWNER_TIMEOUT_MS = 5000;

/** Restores containers at daemon startup: stops any that are still running, then applies restart policies. */
export function* restoreContainers(containers: Containers): Process<void> {
	const stopping: Deferred<void>[] = [];
	for (const record of containers.all().reverse()) {
		if (!isRunning(record)) continue;
		const instance = containers.runtime.instances.get(record.id);
		const isAlive = instance && !instance.isOver;
		record.leftBehind = isAlive ? 'stopped' : 'lost';
		if (isAlive) stopping.push(stopLeftover(containers, record, instance));
		else {
			// containerd keeps the exit code across a daemon crash. After a power cut it's unknown, so use 255.
			record.exitCode = instance?.exitCode ?? 255;
			record.log.flush(containers.context.sim.wallMs);
			containers.networking.detachAll(record);
			const { net, where, sim } = containers.context;
			const outage = instance ? 0 : (net.find(where)?.silencedBy ?? 0);
			sim.trace.because(outage || sim.trace.cause, () => containers.setStopped(record, 'exited'));
		}
	}
	for (const done of stopping) yield* done.wait();
	const starting = containers.all().reverse().filter(startsWithDaemon);
	const starts = starting.map((record) => ({ record, done: spawnStart(containers, record) }));
	// Delay the API until local containers have started. Don't wait for containers on overlays, because they need the
	// swarm, which starts later.
	for (const { record, done } of starts) if (containers.networking.isLocal(record)) yield* done.wait();
}

/** Stops all containers in parallel for a graceful daemon shutdown, honouring their grace periods. */
export function* stopContainers(containers: Containers): Process<void> {
	const all: Deferred<void>[] = [];
	for (const record of containers.all().reverse()) {
		if (!isRunning(record)) continue;
		const done = new Deferred<void>();
		const byHand = record.stoppedByHand;
		containers.context.scope.spawn(
			(function* (): Process {
				yield* containers.stop(record);
				// A shutdown isn't a manual stop, so restore the flag. Otherwise, `unless-stopped` containers would stay down.
				record.stoppedByHand = byHand;
				return 0;
			})(),
			{ name: `stop ${record.name}`, onExit: () => done.resolve() }
		);
		all.push(done);
	}
	for (const done of all) yield* done.wait();
}

/** Starts a container in the background. The result resolves once the start has succeeded or failed. */
function spawnStart(containers: Containers, record: ContainerRecord): Deferred<void> {
	const { context, networking } = containers;
	const start = function* (): Process {
		yield* sleep(draw(context.rng, TIMING.start));
		for (let waited = 0; isWaiting(containers, record); waited += POLL_MS) {
			if (record.isRemoved || isRunning(record)) return 0;
			if (networking.isLocal(record) && waited >= NETWORK_OWNER_TIMEOUT_MS) break;
			yield* sleep(POLL_MS);
		}
		if (record.isRemoved || isRunning(record)) return 0;
		try {
			record.restartCount = 0;
			yield* networking.attachSwarmNetworks(record);
			yield* containers.launch(record, 0);
		} catch (error) {
			if (!(error instanceof ApiError)) throw error;
		}
		return 0;
	};
	const done = new Deferred<void>();
	context.scope.spawn(start(), { name: `start ${record.name}`, onExit: () => done.resolve() });
	return done;
}

/**
 * True if the container must wait for the node to rejoin its swarm, or for the container whose network it shares.
 * Source: moby daemon/daemon.go, RestartSwarmContainers.
 */
function isWaiting(containers: Containers, record: ContainerRecord): boolean {
	if (!containers.networking.isLocal(record)) return !containers.attacher?.isAvailable;
	const other = containers.all().find(({ id }) => record.hostConfig.NetworkMode === `container:${id}`);
	return other !== undefined && !isRunning(other);
}

function stopLeftover(containers: Containers, record: ContainerRecord, instance: ContainerInstance): Deferred<void> {
	const released = containers.adopt(record, instance);
	// As in real Docker, this counts as a manual stop, so an `unless-stopped` container stays down
	// (test/support/data/engine/lives).
	const body = function* (): Process {
		yield* containers.stop(record);
		return 0;
	};
	containers.context.scope.spawn(body(), { name: `stop ${record.name}` });
	return released;
}
