import type { NetworkInterfaceInfo } from 'node:os';
import { InputError } from '../../site/input-error.ts';
import { UsageError } from '../usage-error.ts';

type Interfaces = NodeJS.Dict<Pick<NetworkInterfaceInfo, 'address' | 'family' | 'internal'>[]>;

/** Docker, virtual machines and VPNs have networks that the room can't reach. */
const VIRTUAL =
	/^(docker|br-|bridge|veth|virbr|vmnet|vmware|vbox|virtualbox|u?tun|tap|wg|tailscale|zt|podman|cni|lx[cd])/i;

export interface Reach {
	/** What the server listens on. */
	host: string;
	/** What learners call this computer, and what else they could try. */
	name: string;
	others: string[];
}

/** @param given the value of --address, or '' @throws UsageError, InputError */
export function reachOf(isLan: boolean, given: string, interfaces: () => Interfaces): Reach {
	if (!/^[\w.-]*$/.test(given))
		throw new UsageError(`--address needs a name or an IPv4 address, such as 192.168.1.20, not ${given}`);
	const host = isLan ? '0.0.0.0' : '127.0.0.1';
	if (given || !isLan) return { host, name: given.toLowerCase() || host, others: [] };
	const [name, ...others] = Object.entries(interfaces())
		.flatMap(([device, addresses = []]) =>
			addresses
				.filter(({ family, internal }) => family === 'IPv4' && !internal)
				.map(({ address }) => ({ address, rank: VIRTUAL.test(device) ? 2 : Number(address.startsWith('169.254.')) }))
		)
		.sort((a, b) => a.rank - b.rank)
		.map(({ address }) => address);
	if (!name) throw new InputError("this computer isn't in a network. Join the room's network, or turn on a hotspot.");
	return { host, name, others };
}
