import type { MachineInfo } from '../../common/machine-info.ts';

/** Finds a machine by its name, or by its role and number, such as 'manager1' or 'worker2'. */
export function machineNamed(machines: readonly MachineInfo[], text: string): MachineInfo | undefined {
	const [, role, number] = /^(manager|worker)([1-9]\d*)$/.exec(text) ?? [];
	return (
		machines.find(({ name }) => name === text) ??
		machines.filter((machine) => machine.role === role)[Number(number) - 1]
	);
}
