/** '02:42:ac:11:00:02': Docker makes the hardware address from the IP address. */
export function macOf(address: string): string {
	return ['02', '42', ...address.split('.').map((part) => Number(part).toString(16).padStart(2, '0'))].join(':');
}

/** A bridge network's interface on its machine. */
export function bridgeName({ id, options }: { id: string; options: Record<string, string> }): string {
	return options['com.docker.network.bridge.name'] ?? `br-${id.slice(0, 12)}`;
}
