import { NetError } from '../../sim/net/connection.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import type { Dependency } from './facts.ts';
import { appliesToTag, type MainProgram } from './server.ts';

const CONNECT_MS = 5_000;
const MYSQL_PORT = 3306;
/** Default number of DNS lookups before a program gives up on a dependency. */
const DNS_ATTEMPTS = 10;

/**
 * Waits until the program's dependencies are reachable.
 * @returns an error message if it gives up, or undefined on success
 */
export function* waitForDependencies(service: MainProgram, sys: ContainerSys): Process<string | undefined> {
	for (const wait of service.facts.waitsFor ?? []) {
		const name = sys.env.get(wait.env) ?? wait.default;
		const [variable = '', value] = wait.unless?.split('=') ?? [];
		const isNeeded = wait.unless === undefined || sys.env.get(variable) !== value;
		// Also skip addresses with a <placeholder>. The real program derives those from its own service name.
		if (!isNeeded || !appliesToTag(wait, service) || name.includes('<')) continue;
		const { host, port } = addressOf(name, wait);
		const tries = wait.tries ?? (wait.for === 'dns' ? DNS_ATTEMPTS : Infinity);
		for (let i = 0; !(yield* isReachable(wait, host, port, sys)); i++) {
			if (i === 0 && wait.for !== 'dns') yield* sys.stdout.write(`Waiting for ${host}:${port}\n`);
			if (i + 1 >= tries) return `${host} can't be reached.`;
			yield* sleep((wait.everySeconds ?? 1) * 1000);
		}
	}
	return undefined;
}

/**
 * Extracts the host and port from an address such as 'mongodb://user:password@mongo:27017/db', 'mongo:27017' or
 * 'mysql'.
 */
function addressOf(text: string, { for: kind }: Dependency): { host: string; port: number } {
	const [, host = text, port] = /^(?:\w+:\/\/)?(?:[^@/]*@)?([^:/,]+)(?::(\d+))?/.exec(text) ?? [];
	return { host, port: Number(port ?? (kind === 'mysql' ? MYSQL_PORT : 80)) };
}

function* isReachable({ for: kind }: Dependency, host: string, port: number, sys: ContainerSys): Process<boolean> {
	if (kind === 'dns') return sys.machine.net.resolve(host).length > 0;
	return yield* canConnect(sys, host, port, CONNECT_MS);
}

/** Returns true if a TCP connection to the host and port succeeds. */
export function* canConnect(
	{ machine: { net, hostname } }: Pick<ContainerSys, 'machine'>,
	host: string,
	port: number,
	timeoutMs: number
): Process<boolean> {
	try {
		const to = net.find(host, hostname)?.name;
		if (to === undefined) return false;
		(yield* net.connect(hostname, to, `tcp/${port}`, timeoutMs)).close();
		return true;
	} catch (error) {
		if (error instanceof NetError) return false;
		throw error;
	}
}
