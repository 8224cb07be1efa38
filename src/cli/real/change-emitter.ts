import { isDeepStrictEqual } from 'node:util';
import type { Node } from '../../core/api/wire/node.ts';
import type { Sim } from '../../core/sim/sim.ts';
import type { NodeSummary, ServiceSummary, StoreChange, TaskSummary, TraceEvent } from '../../core/trace-events.ts';
import { emptySummary, type Summary } from './summaries.ts';

type EventOf<Type extends TraceEvent['type']> = Extract<TraceEvent, { type: Type }>;
type Facts<Type extends TraceEvent['type']> = Omit<EventOf<Type>, 'type' | 'where'>;

/**
 * Compares each poll of a real swarm with the previous one, and emits the changes as trace events. Raft messages,
 * terms, logs and causes are missing, because the API doesn't expose them.
 */
export class ChangeEmitter {
	/** The last event emitted for each key, as JSON. Used to skip duplicates. */
	private readonly lastEmitted = new Map<string, string>();
	private readonly containers = new Map<string, Map<string, string>>();
	private known = emptySummary();
	/** The manager whose store was last emitted, or '' if none. */
	private storeOwner = '';

	constructor(private readonly sim: Sim) {}

	machine(where: string, facts: Facts<'machine'>): void {
		const isNew = this.emitIfChanged(`machine ${where}`, { type: 'machine', where, ...facts });
		if (!isNew || (facts.daemon === 'up' && facts.power === 'on')) return;
		// The daemon is down, so forget its Raft state. It's then emitted again when the daemon returns.
		this.forgetRaft(where);
		if (facts.power === 'on') return;
		this.containers.delete(where);
		this.lastEmitted.delete(`ports ${where}`);
	}

	membership(where: string, facts: Facts<'engine.swarm'>): void {
		if (!this.emitIfChanged(`swarm ${where}`, { type: 'engine.swarm', where, ...facts }) || facts.manager) return;
		this.forgetRaft(where);
		if (this.storeOwner === where && facts.state === 'inactive') this.storeOwner = '';
	}

	ports(where: string, ports: Facts<'ingress.ports'>['ports']): void {
		this.emitIfChanged(`ports ${where}`, { type: 'ingress.ports', where, ports });
	}

	backends(where: string, facts: Facts<'ingress.backends'>): void {
		this.emitIfChanged(`backends ${where} ${facts.serviceId}`, { type: 'ingress.backends', where, ...facts });
	}

	health(where: string, facts: Facts<'health'>): void {
		this.emitIfChanged(`health ${facts.id}`, { type: 'health', where, ...facts });
	}

	/** Takes the full list of a machine's containers, and emits the changes. */
	containersOf(where: string, all: readonly Facts<'container'>[]): void {
		const before = this.containers.get(where) ?? new Map<string, string>();
		const now = new Map(all.map((one) => [one.id, JSON.stringify(one)]));
		this.containers.set(where, now);
		for (const one of all) if (before.get(one.id) !== now.get(one.id)) this.emit({ type: 'container', where, ...one });
		for (const [id, text] of before)
			if (!now.has(id))
				this.emit({
					type: 'container',
					where,
					...(JSON.parse(text) as Facts<'container'>),
					state: 'removed'
				});
	}

	/** Emits the managers' Raft roles, and which of them the leader can reach. */
	managers(nodes: readonly Node[], machineOf: (node: Node) => string, isDown: (machine: string) => boolean): void {
		const managers = nodes
			.filter(({ ManagerStatus }) => ManagerStatus)
			.map((node) => ({ node, name: machineOf(node) }));
		const leader = managers.find(({ node }) => node.ManagerStatus?.Leader)?.name ?? '';
		const voters = managers.map(({ name }) => name);
		// Emit the leader last, so that the view never has two leaders.
		for (const name of [...voters.filter((one) => one !== leader), leader]) {
			if (name === '' || isDown(name)) continue;
			this.role(name, leader);
			this.emitIfChanged(`voters ${name}`, { type: 'raft.members', where: name, voters });
		}
		if (leader === '' || isDown(leader)) return;
		for (const { node, name } of managers)
			if (name !== leader)
				this.emitIfChanged(`peer ${leader} ${name}`, {
					type: 'raft.peer',
					where: leader,
					peer: name,
					active: node.ManagerStatus!.Reachability === 'reachable'
				});
	}

	/** Reports that a manager has no leader. */
	leaderless(where: string): void {
		this.role(where, '');
	}

	/** Emits the changes in the swarm's objects. `where` is the leader's machine. */
	store(where: string, now: Summary, index: number): void {
		const before = this.storeOwner === where ? this.known : emptySummary();
		const changes = differences(before, now);
		const old = this.known;
		this.known = now;
		this.storeOwner = where;
		if (changes.length > 0) this.emit({ type: 'store.apply', where, index, term: 0, label: '', leader: true, changes });
		this.nodes(where, old, now);
		this.services(where, old, now);
		this.tasks(where, old, now);
	}

