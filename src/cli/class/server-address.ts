import type { NetworkInterfaceInfo } from 'node:os';
import { InputError } from '../../site/input-error.ts';
import { UsageError } from '../usage-error.ts';

type Interfaces = NodeJS.Dict<Pick<NetworkInterfaceInfo, 'address' | 'family' | 'internal'>[]>;

/** Matches the network interfaces of Docker, virtual machines and VPNs, which learners can't reach. */
const VIRTUAL =
	/^(docker|br-|bridge|veth|virbr|vmnet|vmware|vbox|virtualbox|u?tun|tap|wg|tailscale|zt|podman|cni|lx[cd])/i;

export interface ServerAddress {
	/** The address that the server listens on. */
	host: string;
	/** This computer's hostname or address in the learners' link. `others` lists alternatives. */
	name: string;
	others: string[];
}

/**
 * Chooses the address to listen on, and the address to give to learners.
 * @param given the value of --address, or ''
 * @throws UsageError, InputError
 */
export function chooseAddress(isLan: boolean, given: string, interfaces: () => Interfaces): ServerAddress {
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
