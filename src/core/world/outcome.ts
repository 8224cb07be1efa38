import type { ClusterView } from '../view/cluster.ts';
import { isWanted } from '../view/task-states.ts';

/**
 * A summary of the cluster at the end of a recording, used to detect replays that end differently in a later Swarmlab
 * version.
 */
export interface Outcome {
	/** Maps each hostname to its role, state and availability, e.g. 'manager ready active'. */
	nodes: Record<string, string>;
	/** Maps each service name to its running and desired task counts, e.g. '2/3'. */
	services: Record<string, string>;
}

export interface OutcomeDifference {
	what: string;
	/** The recorded value, or undefined if the node or service didn't exist. */
	was: string | undefined;
	is: string | undefined;
}

export function outcomeOf(view: ClusterView): Outcome {
	const store = view.bestStore();
	// A machine that left and rejoined has two nodes. List the Down one first, so that the live one overwrites it.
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

/** Returns the differences between two outcomes: nodes first, then services, each sorted by name. */
export function outcomeDifferences(was: Outcome, is: Outcome): OutcomeDifference[] {
	return (['nodes', 'services'] as const).flatMap((kind) =>
		[...new Set([...Object.keys(was[kind]), ...Object.keys(is[kind])])]
			.sort()
			.map((what) => ({ what, was: was[kind][what], is: is[kind][what] }))
			.filter((one) => one.was !== one.is)
	);
}
