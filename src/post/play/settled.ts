import type { NodeSummary, ServiceSummary } from '../../core/trace-events.ts';
import type { ClusterView } from '../../core/view/cluster.ts';
import { diagnoseService } from '../../core/view/diagnosis/hangs.ts';
import { majorityIn, sidesOf } from '../../core/view/sides.ts';

/** How long playback waits for a task or node to become ready, in virtual ms. */
export const SETTLING_MS = 60_000;
const STARTING = ['new', 'pending', 'assigned', 'accepted', 'preparing', 'ready', 'starting'];
const BRINGS_NODE_BACK = /\b(?:restart|start|reboot|unlock|join|init)\b/;

/**
 * Returns true if the swarm has finished reacting to the previous commands. Waiting for this imitates the pause while a
 * person types the next command.
 */
export function isSettled(view: ClusterView): boolean {
	const majority = majorityIn(view);
	const store = view.bestStore();
	if (!majority || !store) return true;
	if (!majority.includes(view.leader()?.machine ?? '')) return false;
	const up = sidesOf(view)
		.flatMap(({ members }) => members)
		.map((name) => view.machine(name).nodeId);
	const mayComeBack = view.commands.some(({ at, line }) => view.now - at < SETTLING_MS && BRINGS_NODE_BACK.test(line));
	const hasStaleStatus = ({ id, state }: NodeSummary): boolean =>
		state === 'ready' ? !up.includes(id) : mayComeBack && up.includes(id);
	const changing = [...store.tasks.values()].filter(({ state, desired, stateAt, nodeId }) =>
		desired === 'running' || desired === 'ready'
			? STARTING.includes(state) && view.now - stateAt < SETTLING_MS
			: desired === 'remove' && state === 'running' && up.includes(nodeId)
	);
	// Don't wait for failing services or rolling updates. Posts often inspect an update while it's in progress.
	const isIgnored = (service: ServiceSummary | undefined): boolean =>
		service !== undefined && (isUpdating(service) || diagnoseService(view, service) !== undefined);
	const services = [...new Set(changing.map(({ serviceId }) => store.services.get(serviceId)))];
	return ![...store.nodes.values()].some(hasStaleStatus) && services.every(isIgnored);
}

export const isUpdating = ({ updateState }: ServiceSummary): boolean =>
	['updating', 'rollback_started'].includes(updateState);
