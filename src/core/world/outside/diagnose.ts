import { parseUrl } from '../../programs/http/url.ts';
import type { ContainerLeg, Journey, Leg } from '../../sim/net/journey.ts';
import type { Net } from '../../sim/net/net.ts';
import type { ServiceSummary, TaskSummary, VisitFailure } from '../../trace-events.ts';
import type { ClusterView } from '../../view/cluster.ts';
import { isRunning, runningTasks } from '../../view/running.ts';
import type { PageResult } from './page.ts';

/** The information needed to diagnose a simulated visitor's failed request. */
export interface FailedVisit {
	net: Net;
	view: ClusterView;
	journey: Journey;
	page: PageResult;
	/** The machine through which the request entered the cluster. */
	via: string;
	expect: string;
	/** IDs of the services that handled the last successful request. */
	services: readonly string[];
}

interface VisitDiagnosis {
	failure: VisitFailure;
	/** The trace event that caused the failure, or 0 if there is none. */
	cause: number;
}

const ENDED: readonly TaskSummary['state'][] = ['complete', 'shutdown', 'failed', 'rejected', 'orphaned'];

/** Returns the IDs of the services that a request passed through. */
export function servicesOn({ legs }: Journey, view: ClusterView): string[] {
	const tasks = view.bestStore()?.tasks;
	return legs
		.map((leg) => (leg.kind === 'container' ? tasks?.get(leg.taskId)?.serviceId : undefined))
		.filter((id) => id !== undefined);
}

/**
 * Finds the root cause of a failed request. Checks the deepest backend first, since a proxy's 502 is only a symptom.
 */
export function diagnose(visit: FailedVisit): VisitDiagnosis {
	const { legs } = visit.journey;
	const containers = legs.filter((leg) => leg.kind === 'container');
	// Check for oversized packets first, because they make healthy containers look unresponsive.
	const lossy = containers.findLast(({ isTooLarge }) => isTooLarge);
	if (lossy) return diagnoseContainer(lossy, visit)!;
	for (const [i, leg] of [...legs.entries()].reverse()) {
		const sender = legs
			.slice(0, i)
			.findLast((one): one is ContainerLeg => one.kind === 'container' && isConnected(one));
		const found = diagnoseLeg(leg, sender, visit);
		if (found) return found;
	}
	return (
		missingService(visit) ?? (containers.length === 0 ? diagnoseEntryNode(visit) : diagnoseResponse(containers, visit))
	);
}

const isConnected = ({ state }: ContainerLeg): boolean => state === 'connected' || state === 'answered';

/** @param sender the last container that the request reached before this hop */
function diagnoseLeg(leg: Leg, sender: ContainerLeg | undefined, visit: FailedVisit): VisitDiagnosis | undefined {
	if (leg.kind === 'machine') return undefined;
	if (leg.kind === 'container') return diagnoseContainer(leg, visit);
	const services = servicesOf(visit.view);
	const { who, cause } = { who: sender?.name ?? visit.via, cause: sender ? lastChange(sender, visit) : 0 };
	if (leg.kind === 'no task') {
		const service = services.find(({ name }) => name === leg.service);
		return {
			failure: { why: 'no task', service: leg.service },
			cause: service ? causeOfNoTasks(service.id, visit) : (missingService(visit)?.cause ?? cause)
		};
	}
	if (leg.kind === 'no route' && leg.isOverlap) return { failure: { why: 'overlap', who, to: leg.address }, cause };
	const to = leg.kind === 'no route' ? leg.address : leg.name;
	const meant = services.filter(
		({ name, networks = [] }) => name === to || networks.some(({ vip, aliases }) => vip === to || aliases.includes(to))
	);
	const empty = meant.find(({ id }) => !hasRunningTask(id, visit.view));
	if (empty) return { failure: { why: 'no task', service: empty.name }, cause: causeOfNoTasks(empty.id, visit) };
	// A proxy may still be using the address of a task that has ended.
	const former = tasksOf(visit.view).findLast(({ networks = [] }) => networks.some(({ address }) => address === to));
	const found = former ? diagnoseTask(former, visit) : startedTooLate(leg, visit);
	// An update to either service may have removed their shared network, so blame the most recent change.
	const changes = [former?.serviceId, ...meant.map(({ id }) => id)].map((id) => visit.view.seqOf(`service ${id}`) ?? 0);
	return found ?? missingService(visit) ?? { failure: { why: leg.kind, who, to }, cause: Math.max(cause, ...changes) };
}

