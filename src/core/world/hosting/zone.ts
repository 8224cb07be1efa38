import type { MachineShape } from '../cluster-shape.ts';

const domainOf = (name: string): string => name.split('.').slice(-2).join('.');

/** Public DNS records for the cluster's machines. */
export class Zone {
	private readonly records = new Map<string, string[]>();

	constructor(machines: readonly MachineShape[]) {
		for (const { public: address, names = [] } of machines)
			for (const name of names) this.records.set(name, [...(this.records.get(name) ?? []), address!]);
	}

	/** Resolves a name. Returns an empty array if it has no record, or undefined if its domain isn't in this zone. */
	addressesOf(asked: string): string[] | undefined {
		const name = asked.toLowerCase().replace(/\.$/, '');
		if (![...this.records.keys()].some((known) => domainOf(known) === domainOf(name))) return undefined;
		const labels = name.split('.');
		const wildcards = labels.map((_, i) => ['*', ...labels.slice(i + 1)].join('.'));
		return [...([name, ...wildcards].map((one) => this.records.get(one)).find(Boolean) ?? [])];
	}
}
