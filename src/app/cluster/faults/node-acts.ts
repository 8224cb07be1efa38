import type { ClusterView } from '../../../core/view/cluster.ts';
import { conditionOf } from '../../../core/view/machine-mark.ts';
import type { IconName } from '../../ui/icons/icons.ts';

/** An item in a machine's menu that injects or repairs a fault. */
export interface Act {
	key: 'K' | 'S' | 'P' | 'Z' | 'C' | 'R' | 'I';
	word:
		| 'killTask'
		| 'stop'
		| 'start'
		| 'powerOff'
		| 'powerOn'
		| 'pause'
		| 'unpause'
		| 'partition'
		| 'heal'
		| 'offline'
		| 'online';
	/** The arguments of the `fault` command that this action runs. */
	fault: string;
	icon: IconName;
	/** True if the action repairs an active fault. */
	mends: boolean;
}

/**
 * Returns the fault actions currently available for a machine. If a fault is already active, the action that repairs it
 * is returned instead.
 * @param task the name of a running task that can be killed, such as web.3
 */
export function actsOf(cluster: ClusterView, machine: string, task = ''): Act[] {
	const condition = conditionOf(cluster, machine);
	const cut = cluster.partition.length > 0;
	const { links, loss, ports } = cluster.faults;
	const isDisturbed = links.length + ports.length + loss.raft + loss.call > 0;
	const acts: Act[] = task
		? [{ key: 'K', word: 'killTask', fault: `kill task ${task}`, icon: 'cross', mends: false }]
		: [];
	// Only offer to stop or start Docker if the machine is on and has Docker installed.
	if (condition !== 'off' && cluster.machines.get(machine)?.daemon !== 'none') {
		acts.push(
			condition === 'down'
				? { key: 'S', word: 'start', fault: `start ${machine}`, icon: 'power', mends: true }
				: { key: 'S', word: 'stop', fault: `stop ${machine}`, icon: 'power', mends: false }
		);
	}
	acts.push(
		condition === 'off'
			? { key: 'P', word: 'powerOn', fault: `power on ${machine}`, icon: 'bolt', mends: true }
			: { key: 'P', word: 'powerOff', fault: `power off ${machine}`, icon: 'bolt', mends: false }
	);
	if (condition !== 'off') {
		acts.push(
			condition === 'paused'
				? { key: 'Z', word: 'unpause', fault: `resume ${machine}`, icon: 'freeze', mends: true }
				: { key: 'Z', word: 'pause', fault: `pause ${machine}`, icon: 'freeze', mends: false }
		);
	}
	if (cut) acts.push({ key: 'C', word: 'heal', fault: 'heal', icon: 'heal', mends: true });
	else if (cluster.machines.size > 1)
		acts.push({ key: 'C', word: 'partition', fault: `partition ${machine}`, icon: 'cut', mends: false });
	if (!cut && isDisturbed) acts.push({ key: 'R', word: 'heal', fault: 'heal', icon: 'heal', mends: true });
	acts.push(
		cluster.isOnline
			? { key: 'I', word: 'offline', fault: 'internet off', icon: 'cut', mends: false }
			: { key: 'I', word: 'online', fault: 'internet on', icon: 'heal', mends: true }
	);
	return acts;
}
