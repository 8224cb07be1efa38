import type { ClusterView } from '../../../../core/view/cluster.ts';
import { runningTasks } from '../../../../core/view/running.ts';
import type { Recording } from '../../../../core/world/recording.ts';
import type { DemoTexts } from '../../../../languages/en/demo.ts';
import { CREATE_WEBSITE, demoSwarm, REPLICAS } from './swarm.ts';

/** The virtual times, in ms, by which the swarm has formed and the website is running. */
const [FORMED_MS, READY_MS] = [10_000, 40_000];

/** Returns the tour's swarm with its website, a few seconds after the first visitors have arrived. */
export function toyRecording(): Recording {
	const run = (t: number, command: string, n: number) => ({ t, type: 'run', machine: 'mgr1', command, n }) as const;
	const inputs = [run(FORMED_MS, CREATE_WEBSITE, 1), run(READY_MS, 'visitors 80 --timeout 2s', 2)];
	return { ...demoSwarm(), inputs, end: READY_MS + 5000 };
}

export const machinesOff = (cluster: ClusterView): string[] =>
	[...cluster.machines.values()].filter(({ power }) => power === 'off').map(({ name }) => name);

/** Says what the live swarm is doing, in the tour's plain words. */
export function toyCaption(cluster: ClusterView, { toy: t }: DemoTexts): string {
	const off = machinesOff(cluster);
	const managers = cluster.managers();
	if (managers.filter((name) => !off.includes(name)).length <= managers.length / 2) return t.noMajority;
	if (!cluster.leader()) return t.electing;
	const nodes = [...(cluster.bestStore()?.nodes.values() ?? [])];
	const silent = nodes.find(({ hostname, state }) => off.includes(hostname) && state !== 'down');
	if (silent) return t.unnoticed(silent.hostname);
	if (runningTasks(cluster).size < REPLICAS) return t.replacing;
	return off[0] === undefined ? t.well : t.recovered(off[0]);
}
