import type { SchedulerChoice } from '../../trace-events.ts';

/** Returns the label values of the chosen node's group, and how many of its suitable nodes were avoided after failures. */
export function aroundChoice({ nodeId, nodes }: SchedulerChoice): { group: string; avoided: number } {
	const { group } = nodes.find((node) => node.nodeId === nodeId)!;
	const others = nodes.filter((node) => node.nodeId !== nodeId && node.group === group && !node.refusal);
	return { group, avoided: others.filter(({ failures }) => failures > 0).length };
}

/** Formats an amount of memory, such as '512 MB' or '1.5 GB', in the binary units of Docker's flags. */
export const memoryText = (mib: number): string =>
	mib >= 1024 ? `${Math.floor(mib / 102.4 + 1e-9) / 10} GB` : `${Math.floor(Math.max(0, mib))} MB`;

export const cpusText = (cpus: number): string => `${Math.round(Math.max(0, cpus) * 100) / 100} CPU`;
