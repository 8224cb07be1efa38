import { reportAccess } from '../../sim/net/port-access.ts';
import type { Scope } from '../../sim/scope.ts';
import { dockerChains } from './docker-chains.ts';
import type { FirewallMachine } from './lazy.ts';
import { closedPorts, deniesByDefault, exposedPorts, trackConnections } from './swarm-ports.ts';
import { FilterTable } from './filter-table.ts';

/** Filter tables, keyed by the machine's running scope so that each boot gets a new table. */
const tables = new WeakMap<Scope, FilterTable>();

export function tableOf(machine: FirewallMachine): FilterTable {
	let table = tables.get(machine.runningScope);
	if (!table) {
		tables.set(machine.runningScope, (table = new FilterTable(machine)));
		machine.host.firewall.isUsed = true;
		machine.host.firewall.refresh = dockerChains(table);
	}
	return table;
}

/** Runs `work`, and emits a `net.firewall` trace event if it changed the rules. */
export function changeRules<T>(table: FilterTable, work: () => T, isBoot = false): T {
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
		isOn: deniesByDefault(machine),
		exposed: exposedPorts(machine),
		closed,
		blocked
	});
	const isWorse = closed.some((port) => !wasClosed.includes(port));
	for (const { rules, policy } of table.chains.values()) {
		for (const rule of rules) rule.by ||= seq;
		// Deleting an ACCEPT rule leaves the port to the chain's policy, so record this change as the cause of the policy's
		// drops.
		if (policy && (isWorse || policy.by === 0)) policy.by = seq;
	}
	if (isWorse || closed.length + blocked.length < wasClosed.length + wasBlocked.length)
		net.faults.recordRuleChange(seq, isWorse);
	reportAccess(net, host);
	return result;
}
