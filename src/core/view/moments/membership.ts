// The stories of machines that become part of a swarm: its creation, a join, and a promotion.
import type { ClusterView, SeenEvent } from '../cluster.ts';
import type { Consequences } from './consequences.ts';
import { latest, unique, type Moment, type Statement, type Story } from './story.ts';
import { actionMoment, storedMoment } from './task-moments.ts';

/** Returns the story of the machine that the action has made a member, if it still is one. */
export function joinStory(found: Consequences, view: ClusterView): Story | undefined {
	const active = found.of('engine.swarm').findLast(({ state, back }) => state === 'active' && !back);
	const states = found.of('node.state').filter(({ node }) => node.id === active?.nodeId);
	const added = states.find(({ was }) => was === 'none');
	const ready = states.find(({ node }) => node.state === 'ready');
	if (!active || !ready || view.machines.get(active.where)?.nodeId !== active.nodeId) return undefined;
	if (view.bestStore()?.nodes.get(active.nodeId)?.state !== 'ready') return undefined;

	const node = active.where;
	const { role, availability } = ready.node;
	const shown = { diagram: 'replicas', machines: [node] } satisfies Partial<Moment>;
	const at = latest([active, ready]);
	if (found.of('engine.swarm').some(({ created }) => created)) {
		const result: Statement = { is: 'founded', node };
		const moments: Moment[] = [
			actionMoment(found),
			{ ...shown, at, statement: result, tag: 'founder' },
			{ ...shown, at, statement: { is: 'ready', node, takesTasks: availability === 'active' }, tag: 'ready' }
		];
		return { kind: 'join', result, moments };
	}
	const asked = found.of('net.send').find(({ kind, from }) => kind === 'C' && from === node);
	if (!asked || !added) return undefined;
	const leader = added.where;
	const result: Statement = { is: 'joined', node, role, takesTasks: availability === 'active' };
	const inRaft = role === 'manager' ? raftMoment([node], leader, found) : undefined;
	const moments: Moment[] = [
		actionMoment(found),
		{ ...shown, at: asked, statement: { is: 'applied', node }, arrows: [{ kind: 'join', from: node, to: leader }] },
		{
			...shown,
			at: added,
			statement: { is: 'admitted', node, role },
			arrows: [{ kind: 'certificate', from: leader, to: node }]
		},
		{ ...shown, at, statement: result, tag: 'joined' },
		...(inRaft ? [{ ...inRaft, at: latest([at, inRaft.at]) }] : [])
	];
	return { kind: 'join', result, moments };
}

/** Returns the story of the workers that the action has made managers. */
export function promotionStory(found: Consequences, view: ClusterView): Story | undefined {
	const withPart = (part: string) => found.of('node.spec').filter(({ what }) => what.split(', ').includes(part));
	const wanted = withPart('desired role manager');
	// Older versions have no desired role, and change the role itself.
	const changes = wanted.length > 0 ? wanted : withPart('role manager');
	const nodes = unique(changes.map(({ node }) => node.hostname));
	const [first] = changes;
	if (!first || nodes.some((name) => !view.managers().includes(name))) return undefined;
	const leader = first.where;
	const inRaft = raftMoment(nodes, leader, found);
	if (!inRaft) return undefined;
	const moments: Moment[] = [
		actionMoment(found),
		storedMoment(first, found),
		{
			at: latest([...changes, ...withPart('role manager')].filter(({ seq }) => seq < inRaft.at.seq)),
			diagram: 'replicas',
			statement: { is: 'certified', nodes },
			machines: nodes,
			arrows: nodes.map((to) => ({ kind: 'certificate', from: leader, to }))
		},
		inRaft
	];
	return { kind: 'promotion', result: inRaft.statement, moments };
}

/** Returns the moment in which new managers follow the leader, once all of them do. */
function raftMoment(nodes: string[], leader: string, found: Consequences): Moment | undefined {
	const members = found.of('raft.members').findLast(({ where }) => where === leader);
	const following = nodes.flatMap(
		(name): SeenEvent | [] => found.of('raft.role').find((one) => one.where === name && one.leader === leader) ?? []
	);
	if (!members || following.length < nodes.length) return undefined;
	const managers = members.voters.length;
	return {
		at: latest([members, ...following]),
		diagram: 'raft',
		statement: { is: 'in raft', nodes, leader, managers, needed: Math.floor(managers / 2) + 1 },
		machines: nodes,
		tag: 'new manager',
		arrows: nodes.map((to) => ({ kind: 'log', from: leader, to }))
	};
}
