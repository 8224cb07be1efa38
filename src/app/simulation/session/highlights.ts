import type { ClusterView } from '../../../core/view/cluster.ts';
import { diagramsOf, type DiagramName } from '../../../core/lesson/lesson-types.ts';
import type { Mention, ClusterObject } from '../../xterm/mention.ts';

/**
 * An index of machines, services and tasks by every name or ID that commands print for them. Must be rebuilt when the
 * cluster changes.
 */
export class NameIndex {
	private readonly exact = new Map<string, ClusterObject>();
	/** Keyed by full ID. Commands may print only the first twelve characters. */
	private readonly ids = new Map<string, ClusterObject>();
	private readonly taskNames = new Map<string, string>();

	constructor(cluster: ClusterView) {
		for (const machine of cluster.machines.values()) {
			const thing: ClusterObject = { kind: 'machine', machine: machine.name };
			this.exact.set(machine.name, thing);
			if (machine.address) this.exact.set(machine.address, thing);
			for (const container of machine.containers.values()) {
				const owner: ClusterObject = container.taskId ? { kind: 'task', task: container.taskId } : thing;
				this.addId(container.id, owner);
				this.exact.set(container.name, owner);
			}
		}
		const store = cluster.bestStore();
		if (!store) return;
		for (const node of store.nodes.values()) {
			if (node.hostname) this.addId(node.id, { kind: 'machine', machine: node.hostname });
		}
		for (const service of store.services.values()) {
			const thing: ClusterObject = { kind: 'service', service: service.id };
			this.addId(service.id, thing);
			this.exact.set(service.name, thing);
		}
		// Tasks in the same slot share a name. Sort by creation time, so that the name resolves to the newest task.
		for (const task of [...store.tasks.values()].sort((a, b) => a.createdAt - b.createdAt)) {
			const thing: ClusterObject = { kind: 'task', task: task.id };
			this.addId(task.id, thing);
			this.exact.set(task.name, thing);
			this.taskNames.set(task.id, task.name);
			if (task.containerId) this.addId(task.containerId, thing);
		}
	}

	find(word: string): ClusterObject | undefined {
		const exact = this.exact.get(word) ?? this.ids.get(word) ?? this.exact.get(word.replace(/^tasks\./, ''));
		if (exact) return exact;
		if (!/^[0-9a-z]{12,64}$/.test(word)) return undefined;
		for (const [id, thing] of this.ids) if (id.startsWith(word)) return thing;
		return undefined;
	}

	/** Looks up a name from a lesson's text, which may omit the stack prefix (`web` for `shop_web`). */
	inText(name: string): ClusterObject[] {
		const exact = this.find(name);
		return exact
			? [exact]
			: [...this.exact].flatMap(([whole, thing]) =>
					thing.kind !== 'machine' && whole.endsWith(`_${name}`) ? thing : []
				);
	}

	nameOf(task: string): string | undefined {
		return this.taskNames.get(task);
	}

	private addId(id: string, thing: ClusterObject): void {
		if (id !== '') this.ids.set(id, thing);
	}
}

/** Finds the known IDs and names in a line of terminal output, from left to right. */
export function mentionsIn(text: string, names: NameIndex): Mention[] {
	const mentions: Mention[] = [];
	for (const match of text.matchAll(/[A-Za-z0-9][\w.-]*/g)) {
		const word = match[0].replace(/(?<![.-])[.-]+$/, '');
		const thing = names.find(word);
		if (thing) mentions.push({ from: match.index, to: match.index + word.length, thing });
	}
	// `docker service ps` prints the same name for all tasks in a slot, so use the ID earlier in the row to pick the
	// right task.
	for (const mention of mentions) {
		if (mention.thing.kind !== 'task') continue;
		const name = text.slice(mention.from, mention.to);
		const byId = mentions.find(
			({ thing }) => thing.kind === 'task' && thing !== mention.thing && names.nameOf(thing.task) === name
		);
		if (byId && names.nameOf((mention.thing as { task: string }).task) === name) {
			const own = mentions.indexOf(mention);
			if (mentions.indexOf(byId) < own) mention.thing = byId.thing;
		}
	}
	return mentions;
}

/** Returns the sequence number of the last event that changed a machine, service or task. */
export function lastChangeSeq(thing: ClusterObject, cluster: ClusterView): number | undefined {
	if (thing.kind === 'task') return cluster.seqOf(`task ${thing.task}`);
	if (thing.kind === 'service') return cluster.seqOf(`service ${thing.service}`);
	const node = [...(cluster.bestStore()?.nodes.values() ?? [])].find(({ hostname }) => hostname === thing.machine);
	const seqs = [cluster.seqOf(`machine ${thing.machine}`), node && cluster.seqOf(`node ${node.id}`)];
	const known = seqs.filter((seq) => seq !== undefined);
	return known.length > 0 ? Math.max(...known) : undefined;
}

/** The machines, services and tasks to highlight in the diagrams. Highlighting a service includes its tasks. */
export interface Highlights {
	machines: ReadonlySet<string>;
	services: ReadonlySet<string>;
	tasks: ReadonlySet<string>;
}

export function highlightsFor(things: readonly ClusterObject[], cluster: ClusterView): Highlights {
	const machines = new Set<string>();
	const services = new Set<string>();
	const tasks = new Set<string>();
	for (const thing of things) {
		if (thing.kind === 'machine') machines.add(thing.machine);
		else if (thing.kind === 'task') tasks.add(thing.task);
		else {
			services.add(thing.service);
			for (const task of cluster.bestStore()?.tasks.values() ?? []) {
				if (task.serviceId === thing.service) tasks.add(task.id);
			}
		}
	}
	return { machines, services, tasks };
}

/**
 * Resolves a lesson's `mark:[diagram/]name` link. The name is a machine, service, task or ID, or the keyword `leader`
 * or `machines`. A diagram's name alone selects all machines in that diagram.
 */
export function resolveMarkLink(
	mark: string,
	cluster: ClusterView
): { diagram: DiagramName | undefined; things: ClusterObject[] } {
	const slash = mark.indexOf('/');
	const diagram = slash < 0 ? undefined : (mark.slice(0, slash) as DiagramName);
	const name = mark.slice(slash + 1);
	if (name === 'leader') {
		const leader = cluster.leader();
		return { diagram, things: leader ? [{ kind: 'machine', machine: leader.machine }] : [] };
	}
	if (name === 'machines') {
		return { diagram, things: [...cluster.machines.keys()].map((machine) => ({ kind: 'machine', machine })) };
	}
	const thing = new NameIndex(cluster).find(name);
	const whole = [...diagramsOf(undefined), ...diagramsOf({ classic: true })].find((one) => one === mark);
	if (!thing && whole) return resolveMarkLink(`${whole}/machines`, cluster);
	return { diagram, things: thing ? [thing] : [] };
}
