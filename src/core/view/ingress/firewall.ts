import type { PortAccess, PortBlock } from '../../trace-events.ts';
import type { ClusterView } from '../cluster.ts';

/**
 * Returns how a machine's firewall treats a TCP port, or undefined if it has no rules or they're hidden in this view.
 */
export function accessTo(view: ClusterView, machine: string, port: number): PortAccess | undefined {
	return view.faults.access?.[machine]?.find((one) => one.port === port && one.protocol === 'tcp');
}

/** Returns the machines whose firewalls block outside access to a published port, with the reason for each. */
export function blockedFromOutside(view: ClusterView, port: number): (PortBlock & { machine: string })[] {
	return [...view.machines.keys()].flatMap((machine) => {
		const access = accessTo(view, machine, port);
		return access?.published && access.outside ? { machine, ...access.outside } : [];
	});
}