/**
 * Finds a service that had no running task when a proxy tried its virtual IP. That attempt takes seconds to fail, so the
 * service may have a task again by now.
 */
function startedTooLate(leg: Leg, visit: FailedVisit): VisitDiagnosis | undefined {
	if (leg.kind !== 'no route') return undefined;
	const { view, journey } = visit;
	const service = servicesOf(view).find(
		({ id, name, networks = [] }) =>
			visit.services.includes(id) && (name === leg.asked || networks.some(({ vip }) => vip === leg.address))
	);
	if (!service) return undefined;
	const running = tasksOf(view).filter(({ serviceId, state }) => serviceId === service.id && state === 'running');
	if (running.some(({ stateAt }) => stateAt < journey.startedAt)) return undefined;
	return { failure: { why: 'no task', service: service.name }, cause: causeOfNoTasks(service.id, visit) };
}

function diagnoseContainer(leg: ContainerLeg, visit: FailedVisit): VisitDiagnosis | undefined {
	if (leg.isTooLarge)
		return { failure: { why: 'too large', from: leg.from, machine: leg.machine }, cause: lastChange(leg, visit) };
	if (leg.state === 'answered' && visit.page.failure === undefined) return undefined;
	const { net, view } = visit;
	const { name: who, machine, from, key } = leg;
	const blocked = net.blockingRule(from, machine, key)?.by;
	if (blocked !== undefined || isUnreachable(machine, from, visit))
		return { failure: { why: 'unreachable', machine }, cause: blocked ?? causeOfUnreachable(machine, from, visit) };
	const cause = lastChange(leg, visit);
	const container = [...view.machine(machine).containers.values()].find(({ taskId, name }) =>
		leg.taskId === '' ? name === who : taskId === leg.taskId
	);
	if (container?.state !== 'running' && container?.state !== 'paused') return { failure: { why: 'ended', who }, cause };
	if (leg.state === 'refused')
		return { failure: { why: 'not listening', who, port: Number(/(?<!\d)\d+$/.exec(key)) }, cause };
	const isLate = visit.page.failure === 'timeout' || visit.page.status === 504;
	return isLate && leg.state !== 'answered' ? { failure: { why: 'slow', who }, cause } : undefined;
}

/**
 * Finds a previously used service that has no running tasks. Proxies don't contact such a service, so it doesn't appear
 * in the request's path.
 */
function missingService(visit: FailedVisit): VisitDiagnosis | undefined {
	const { view } = visit;
	const id = visit.services.findLast((one) => !hasRunningTask(one, view));
	if (id === undefined) return undefined;
	const task = tasksOf(view).find(({ serviceId }) => serviceId === id);
	const service = view.bestStore()?.services.get(id)?.name ?? task?.name.replace(/\.[^.]*$/, '') ?? id;
	// Ignore the service if it has been recreated under the same name.
	if (servicesOf(view).some((other) => other.name === service && other.id !== id)) return undefined;
	return { failure: { why: 'no task', service }, cause: causeOfNoTasks(id, visit) };
}

/** Diagnoses a request that never reached a container. */
function diagnoseEntryNode(visit: FailedVisit): VisitDiagnosis {
	const { view, via, page } = visit;
	const { port, host } = parseUrl(page.url)!;
	if (isUnreachable(via, via, visit))
		return { failure: { why: 'unreachable', machine: via }, cause: causeOfUnreachable(via, via, visit) };
	if (page.failure === 'unreachable' || !visit.net.canReach('visitors', via))
		return { failure: { why: 'unreachable', machine: host }, cause: 0 };
	const rule = visit.net.blockingRule('visitors', via, `tcp/${port}`);
	if (rule && !rule.fault) return { failure: { why: 'unreachable', machine: via }, cause: rule.by };
	const service = servicesOf(view).find(({ ports }) => ports.some(({ published }) => published === port));
	if (service && !hasRunningTask(service.id, view))
		return { failure: { why: 'no task', service: service.name }, cause: causeOfNoTasks(service.id, visit) };
	const changes = [service?.id, ...visit.services].map((id) => view.seqOf(`service ${id}`) ?? 0);
	return { failure: { why: 'closed', port }, cause: Math.max(...changes) };
}

