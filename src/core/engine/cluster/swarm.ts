import { compact } from '../../api/compact.ts';
import { ApiError } from '../../api/error.ts';
import type * as api from '../../api/wire/swarm.ts';
import type { Process } from '../../sim/process.ts';
import { defaultClusterSpec } from '../../swarm/manager/bootstrap.ts';
import { validateClusterFields } from '../../swarm/manager/controlapi/control.ts';
import type { ClusterSpec, NodeSpec } from '../../swarm/objects.ts';
import { SwarmError, type InitRequest, type JoinRequest } from '../../swarm/swarm.ts';
import { availabilityFromApi } from './convert/node.ts';
import { checkSwarmName, clusterInfoToApi, clusterSpecFields, mergeClusterSpec, swarmToApi } from './convert/swarm.ts';
import type { ClusterOptions } from './cluster.ts';
import { listById } from './lookup.ts';

const TWO_MANAGERS = `WARNING: Running Swarm in a two-manager configuration. This configuration provides
         no fault tolerance, and poses a high risk to lose control over the cluster.
         Refer to https://docs.docker.com/engine/swarm/admin_guide/ to configure the
         Swarm for fault-tolerance.`;

/** Source: moby daemon/cluster/swarm.go, Info. */
export function* swarmInfo(options: ClusterOptions): Process<api.SwarmInfo> {
	const info = yield* options.swarm.info();
	return compact<api.SwarmInfo>({
		NodeID: info.nodeId,
		NodeAddr: info.nodeAddr,
		LocalNodeState: info.localNodeState,
		ControlAvailable: info.controlAvailable,
		Error: info.error,
		RemoteManagers:
			info.remoteManagers.length > 0
				? info.remoteManagers.map((manager) => ({ NodeID: manager.nodeId, Addr: manager.addr }))
				: null,
		Nodes: info.nodes || undefined,
		Managers: info.managers || undefined,
		Cluster: info.cluster && clusterInfoToApi(info.cluster),
		Warnings: info.managers === 2 && options.era.capabilities.detailedInfo ? [TWO_MANAGERS] : undefined,
		CACertHash: info.cluster?.rootCa.caCertHash
	});
}

/**
 * Returns the value of the `Swarm` header for /_ping, using only local state. Source: moby daemon/cluster/swarm.go,
 * Status.
 */
export function* swarmStatus(options: ClusterOptions): Process<string> {
	const info = options.swarm.local();
	if (info.localNodeState !== 'active') return info.localNodeState;
	return info.controlAvailable ? 'active/manager' : 'active/worker';
}

/** Source: moby daemon/cluster/swarm.go, validateAndSanitizeInitRequest; a real Docker 20.10.24. */
function checkListenAddr(address: string | undefined): asserts address is string {
	if (address === undefined || address === '')
		throw new ApiError('invalid', 'invalid ListenAddr "": invalid empty address');
}

export function* initSwarm(options: ClusterOptions, request: api.SwarmInitRequest): Process<string> {
	const { ListenAddr: listenAddr } = request;
	checkListenAddr(listenAddr);
	const spec = request.Spec ?? {};
	const { fields, refusal } = initialSpec(spec, defaultClusterSpec(options.era));
	const isRecovery = request.ForceNewCluster && options.swarm.local().localNodeState !== 'inactive';
	const nodeId = yield* options.swarm.init(
		compact<InitRequest>({
			listenAddr,
			advertiseAddr: request.AdvertiseAddr ?? '',
			dataPathAddr: request.DataPathAddr || undefined,
			dataPathPort: request.DataPathPort || undefined,
			forceNewCluster: request.ForceNewCluster ?? false,
			availability: parseAvailability(request.Availability),
			autoLockManagers: (request.AutoLockManagers || spec.EncryptionConfig?.AutoLockManagers) ?? false,
			defaultAddressPool: request.DefaultAddrPool ? [...request.DefaultAddrPool] : undefined,
			subnetSize: request.SubnetSize || 24,
			spec: fields
		})
	);
	if (refusal !== undefined) throw new ApiError('system', `error updating cluster settings: ${refusal}`);
	// The client always sends the autolock setting, which must have been off for a recovery to get this far.
	const { encryptionConfig, ...settings } = fields;
	if (isRecovery && (encryptionConfig?.autoLockManagers || Object.keys(settings).length > 0)) {
		const { meta } = yield* getCluster(options);
		yield* updateSwarm(options, meta.version.index, spec, {
			workerToken: false,
			managerToken: false,
			unlockKey: false
		});
	}
	return nodeId;
}

/**
 * Validates the settings of `swarm init`. Errors are returned rather than thrown, because Docker creates the swarm even
 * if its settings are invalid. Source: moby daemon/cluster/swarm.go, initClusterSpec; Docker 20.10.24.
 */
function initialSpec(spec: api.SwarmSpec, defaults: ClusterSpec): { fields: Partial<ClusterSpec>; refusal?: string } {
	checkSwarmName(spec);
	try {
		const fields = clusterSpecFields(spec, defaults);
		validateClusterFields(fields);
		return { fields };
	} catch (error) {
		if (error instanceof SwarmError) return { fields: {}, refusal: error.text };
		if (error instanceof ApiError) return { fields: {}, refusal: error.message };
		throw error;
	}
}

/**
 * Parses the availability of an init or join request. As in Docker, an invalid value is an internal error (500).
 * Source: moby daemon/cluster/noderunner.go.
 */
function parseAvailability(word: string | undefined): NodeSpec['availability'] {
	if (!word) return 'ACTIVE';
	try {
		return availabilityFromApi(word);
	} catch (error) {
		if (error instanceof ApiError) throw new ApiError('system', error.message);
		throw error;
	}
}

export function* joinSwarm(options: ClusterOptions, request: api.SwarmJoinRequest): Process<void> {
	const { ListenAddr: listenAddr } = request;
	checkListenAddr(listenAddr);
	const remoteAddrs = request.RemoteAddrs ?? [];
	if (remoteAddrs.length === 0) throw new ApiError('invalid', 'at least 1 RemoteAddr is required to join');
	yield* options.swarm.join(
		compact<JoinRequest>({
			listenAddr,
			advertiseAddr: request.AdvertiseAddr ?? '',
			dataPathAddr: request.DataPathAddr || undefined,
			remoteAddrs: [...remoteAddrs],
			token: request.JoinToken ?? '',
			manager: request.Manager,
			availability: parseAvailability(request.Availability)
		})
	);
}

export function* inspectSwarm(options: ClusterOptions): Process<api.Swarm> {
	return swarmToApi(yield* getCluster(options));
}

export function* updateSwarm(
	options: ClusterOptions,
	version: number,
	spec: api.SwarmSpec,
	rotate: { workerToken: boolean; managerToken: boolean; unlockKey: boolean }
): Process<void> {
	const control = options.swarm.control();
	const cluster = yield* getCluster(options);
	yield* control.updateCluster(version, mergeClusterSpec(cluster.spec, spec), rotate);
}

function* getCluster(options: ClusterOptions): Process<Parameters<typeof swarmToApi>[0]> {
	const [cluster] = yield* listById(options.swarm.control(), 'cluster');
	if (!cluster) throw new ApiError('system', 'swarm not found');
	return cluster;
}
