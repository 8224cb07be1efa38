import type { Era } from '../../era/era.ts';
import type { Rng } from '../../sim/rng.ts';
import { newRootCertificate } from '../ca/certificates.ts';
import { newNode } from '../ca/ca-server.ts';
import { newToken } from '../ca/tokens.ts';
import { newId } from '../identity.ts';
import { SECOND, type Cluster, type ClusterSpec, type Network, type SwarmNode } from '../objects.ts';
import type { WriteTx } from '../store/store.ts';

/** The `swarm init` settings from which the first leader creates the cluster's initial objects. */
export interface BootstrapOptions {
	rootDigest: string;
	availability: SwarmNode['spec']['availability'];
	autoLockManagers: boolean;
	defaultAddressPool: string[];
	subnetSize: number;
	dataPathPort: number;
	spec: Partial<ClusterSpec>;
}

const NO_META = { version: { index: 0 }, createdAt: '', updatedAt: '' };

/**
 * Returns the default cluster spec for a Docker version. Sources: swarmkit manager/manager.go, defaultClusterObject;
 * moby daemon/cluster/convert.
 */
export function defaultClusterSpec(era: Era): ClusterSpec {
	const { heartbeatTick, electionTick, snapshotInterval, logEntriesForSlowFollowers } = era.raft;
	return {
		annotations: { name: 'default' },
		orchestration: { taskHistoryRetentionLimit: 5 },
		raft: { snapshotInterval, keepOldSnapshots: 0, logEntriesForSlowFollowers, heartbeatTick, electionTick },
		dispatcher: { heartbeatPeriod: 5 * SECOND },
		caConfig: { nodeCertExpiry: 90 * 24 * 3600 * SECOND },
		taskDefaults: {},
		encryptionConfig: {},
		...(era.capabilities.joinTokens
			? {}
			: {
					acceptancePolicy: {
						policies: [
							{ role: 'WORKER', autoaccept: true },
							{ role: 'MANAGER', autoaccept: true }
						]
					}
				})
	};
}

/**
 * Creates a new swarm's cluster object, first node, ingress network and predefined networks. Source: swarmkit
 * manager/manager.go, becomeLeader.
 */
export function createSwarmObjects(
	tx: WriteTx,
	swarm: BootstrapOptions,
	nodeId: string,
	era: Era,
	rng: Rng,
	now: string
): void {
	const cluster: Cluster = {
		id: newId(rng),
		meta: NO_META,
		spec: {
			...defaultClusterSpec(era),
			...swarm.spec,
			annotations: {
				name: 'default',
				...(swarm.spec.annotations?.labels ? { labels: swarm.spec.annotations.labels } : {})
			},
			encryptionConfig: swarm.autoLockManagers ? { autoLockManagers: true } : {}
		},
		rootCa: {
			caCert: newRootCertificate(rng, now),
			caCertHash: `sha256:${swarm.rootDigest}`,
			joinTokens: { worker: newToken(swarm.rootDigest, rng), manager: newToken(swarm.rootDigest, rng) }
		},
		...(swarm.autoLockManagers ? { unlockKeys: [{ subsystem: 'swarm-manager', key: newUnlockKey(rng) }] } : {}),
		...(swarm.defaultAddressPool.length > 0 ? { defaultAddressPool: swarm.defaultAddressPool } : {}),
		subnetSize: swarm.subnetSize,
		vxlanUdpPort: swarm.dataPathPort
	};
	tx.create('cluster', cluster);
	tx.create('node', newNode(nodeId, 'MANAGER', swarm.availability, now));
	tx.create('network', ingressNetwork(newId(rng)));
	for (const name of ['bridge', 'host']) tx.create('network', predefinedNetwork(newId(rng), name));
}

/** The address pools used if `--default-addr-pool` isn't specified. */
export const DEFAULT_POOLS: readonly string[] = ['10.0.0.0/8'];

const isWithoutPool = ({ defaultAddressPool = [] }: Cluster): boolean => defaultAddressPool.length === 0;

/**
 * Returns true if a new leader must set the default address pool. Docker versions before 18.09 have no such setting.
 */
export function lacksPool(clusters: readonly Cluster[], era: Era): boolean {
	return era.capabilities.addressPools && clusters.some(isWithoutPool);
}

/**
 * Sets the default address pool if the cluster has none, so that `docker info` shows it. Docker 20.10.24 does this
 * after a daemon restart or a second election.
 */
export function setDefaultPool(tx: WriteTx): void {
	for (const cluster of tx.all('cluster').filter(isWithoutPool))
		tx.update('cluster', { ...cluster, defaultAddressPool: [...DEFAULT_POOLS] });
}

/** Creates the ingress network object. The allocator chooses its subnet later. */
function ingressNetwork(id: string): Network {
	return {
		id,
		meta: NO_META,
		spec: {
			annotations: { name: 'ingress' },
			ingress: true,
			driverConfig: { name: 'overlay' },
			ipam: { driver: { name: 'default' } }
		}
	};
}

function predefinedNetwork(id: string, name: string): Network {
	return {
		id,
		meta: NO_META,
		spec: {
			annotations: { name, labels: { 'com.docker.swarm.predefined': 'true' } },
			driverConfig: { name },
			ipam: { driver: { name: 'default' } }
		}
	};
}

/** Generates an unlock key: `SWMKEY-1-` followed by 32 random bytes in unpadded base64. */
export function newUnlockKey(rng: Rng): string {
	const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
	let text = '';
	for (let i = 0; i < 42; i++) text += alphabet[rng.int(64)]!;
	// The last base64 digit holds only the remaining four bits.
	return `SWMKEY-1-${text}${alphabet[rng.int(16) * 4]!}`;
}

/** Returns true if `key` is a well-formed unlock key. */
export function isUnlockKey(key: string): boolean {
	return /^SWMKEY-1-[A-Za-z0-9+/]{43}$/.test(key);
}

export function rotatedTokens(
	cluster: Cluster,
	rotate: { workerToken: boolean; managerToken: boolean },
	rng: Rng
): Cluster['rootCa']['joinTokens'] {
	const digest = cluster.rootCa.caCertHash.replace('sha256:', '');
	const { worker, manager } = cluster.rootCa.joinTokens;
	return {
		worker: rotate.workerToken ? newToken(digest, rng) : worker,
		manager: rotate.managerToken ? newToken(digest, rng) : manager
	};
}

/**
 * Generates a fake SHA-256 digest for a new root certificate. A random value is enough, because signatures aren't
 * simulated.
 */
export function newRootDigest(rng: Rng): string {
	return rng.hex(64);
}
