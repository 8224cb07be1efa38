import { isIpAddress } from '../../../sim/net/ip-address.ts';
import type { Process } from '../../../sim/process.ts';
import type { ContainerSys } from '../../../engine/runtime/program.ts';

/** The address of Docker's embedded DNS server in each container. */
export const DOCKER_DNS = '127.0.0.11';

/** Resolves a host name like getaddrinfo(3). Returns an empty list if the lookup fails. */
export function* resolveHost({ machine }: ContainerSys, host: string): Process<readonly string[]> {
	if (isIpAddress(host)) return [host];
	if (host === 'localhost') return ['127.0.0.1'];
	const found = yield* machine.net.lookup(host.replace(/\.$/, ''), machine.hostname);
	return typeof found === 'string' ? [] : found;
}

/**
 * Queries a specific DNS server. Only Docker's embedded DNS resolves service names, and other loopback addresses don't
 * respond.
 */
export function* queryNameServer(
	sys: ContainerSys,
	server: string,
	host: string
): Process<readonly string[] | 'no answer'> {
	if (server === DOCKER_DNS) return host === 'localhost' ? [] : yield* resolveHost(sys, host);
	if (server.startsWith('127.')) return 'no answer';
	return sys.machine.net.resolve(host).length > 0 || host === 'localhost' ? [] : yield* resolveHost(sys, host);
}
