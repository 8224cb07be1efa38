import type { ClusterView } from '../../../core/view/cluster.ts';
import { conditionOf } from '../../../core/view/machine-mark.ts';
import type { IconName } from '../../ui/icons/icons.ts';

/** An item in a machine's menu that injects or repairs a fault. */
export interface MachineAction {
	key: 'K' | 'S' | 'P' | 'Z' | 'C' | 'R' | 'I';
	textKey:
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
	isRepair: boolean;
}

/**
 * Returns the fault actions currently available for a machine. If a fault is already active, the action that repairs it
 * is returned instead.
 * @param task the name of a running task that can be killed, such as web.3
 */
export function machineActions(cluster: ClusterView, machine: string, task = ''): MachineAction[] {
	const condition = conditionOf(cluster, machine);
	const cut = cluster.partition.length > 0;
	const { links, loss, ports } = cluster.faults;
	const isDisturbed = links.length + ports.length + loss.raft + loss.call > 0;
	const actions: MachineAction[] = task
		? [{ key: 'K', textKey: 'killTask', fault: `kill task ${task}`, icon: 'cross', isRepair: false }]
		: [];
	// Only offer to stop or start Docker if the machine is on and has Docker installed.
	if (condition !== 'off' && cluster.machines.get(machine)?.daemon !== 'none') {
		actions.push(
			condition === 'down'
				? { key: 'S', textKey: 'start', fault: `start ${machine}`, icon: 'play', isRepair: true }
				: { key: 'S', textKey: 'stop', fault: `stop ${machine}`, icon: 'stop', isRepair: false }
		);
	}
	actions.push(
		condition === 'off'
			? { key: 'P', textKey: 'powerOn', fault: `power on ${machine}`, icon: 'power', isRepair: true }
			: { key: 'P', textKey: 'powerOff', fault: `power off ${machine}`, icon: 'power', isRepair: false }
	);
	if (condition !== 'off') {
		actions.push(
			condition === 'paused'
				? { key: 'Z', textKey: 'unpause', fault: `resume ${machine}`, icon: 'freeze', isRepair: true }
				: { key: 'Z', textKey: 'pause', fault: `pause ${machine}`, icon: 'freeze', isRepair: false }
		);
	}
	if (cut) actions.push({ key: 'C', textKey: 'heal', fault: 'heal', icon: 'heal', isRepair: true });
	else if (cluster.machines.size > 1)
		actions.push({ key: 'C', textKey: 'partition', fault: `partition ${machine}`, icon: 'cut', isRepair: false });
	if (!cut && isDisturbed) actions.push({ key: 'R', textKey: 'heal', fault: 'heal', icon: 'heal', isRepair: true });
	actions.push(
		cluster.isOnline
			? { key: 'I', textKey: 'offline', fault: 'internet off', icon: 'cut', isRepair: false }
			: { key: 'I', textKey: 'online', fault: 'internet on', icon: 'heal', isRepair: true }
	);
	return actions;
}
