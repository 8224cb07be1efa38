import type { ClusterView } from '../cluster.ts';
import type { LinkFault } from '../reducers/faults.ts';
import { conditionOf } from '../machine-mark.ts';

/** An active fault. `undo` holds the arguments of the `fault` command that repairs it. */
export type ActiveFault = { undo: string } &
	/** 'swarm' means that Docker is running, but found its swarm certificates invalid at startup. */
	(
		| { kind: 'power' | 'daemon' | 'paused' | 'disk' | 'swarm'; machine: string }
		| { kind: 'clock'; machine: string; aheadMs: number }
		| { kind: 'port'; machine: string; port: string }
		| { kind: 'partition'; sides: string[][] }
		| ({ kind: 'link' } & LinkFault)
		| { kind: 'loss'; of: 'raft' | 'call'; loss: number }
		| { kind: 'registry'; state: 'slow' | 'down'; slowness: number | undefined }
		| { kind: 'internet' }
	);

/** Lists all active faults: network faults first, then those of each machine. */
export function activeFaults(view: ClusterView): ActiveFault[] {
	const { faults } = view;
	const broken: ActiveFault[] = [];
	if (view.partition.length > 0) broken.push({ kind: 'partition', sides: view.partition, undo: 'heal partition' });
	for (const link of faults.links) broken.push({ kind: 'link', ...link, undo: `heal ${link.a}-${link.b}` });
	for (const of of ['raft', 'call'] as const) {
		const loss = faults.loss[of];
		if (loss > 0) broken.push({ kind: 'loss', of, loss, undo: `drop ${of} 0%` });
	}
	if (!view.isOnline) broken.push({ kind: 'internet', undo: 'internet on' });
	if (faults.registry !== 'up')
		broken.push({ kind: 'registry', state: faults.registry, slowness: faults.slowness, undo: 'registry on' });
	for (const machine of view.machines.keys()) broken.push(...activeFaultsOn(view, machine));
	return broken;
}

/** Lists the active faults of one machine. */
export function activeFaultsOn(view: ClusterView, machine: string): ActiveFault[] {
	const { faults } = view;
	const broken: ActiveFault[] = [];
	const condition = conditionOf(view, machine);
	if (condition === 'off') broken.push({ kind: 'power', machine, undo: `power on ${machine}` });
	else {
		if (view.machines.get(machine)?.daemon === 'down')
			broken.push({ kind: 'daemon', machine, undo: `start ${machine}` });
		if (view.machines.get(machine)?.paused) broken.push({ kind: 'paused', machine, undo: `resume ${machine}` });
	}
	if (condition === 'up' && view.machines.get(machine)?.swarm === 'error')
		broken.push({ kind: 'swarm', machine, undo: 'repair' });
	for (const blocked of faults.ports) {
		if (blocked.machine === machine)
			broken.push({ kind: 'port', ...blocked, undo: `unblock ${machine} ${blocked.port}` });
	}
	if (faults.fullDisks.includes(machine)) broken.push({ kind: 'disk', machine, undo: `empty disk ${machine}` });
	const clock = faults.clocks.find((wrong) => wrong.machine === machine);
	if (clock) broken.push({ kind: 'clock', ...clock, undo: `clock ${machine} sync` });
	return broken;
}
