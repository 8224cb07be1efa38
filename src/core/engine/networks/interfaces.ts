/** Derives a MAC address from an IP address as Docker does, such as '02:42:ac:11:00:02'. */
export function macOf(address: string): string {
	return ['02', '42', ...address.split('.').map((part) => Number(part).toString(16).padStart(2, '0'))].join(':');
}

/** Returns the name of a bridge network's interface on the host. */
export function bridgeName({ id, options }: { id: string; options: Record<string, string> }): string {
	return options['com.docker.network.bridge.name'] ?? `br-${id.slice(0, 12)}`;
}
