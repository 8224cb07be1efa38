import { lastChangeOf } from '../causes.ts';
import type { LeaderContext } from '../component.ts';
import type { RaftHost } from '../manager/raft/raft-host.ts';
import type { SwarmNode } from '../objects.ts';
import { machineOf } from '../machine-name.ts';

/** Delay before retrying a role change. Source: swarmkit manager/role_manager.go, roleReconcileInterval. */
const RETRY_MS = 5000;

/**
 * Starts the role manager, which reconciles each node's role with its spec. Promotions are immediate. A demoted node is
 * first removed from Raft, so that it no longer counts towards the quorum. A demoted leader first transfers its
 * leadership.
 *
 * Source: swarmkit manager/role_manager.go.
 */
export function startRoleManager(context: LeaderContext, raft: RaftHost): void {
	const { store, scope } = context;
	const { trace } = context.sim;
	const waiting = new Map<string, 'busy' | 'retry'>();

	/** Use the role change as the trace cause, even if an unrelated node update triggered the reconciliation. */
	const becauseOfRole = (nodeId: string, act: () => void): void =>
		trace.because(lastChangeOf(trace, nodeId, 'role') || trace.cause, act);

	const reconcile = (node: SwarmNode): void => becauseOfRole(node.id, () => follow(node));

	const follow = (node: SwarmNode): void => {
		if (node.role === node.spec.desiredRole || waiting.get(node.id) === 'busy') return;
		if (node.spec.desiredRole === 'MANAGER') {
			waiting.set(node.id, 'busy');
			setRole(node.id, 'MANAGER');
			return;
		}
		const member = raft.peers.ofNode(node.id);
		if (!member) {
			waiting.set(node.id, 'busy');
			setRole(node.id, 'WORKER');
			return;
		}
		if (!raft.peers.canRemove(member.raftId)) return retry(node.id);
		waiting.set(node.id, 'busy');
		if (member.raftId === raft.raft.id) {
			// Transfer leadership first. The new leader will then remove this manager.
			raft.transferLeadership(() => retry(node.id));
			return;
		}
		raft.removePeer(member, (error) => {
			if (error) retry(node.id);
			else becauseOfRole(node.id, () => setRole(node.id, 'WORKER'));
		});
	};

	const setRole = (nodeId: string, role: SwarmNode['role']): void => {
		const hostname = machineOf(store.get('node', nodeId)) ?? nodeId.slice(0, 5);
		store.update(
			`${role === 'MANAGER' ? 'promote' : 'demote'} ${hostname}`,
			(tx) => {
				const node = tx.get('node', nodeId);
				if (node && node.spec.desiredRole === role) tx.update('node', { ...node, role });
			},
			(error) => {
				waiting.delete(nodeId);
				if (error) return retry(nodeId);
				const node = store.get('node', nodeId);
				if (node) reconcile(node);
			}
		);
	};

	const retry = (nodeId: string): void => {
		if (scope.isEnded) return;
		waiting.set(nodeId, 'retry');
		scope.after(RETRY_MS, () => {
			if (waiting.get(nodeId) !== 'retry') return;
			waiting.delete(nodeId);
			const node = store.get('node', nodeId);
			if (node) reconcile(node);
		});
	};

	const unwatch = store.watch((changes) => {
		for (const change of changes) {
			if (change.kind === 'node' && change.op !== 'delete') reconcile(change.object);
		}
	});
	scope.onEnd(unwatch);
	for (const node of store.all('node')) reconcile(node);
}
