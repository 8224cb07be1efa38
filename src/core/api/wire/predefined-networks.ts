const NAMES: readonly string[] = ['bridge', 'host', 'none', 'default'];

/**
 * Returns true if the name is reserved for a built-in network. The ingress network doesn't count. Source: moby
 * runconfig/hostconfig_unix.go, IsPreDefinedNetwork.
 */
export function isPredefinedNetwork(name: string): boolean {
	return NAMES.includes(name);
}

/**
 * Returns true if a network name or container network mode refers to a user-defined network. Source: moby
 * runconfig/hostconfig_unix.go, IsUserDefined.
 */
export function isUserDefinedNetwork(mode: string): boolean {
	return !isPredefinedNetwork(mode) && !mode.startsWith('container:');
}