/**
 * Diagnoses a bad response when all containers on the path are running. The most recent container start is taken as the
 * cause.
 */
function diagnoseResponse(legs: readonly ContainerLeg[], visit: FailedVisit): VisitDiagnosis {
	const { status, failure } = visit.page;
	const emptied = legs.map(({ taskId }) => visit.net.sim.trace.latest.get(`${taskId} volume`) ?? 0);
	const cause = Math.max(...legs.map((leg) => lastChange(leg, visit)), ...emptied);
	if (failure !== undefined) {
		const who = (legs.findLast(({ isCut }) => isCut) ?? legs.findLast((leg) => leg.status === 0) ?? legs.at(-1)!).name;
		return { failure: { why: failure === 'timeout' ? 'slow' : 'no page', who }, cause };
	}
	const database = legs.findLast(({ refusal }) => refusal === 'refused login');
	if (database?.sender)
		return { failure: { why: 'refused login', who: database.sender.name, to: database.name, status }, cause };
	const who = (legs.findLast((leg) => leg.status === status) ?? legs[0]!).name;
	return {
		failure: status >= 400 ? { why: 'status', who, status } : { why: 'content', who, text: visit.expect },
		cause
	};
}

function diagnoseTask(task: TaskSummary, visit: FailedVisit): VisitDiagnosis | undefined {
	const machine = visit.view.machineOfNode(task.nodeId);
	if (isUnreachable(machine, visit.via, visit))
		return { failure: { why: 'unreachable', machine }, cause: causeOfUnreachable(machine, visit.via, visit) };
	if (runningTasks(visit.view).has(task.id)) return undefined;
	return { failure: { why: 'ended', who: task.name }, cause: lastChange({ taskId: task.id }, visit) };
}

/** Returns the trace event that left a service without tasks: its latest task exit or service update. */
function causeOfNoTasks(serviceId: string, visit: FailedVisit): number {
	const { view } = visit;
	const causes = [...(view.bestStore()?.tasks.values() ?? [])]
		.filter((task) => task.serviceId === serviceId)
		.map((task) => {
			if (ENDED.includes(task.state)) return view.seqOf(`task ${task.id}`) ?? 0;
			return task.state === 'running' ? (diagnoseTask(task, visit)?.cause ?? 0) : 0;
		});
	return causes.reduce((a, b) => Math.max(a, b), view.seqOf(`service ${serviceId}`) ?? 0);
}

/** Returns the trace event in which a task's container last started or exited. */
function lastChange({ taskId }: Pick<ContainerLeg, 'taskId'>, { net }: FailedVisit): number {
	return net.sim.trace.latest.get(`${taskId} container`) ?? 0;
}

function isUnreachable(machine: string, from: string, { net, view }: FailedVisit): boolean {
	return view.machines.has(machine) && (!net.canReach(from, machine) || view.machine(machine).paused);
}

function causeOfUnreachable(machine: string, from: string, { net }: FailedVisit): number {
	const host = net.find(machine)!;
	return machine === from || !host.isUp ? host.silencedBy : net.faults.outageCause(from, machine);
}

function hasRunningTask(serviceId: string, view: ClusterView): boolean {
	const running = runningTasks(view);
	for (const task of view.bestStore()?.tasks.values() ?? [])
		if (task.serviceId === serviceId && task.desired === 'running' && isRunning(task, running)) return true;
	return false;
}

const servicesOf = (view: ClusterView): ServiceSummary[] => [...(view.bestStore()?.services.values() ?? [])];

/** Returns all tasks, with removed tasks first. */
const tasksOf = (view: ClusterView): TaskSummary[] => [
	...view.gone.values(),
	...(view.bestStore()?.tasks.values() ?? [])
];
