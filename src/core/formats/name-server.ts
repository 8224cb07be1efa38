import type { Files } from '../sim/fs/files.ts';
import { isIpAddress } from '../sim/net/ip-address.ts';

/** Returns the first name server in /etc/resolv.conf. */
export function nameServerOf(files: Files): string | undefined {
	if (!files.exists('/etc/resolv.conf')) return undefined;
	return /^nameserver\s+(\S+)/m.exec(files.read('/etc/resolv.conf'))?.[1];
}

/** Looks up a name's IPv4 address in /etc/hosts. */
export function addressInHosts(files: Files, name: string): string | undefined {
	for (const line of files.exists('/etc/hosts') ? files.read('/etc/hosts').split('\n') : []) {
		const [address = '', ...names] = line.replace(/#.*/, '').trim().split(/\s+/);
		if (names.includes(name) && isIpAddress(address)) return address;
	}
	return undefined;
}
