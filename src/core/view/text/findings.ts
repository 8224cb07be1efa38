import type { ResourceAmount, SchedulerChoice } from '../../trace-events.ts';
import type { Reservations } from '../replicas/constraints.ts';

/** Returns the label values of the chosen node's group, and how many of its suitable nodes were avoided after failures. */
export function aroundChoice({ nodeId, nodes }: SchedulerChoice): { group: string; avoided: number } {
	const { group } = nodes.find((node) => node.nodeId === nodeId)!;
	const others = nodes.filter((node) => node.nodeId !== nodeId && node.group === group && !node.refusal);
	return { group, avoided: others.filter(({ failures }) => failures > 0).length };
}

/** Formats CPUs, or MiB of memory as '512 MB' or '1.5 GB'. The units are binary, as in Docker's flags. */
export function resourceText(resource: keyof ResourceAmount, amount: number): string {
	if (resource === 'cpus') return `${Math.round(Math.max(0, amount) * 100) / 100} CPU`;
	return amount >= 1024 ? `${Math.round(amount / 10.24) / 100} GB` : `${Math.floor(Math.max(0, amount))} MB`;
}

export const amountText = (amount: ResourceAmount): string =>
	(['memory', 'cpus'] as const).flatMap((one) => (amount[one] > 0 ? resourceText(one, amount[one]) : [])).join(' + ');

export const freeText = ({ resource, total, parts }: Reservations): string =>
	resourceText(
		resource,
		parts.reduce((left, { amount }) => left - amount, total)
	);

export const sideLetter = (index: number): string => String.fromCharCode(65 + (index % 26));

/** Returns true if the nodes' totals tell them apart, because several have the fewest tasks of the service. */
export function isTieBroken({ nodeId, nodes }: SchedulerChoice): boolean {
	const own = nodes.find((node) => node.nodeId === nodeId)!;
	return nodes.some(({ refusal, ofService, inAll }) => !refusal && ofService === own.ofService && inAll !== own.inAll);
}
