/** Well-known ports by name, a subset of Debian's /etc/services. */
// prettier-ignore
const PORTS: ReadonlyMap<string, number> = new Map(Object.entries({
	ftp: 21, ssh: 22, telnet: 23, smtp: 25, domain: 53, http: 80, www: 80, sunrpc: 111, ntp: 123, https: 443, nfs: 2049, mysql: 3306,
	postgresql: 5432, redis: 6379, 'http-alt': 8080
}));

export function nameOfPort(port: number): string | undefined {
	return [...PORTS].find(([, number]) => number === port)?.[0];
}

/** Parses a port number or a service name such as 'http'. Returns undefined if it is invalid. */
export function parsePort(text: string): number | undefined {
	return /^\d+$/.test(text) && Number(text) <= 65535 ? Number(text) : PORTS.get(text);
}
