// Helpers for request paths, shared by the explanation line and the Ingress diagram.
import type { Hop, HopFailure, Party } from '../../trace-events.ts';
import type { ClusterView } from '../cluster.ts';
import type { JourneyView } from '../reducers/journeys.ts';
import type { MachineView } from '../reducers/machines.ts';
import type { RequestView } from '../reducers/requests.ts';
import { runningContainers } from '../running.ts';

/**
 * Returns true if a service or machine on the request's path has changed, so that the same request might now end
 * differently.
 */
export function isOutdated({ hops, t }: JourneyView, view: ClusterView): boolean {
	const services = [...(view.bestStore()?.services.values() ?? [])];
	const tasks = [...(view.bestStore()?.tasks.values() ?? [])];
	const hasChanged = hops.some(({ to, service, port, failure }) => {
		const id = services.find(({ name }) => name === service)?.id ?? '';
		if ((view.changedAt.get(id) ?? 0) > t) return true;
		if (failure === 'no task')
			return tasks.some((task) => task.serviceId === id && task.state === 'running' && task.stateAt > t);
		const machine = failure === 'closed' ? view.machines.get(to?.machine ?? '') : undefined;
		return machine !== undefined && isOpenOn(machine, port);
	});
	return hasChanged || hasLostReceiver(hops, view);
}

/** Returns true if a task that has answered on a path has stopped since, or a port that has passed it on has closed. */
export function hasLostReceiver(hops: readonly Hop[], view: ClusterView): boolean {
	return hops.some(({ to, port, isAnswered }, i) => {
		const machine = view.machines.get(to?.machine ?? '');
		if (!to || !machine || !isAnswered) return false;
		if (to.taskId !== '' && view.bestStore()?.tasks.get(to.taskId)?.state !== 'running') return true;
		if (machine.power === 'off' || machine.paused) return true;
		// The store lags behind the machines, but it's all that a manager's view has.
		if (view.seenBy !== '') return false;
		if (to.taskId !== '') return !runningContainers(machine).some(({ taskId }) => taskId === to.taskId);
		const rule = to.kind === 'machine' && hops[i + 1]?.rule;
		return (rule === 'ingress' || rule === 'host') && !isOpenOn(machine, port);
	});
}

const isOpenOn = ({ hasLostPorts, ports }: MachineView, port: number): boolean =>
	!hasLostPorts && ports.some((open) => open.port === port);

/**
 * Reconstructs a request's path from ingress events. Used for real swarms, and for clients that don't report their
 * path.
 * @param isExpected true if an error status isn't a failure for the client
 */
export function asJourney(request: RequestView, isExpected = false): JourneyView {
	const { n, at, client, to, port, service, rule, order, task, taskId, node, status, ms, text, stage } = request;
	const machine = (name: string): Party => ({ kind: 'machine', name, machine: name, taskId: '', service: '' });
	const outcome = { isAnswered: stage === 'answered', status };
	const hops: Hop[] = [{ from: machine(client), to: machine(to), service: '', name: to, port, ...outcome }];
	if (rule !== '') {
		const name = task || (request.refusedBy?.task ?? service);
		const receiver: Party = { kind: 'container', name, machine: node, taskId, service };
		const target = request.refusedBy?.port ?? 0;
		hops.push({
			from: machine(to),
			...(node && { to: receiver }),
			service,
			rule,
			name: '',
			port: target,
			order,
			...outcome
		});
	}
	const failure = isExpected ? undefined : reasonOf(request);
	if (failure) hops.at(-1)!.failure = failure;
	return {
		way: String(n),
		count: outcome.isAnswered || failure ? 1 : 0,
		by: 'command',
		from: machine(client),
		url: '',
		host: to,
		site: '',
		hops,
		...(failure && { failedAt: hops.length - 1 }),
		status,
		text,
		ms,
		t: at + ms,
		seq: request.seqs[0]!
	};
}

function reasonOf({ failure, refusedBy, status }: RequestView): HopFailure | undefined {
	if (failure === '') return status >= 400 ? 'status' : undefined;
	if (failure === 'refused') return refusedBy ? 'not listening' : 'closed';
	return failure === 'no task' ? failure : 'no answer';
}
