// The two things that outrank all other news: a task that has started without its data, and a swarm without a quorum.
import type { VolumeContent } from '../trace-events.ts';
import type { ClusterView } from './cluster.ts';
import { conditionOf } from './machine-mark.ts';
import { hasData, usersOf, type EmptyStart } from './reducers/volumes.ts';
import { isInRaft, sidesOf } from './sides.ts';
import { taskOfContainer } from './text/names.ts';

/** A task that's running without the data that it used to have. */
export interface DataLoss {
	event: EmptyStart;
	service: string;
	/** The name of the volume that still has the data, on the machine `event.left.where`. */
	leftIn: string;
	/** True until the user's next action. */
	isNews: boolean;
}

export interface LostQuorum {
	/** The largest number of managers that can reach each other. */
	running: number;
	of: number;
	needed: number;
}

const sizeOf = (content: VolumeContent): number => (hasData(content) ? (content.rows ?? content.count) : 0);

/**
 * Returns the losses of this step, with a database's before any files, and then the latest first. Once the user has acted
 * again, a loss ends when the new volume has as much data as the old one. A veiled view and a manager's view have none.
 */
export function dataLosses(view: ClusterView): DataLoss[] {
	if (view.isVeiled || view.seenBy !== '') return [];
	const isFiles = ({ event }: DataLoss): number => Number(event.left.content.unit === 'files');
	return [...view.emptyStarts.values()]
		.flatMap((event) => (event.seq > view.step.seq ? (lossOf(event, view) ?? []) : []))
		.sort((a, b) => isFiles(a) - isFiles(b) || b.event.seq - a.event.seq);
}

function lossOf(event: EmptyStart, view: ClusterView): DataLoss | undefined {
	const { task, name, where, left, seq, kind } = event;
	const [here, there] = [view.machines.get(where), view.machines.get(left.where)];
	if (!here || !there || !usersOf(here, name).some((one) => taskOfContainer(one) === task)) return undefined;
	const old = [...there.volumes.values()]
		.filter((one) => (there !== here || one.name !== name) && hasData(one.content))
		.filter((one) => one.name === name || (one.user?.task === task && (kind !== 'anonymous' || one.kind === kind)))
		.sort((a, b) => Number(b.name === name) - Number(a.name === name) || b.seq - a.seq)[0];
	if (!old) return undefined;
	const refused = view.commands.findLast(({ hasWritten, hasEntered, code }) => hasWritten && !hasEntered && code === 1);
	const isNews = seq > Math.max(view.action?.seq ?? 0, refused?.seq ?? 0);
	const own = here.volumes.get(name)?.content;
	if (!isNews && own && hasData(own) && sizeOf(own) >= sizeOf(old.content)) return undefined;
	return { event, service: task.replace(/\.\d+$/, ''), leftIn: old.name, isNews };
}

/**
 * Returns the numbers if too many managers are down or split off to form a majority. A lesson gets none, because its
 * questions and stories follow the managers as they find that out.
 */
export function lostQuorumIn(view: ClusterView): LostQuorum | undefined {
	if (view.isVeiled || view.seenBy !== '' || view.step.number > 0) return undefined;
	const of = view.managers().length;
	// A new manager is a voter for a moment before its Raft has started.
	function isJoining(name: string): boolean {
		const swarm = view.machines.get(name)?.swarm;
		return conditionOf(view, name) === 'up' && (swarm === 'active' || (swarm === 'pending' && !view.rafts.has(name)));
	}
	const counts = sidesOf(view).map(({ managers }) =>
		managers.filter((name) => isInRaft(view, name) || isJoining(name))
	);
	const [running, needed] = [Math.max(0, ...counts.map(({ length }) => length)), Math.floor(of / 2) + 1];
	return of > 0 && running < needed ? { running, of, needed } : undefined;
}
