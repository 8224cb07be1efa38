import type { ClusterView } from '../view/cluster.ts';
import { isWanted } from '../view/task-states.ts';

/** How a session ended, so that a later version of Swarmlab can tell whether a replay still ends the same way. */
export interface Outcome {
	/** Host name → role, state and availability, such as 'manager ready active'. */
	nodes: Record<string, string>;
	/** Name of the service → running and desired tasks, such as '2/3'. */
	services: Record<string, string>;
}

export interface OutcomeDifference {
	what: string;
	/** undefined: it didn't exist. */
	was: string | undefined;
	is: string | undefined;
}

export function outcomeOf(view: ClusterView): Outcome {
	const store = view.bestStore();
	// A machine that has left and joined again is listed twice; the node that's up counts.
	const nodes = [...(store?.nodes.values() ?? [])];
	const downFirst = [
		...nodes.filter(({ state }) => state === 'down'),
		...nodes.filter(({ state }) => state !== 'down')
	];
	const tasks = [...(store?.tasks.values() ?? [])].filter(isWanted);
	return {
		nodes: Object.fromEntries(
			downFirst.map(({ id, hostname, role, state, availability }) => [
				hostname || id,
				`${role} ${state} ${availability}`
			])
		),
		services: Object.fromEntries(
			[...(store?.services.values() ?? [])].map(({ id, name, mode, replicas }) => {
				const own = tasks.filter((task) => task.serviceId === id);
				const running = own.filter(({ state }) => state === 'running').length;
				return [name, `${running}/${mode === 'global' ? own.length : replicas}`];
			})
		)
	};
}

/** Nodes first, then services, each sorted by name. */
export function outcomeDifferences(was: Outcome, is: Outcome): OutcomeDifference[] {
	return (['nodes', 'services'] as const).flatMap((kind) =>
		[...new Set([...Object.keys(was[kind]), ...Object.keys(is[kind])])]
			.sort()
			.map((what) => ({ what, was: was[kind][what], is: is[kind][what] }))
			.filter((one) => one.was !== one.is)
	);
}
