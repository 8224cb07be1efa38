import type { PortAccess, PortBlock } from '../trace-events.ts';
import type { ClusterView } from './cluster.ts';

/** What a machine's firewall does with a TCP port. undefined if it has no rules, or if the view hides them. */
export function accessTo(view: ClusterView, machine: string, port: number): PortAccess | undefined {
	return view.faults.access?.[machine]?.find((one) => one.port === port && one.protocol === 'tcp');
}

/** The machines whose firewalls keep strangers from a published port, each with what stops them. */
export function blockedFromOutside(view: ClusterView, port: number): (PortBlock & { machine: string })[] {
	return [...view.machines.keys()].flatMap((machine) => {
		const access = accessTo(view, machine, port);
		return access?.published && access.outside ? { machine, ...access.outside } : [];
	});
}
