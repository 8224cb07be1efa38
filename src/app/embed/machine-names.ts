import type { MachineInfo } from '../../common/machine-info.ts';

/** The machine that a post means: by its name, or else by its role, as in 'manager1' or 'worker2'. */
export function machineNamed(machines: readonly MachineInfo[], text: string): MachineInfo | undefined {
	const [, role, number] = /^(manager|worker)([1-9]\d*)$/.exec(text) ?? [];
	return (
		machines.find(({ name }) => name === text) ??
		machines.filter((machine) => machine.role === role)[Number(number) - 1]
	);
}
