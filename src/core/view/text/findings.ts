import type { NodeFinding, Refusal, ResourceAmount, SchedulerChoice } from '../../trace-events.ts';
import type { Reservations } from '../replicas/constraints.ts';

/** Returns the label values of the chosen node's group, and how many of its suitable nodes were avoided after failures. */
export function aroundChoice({ nodeId, nodes }: SchedulerChoice): { group: string; avoided: number } {
	const { group } = nodes.find((node) => node.nodeId === nodeId)!;
	const others = nodes.filter((node) => node.nodeId !== nodeId && node.group === group && !node.refusal);
	return { group, avoided: others.filter(({ failures }) => failures > 0).length };
}

/**
 * Returns the service's tasks in a node's group, and whether the chosen group had the fewest. It needn't, because the
 * scheduler shares out new tasks among the groups and then fills one after the other. Returns undefined if there were no
 * groups to choose from.
 */
export function groupCount(
	{ group }: NodeFinding,
	choice: SchedulerChoice
): { tasks: number; wentToFewest: boolean } | undefined {
	const { nodes } = choice;
	const open = [...new Set(nodes.flatMap((node) => (node.refusal ? [] : node.group)))];
	if (group === '' || open.length < 2) return undefined;
	const tasksIn = (name: string): number =>
		nodes.reduce((total, node) => total + (node.group === name ? node.ofService : 0), 0);
	const inChosen = tasksIn(aroundChoice(choice).group);
	return { tasks: tasksIn(group), wentToFewest: open.every((other) => tasksIn(other) >= inChosen) };
}

/** The filters that only pass a node once the service or the node itself is different. */
const LASTING: ReadonlySet<Refusal['filter']> = new Set(['available', 'constraint', 'platform', 'plugin']);

/** Returns why a node was ruled out, beginning with what making room there wouldn't change. */
export const refusalsIn = ({ refusal, others = [] }: NodeFinding): Refusal[] =>
	(refusal ? [refusal, ...others] : []).sort((a, b) => Number(LASTING.has(b.filter)) - Number(LASTING.has(a.filter)));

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

export const reservedText = ({ resource, parts }: Reservations): string =>
	resourceText(
		resource,
		parts.reduce((sum, { amount }) => sum + amount, 0)
	);

export const sideLetter = (index: number): string => String.fromCharCode(65 + (index % 26));

/** Returns true if the nodes' totals tell them apart, because several have the fewest tasks of the service. */
export function isTieBroken({ nodeId, nodes }: SchedulerChoice): boolean {
	const own = nodes.find((node) => node.nodeId === nodeId)!;
	return nodes.some(({ refusal, ofService, inAll }) => !refusal && ofService === own.ofService && inAll !== own.inAll);
}