	/** Emits an event without a cause, because Docker's API doesn't report causes. */
	private emit(event: TraceEvent): void {
		this.sim.trace.cause = 0;
		this.sim.trace.emit(event);
	}

	private forgetRaft(where: string): void {
		for (const key of this.lastEmitted.keys())
			if (key === `raft ${where}` || key === `voters ${where}` || key.startsWith(`peer ${where} `))
				this.lastEmitted.delete(key);
	}

	private role(where: string, leader: string): void {
		const role = where === leader ? 'leader' : 'follower';
		this.emitIfChanged(`raft ${where}`, { type: 'raft.role', where, role, term: 0, leader, why: '' });
	}

	/** Emits `event` unless it equals the last event with the same key. Returns true if it was emitted. */
	private emitIfChanged(key: string, event: TraceEvent): boolean {
		const text = JSON.stringify(event);
		if (this.lastEmitted.get(key) === text) return false;
		this.lastEmitted.set(key, text);
		this.emit(event);
		return true;
	}

	private nodes(where: string, old: Summary, now: Summary): void {
		for (const [id, node] of now.node) {
			const was = old.node.get(id);
			if (was?.state !== node.state || was.hostname !== node.hostname || was.message !== node.message)
				this.emit({ type: 'node.state', where, node, was: was?.state ?? 'none' });
			const what = was ? nodeChange(was, node) : '';
			if (what) this.emit({ type: 'node.spec', where, node, what });
		}
		for (const [id, node] of old.node)
			if (!now.node.has(id)) this.emit({ type: 'node.state', where, node, was: node.state, gone: true });
	}

	private services(where: string, old: Summary, now: Summary): void {
		for (const [id, service] of now.service) {
			const was = old.service.get(id);
			if (!was) this.emit({ type: 'service.change', where, service, what: 'created', detail: '' });
			else {
				const change = serviceChange(was, service);
				if (change) this.emit({ type: 'service.change', where, service, ...change });
			}
		}
		for (const [id, service] of old.service)
			if (!now.service.has(id)) this.emit({ type: 'service.change', where, service, what: 'removed', detail: '' });
	}

	private tasks(where: string, old: Summary, now: Summary): void {
		const about = (task: TaskSummary, { node, service }: Summary): { service: string; node: string } => ({
			service: service.get(task.serviceId)?.name ?? '',
			node: node.get(task.nodeId)?.hostname ?? ''
		});
		for (const [id, task] of now.task) {
			const was = old.task.get(id);
			if (
				was?.state === task.state &&
				was.desired === task.desired &&
				was.err === task.err &&
				was.nodeId === task.nodeId
			)
				continue;
			const { state = 'none', desired = 'none' } = was ?? {};
			this.emit({ type: 'task.state', where, task, ...about(task, now), was: state, wasDesired: desired });
		}
		for (const [id, task] of old.task)
			if (!now.task.has(id)) this.emit({ type: 'task.gone', where, task, ...about(task, old) });
	}
}

function differences(before: Summary, now: Summary): StoreChange[] {
	const changes: StoreChange[] = [];
	for (const kind of Object.keys(now) as (keyof Summary)[]) {
		for (const [id, object] of now[kind]) {
			if (isDeepStrictEqual(before[kind].get(id), object)) continue;
			const put =
				typeof object === 'string'
					? { op: 'put', kind, id, name: object }
					: { op: 'put', kind, object, ...(kind === 'cluster' && { id, name: 'default' }) };
			changes.push(put as StoreChange);
		}
		for (const id of before[kind].keys()) if (!now[kind].has(id)) changes.push({ op: 'delete', kind, id });
	}
	return changes;
}

function nodeChange(was: NodeSummary, node: NodeSummary): string {
	const parts: string[] = [];
	if (was.availability !== node.availability) parts.push(`availability ${node.availability}`);
	if (was.role !== node.role) parts.push(`role ${node.role}`);
	return parts.join(', ');
}

function serviceChange(
	was: ServiceSummary,
	service: ServiceSummary
): { what: 'updated' | 'scaled' | 'rolled back'; detail: string } | undefined {
	const parts: string[] = [];
	if (was.replicas !== service.replicas) parts.push(`replicas ${was.replicas} → ${service.replicas}`);
	if (was.image !== service.image) parts.push(`image ${service.image}`);
	const isRollback = service.updateState === 'rollback_started' && was.updateState !== service.updateState;
	if (isRollback) return { what: 'rolled back', detail: service.updateMessage };
	const isSameSpec = was.specVersion === service.specVersion;
	if (isSameSpec && was.replicas === service.replicas && samePorts(was, service)) return undefined;
	return { what: isSameSpec && parts.length > 0 ? 'scaled' : 'updated', detail: parts.join(', ') };
}

function samePorts(a: ServiceSummary, b: ServiceSummary): boolean {
	return JSON.stringify(a.ports) === JSON.stringify(b.ports);
}
