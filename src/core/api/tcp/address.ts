export interface TcpAddress {
	/** Hostname or IP address. */
	host: string;
	port: number;
}

/**
 * Parses an address like 'tcp://192.168.0.42:2375', where scheme and port are optional. Returns undefined if it's
 * invalid.
 */
export function parseAddress(text: string, defaultPort = 2375): TcpAddress | undefined {
	const match = /^(?:(?:tcp|http|https):\/\/)?(?:\[([^\]]+)\]|([^:/]+))(?::(\d{1,5}))?\/?$/.exec(text);
	if (!match) return undefined;
	return { host: match[1] ?? match[2]!, port: Number(match[3] ?? defaultPort) };
}
