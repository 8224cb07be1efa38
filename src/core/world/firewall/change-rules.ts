import { reportAccess } from '../../sim/access.ts';
import type { Scope } from '../../sim/scope.ts';
import { dockerChains } from './docker-chains.ts';
import type { FirewallMachine } from './late.ts';
import { closedPorts, closesTheRest, exposedPorts, trackConnections } from './swarm-ports.ts';
import { Table } from './table.ts';

/** By the scope that ends with the machine's power. */
const tables = new WeakMap<Scope, Table>();

export function tableOf(machine: FirewallMachine): Table {
	let table = tables.get(machine.runningScope);
	if (!table) {
		tables.set(machine.runningScope, (table = new Table(machine)));
		machine.host.firewall.isUsed = true;
		machine.host.firewall.refresh = dockerChains(table);
	}
	return table;
}

/** Lets a tool work on the table, and tells the trace if that has changed anything. */
export function changeRules<T>(table: Table, work: () => T, isBoot = false): T {
	const { machine } = table;
	const { host, net, sim } = machine;
	if (!isBoot) {
		host.firewall.refresh!();
		trackConnections(machine);
	}
	const [before, wasClosed, wasBlocked] = [table.fingerprint, closedPorts(machine), host.firewall.blocked];
	const result = work();
	if (table.fingerprint === before && !isBoot) return result;
	const [closed, { blocked }] = [closedPorts(machine), host.firewall];
	const seq = sim.trace.emit({
		type: 'net.firewall',
		where: host.name,
		isOn: closesTheRest(machine),
		exposed: exposedPorts(machine),
		closed,
		blocked
	});
	const isWorse = closed.some((port) => !wasClosed.includes(port));
	for (const { rules, policy } of table.chains.values()) {
		for (const rule of rules) rule.by ||= seq;
		// Without the rule that had opened a port, it's the policy that closes it.
		if (policy && (isWorse || policy.by === 0)) policy.by = seq;
	}
	if (isWorse || closed.length + blocked.length < wasClosed.length + wasBlocked.length) net.noteRules(seq, isWorse);
	reportAccess(net, host);
	return result;
}
