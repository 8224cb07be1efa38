import { addressOf, type ClusterShape, type MachineShape } from '../../core/world/cluster-shape.ts';
import type { Endpoint } from './endpoint.ts';
import { FAULT_CHAINS, Lab } from './lab.ts';

/** Controls the emulated lab in test/real/lab/vm, whose machines have systemd, IPVS and a lesson's own names and networks. */
export class VmLab extends Lab {
	override readonly slowness = 4;
	protected override readonly registry = '198.18.0.1';
	private readonly off = new Set<string>();

	override async prepare(shape: ClusterShape): Promise<Endpoint[]> {
		this.shape = shape;
		this.nodes = new Map(shape.machines.map(({ name }) => [name, name]));
		this.off.clear();
		await this.lab('reset', ...shape.machines.map((machine) => specOf(machine, addressOf(shape, machine))));
		await this.everywhere(FAULT_CHAINS);
		return this.endpoints();
	}

	protected override addresses(machine: string): string[] {
		return this.shape.machines.filter(({ name }) => name === machine).map((own) => addressOf(this.shape, own));
	}

	protected override isOn(node: string): boolean {
		return !this.off.has(node);
	}

	protected override powerOff(node: string): Promise<void> {
		this.off.add(node);
		return super.powerOff(node);
	}

	/** Boots a machine. Its systemd decides whether Docker starts. */
	protected override async powerOn(node: string): Promise<void> {
		if (!this.off.delete(node)) return;
		await this.lab('boot', node);
		await this.lab('dwait', node);
		await this.sh(node, FAULT_CHAINS);
	}

	protected override async start(node: string): Promise<void> {
		await this.powerOn(node);
		await this.lab('dstart', node);
	}

	protected override stop(node: string): Promise<void> {
		return this.lab('dterm', node);
	}
}

/** Describes a machine for `lab.sh NAME reset`. */
function specOf(machine: MachineShape, address: string): string {
	const { name, outside, mtu, installed, names } = machine;
	const addresses = outside ? ['', address] : [address, machine.public];
	return [name, ...addresses, mtu, installed === false ? 'no' : '', names?.join(' ')].join(',');
}
