import type { LeaderContext } from '../component.ts';
import type { Cluster, SwarmNode } from '../objects.ts';
import type { WriteTx } from '../store/store.ts';
import { newRootCertificate } from './certificates.ts';
import { issuerKeyOf, tlsInfoOf } from './tls-info.ts';
import { newToken } from './tokens.ts';

/**
 * Maximum number of nodes that are asked to renew their certificates in each round. Source: swarmkit ca/reconciler.go.
 */
const BATCH_SIZE = 30;
const ROUND_MS = 3000;

/**
 * Returns the root CA state after a spec update. Changing ForceRotate starts a new rotation, replacing any rotation in
 * progress. The old root stays trusted until all nodes have renewed their certificates. Source: swarmkit
 * controlapi/ca_rotation.go.
 */
export function rotatedRoot(
	cluster: Cluster,
	spec: Cluster['spec'],
	rng: Parameters<typeof newRootCertificate>[0],
	now: string
): Cluster['rootCa'] {
	const wanted = spec.caConfig.forceRotate ?? 0;
	const { rootCa } = cluster;
	if (wanted === (rootCa.lastForcedRotation ?? 0)) return rootCa;
	const rootRotation = { caCert: newRootCertificate(rng, now), caCertHash: `sha256:${rng.hex(64)}` };
	return { ...rootCa, rootRotation, lastForcedRotation: wanted };
}

/**
 * Starts the loop that completes root CA rotations. It asks all nodes to renew their certificates, and then switches to
 * the new root. An offline node blocks the rotation.
 *
 * Source: swarmkit ca/reconciler.go; timing and order measured with `swarm ca --rotate`.
 */
export function startRootRotation(context: LeaderContext): void {
	const { store, scope } = context;
	let isRunning = false;

	const runRound = (): void => {
		isRunning = false;
		if (!rotationOf(store.all('cluster')[0])) return;
		isRunning = true;
		scope.after(ROUND_MS, runRound);
		store.update('rotate CA', (tx) => {
			const cluster = tx.all('cluster')[0];
			const rotation = rotationOf(cluster);
			if (!cluster || !rotation) return undefined;
			const key = issuerKeyOf(cluster.rootCa);
			const behind = tx.all('node').filter((node) => node.description?.tlsInfo?.certIssuerPublicKey !== key);
			if (behind.length === 0) {
				finish(tx, cluster, rotation);
				return 'new root CA';
			}
			for (const node of behind.filter(canRequestRenewal).slice(0, BATCH_SIZE)) {
				tx.update('node', { ...node, certificate: { ...node.certificate!, status: 'ROTATE' } });
			}
			return undefined;
		});
	};

	const finish = (
		tx: WriteTx,
		cluster: Cluster,
		{ caCert, caCertHash }: NonNullable<ReturnType<typeof rotationOf>>
	): void => {
		const digest = caCertHash.replace('sha256:', '');
		const { rootRotation: _, ...rest } = cluster.rootCa;
		const joinTokens = { worker: newToken(digest, context.rng), manager: newToken(digest, context.rng) };
		const rootCa = { ...rest, caCert, caCertHash, joinTokens };
		tx.update('cluster', { ...cluster, rootCa });
		for (const node of tx.all('node')) {
			if (node.description)
				tx.update('node', { ...node, description: { ...node.description, tlsInfo: tlsInfoOf(rootCa) } });
		}
	};

	scope.onEnd(
		store.watch((changes) => {
			const isBegun = changes.some(({ kind, object }) => kind === 'cluster' && rotationOf(object));
			if (isBegun && !isRunning) {
				isRunning = true;
				scope.after(0, runRound);
			}
		})
	);
	runRound();
}

function rotationOf(cluster: Cluster | undefined): Cluster['rootCa']['rootRotation'] {
	return cluster?.rootCa.rootRotation;
}

function canRequestRenewal({ certificate, description }: SwarmNode): boolean {
	return certificate !== undefined && description !== undefined && certificate.status !== 'ROTATE';
}
