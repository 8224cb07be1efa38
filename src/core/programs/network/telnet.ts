import { asConnection } from '../../sim/net/journey.ts';
import { NetError, type Connection } from '../../sim/net/connection.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import { CONNECT_ERRORS, openConnection } from '../http/http-get.ts';
import { resolveFor } from './ipv6.ts';
import { RESOLVER_ERRORS } from './resolve.ts';

const KERNEL_CONNECT_MS = 130_000;
/** Interval for polling stdin and the connection, in virtual milliseconds. */
const POLL_INTERVAL_MS = 5;
/** How long to keep printing after stdin ends, so that a script still gets its last response. */
const LINGER_MS = 200;

/** Imitates inetutils telnet in line mode. */
export const telnet: Program = {
	name: 'telnet',
	*run(sys): Process<number> {
		const [host, port = '23', ...more] = sys.argv.slice(1);
		if (host === undefined || more.length > 0 || !/^\d+$/.test(port)) {
			yield* sys.stderr.write('Usage: telnet [HOST [PORT]]\n');
			return 1;
		}
		const destination = yield* resolveFor(undefined, sys, host);
		if (typeof destination === 'string') {
			yield* sys.stderr.write(`telnet: could not resolve ${host}/${port}: ${RESOLVER_ERRORS[destination]}\n`);
			return 1;
		}
		yield* sys.stdout.write(`Trying ${destination.address}...\n`);
		let connection: Connection;
		try {
			connection = yield* asConnection(
				sys.machine.net,
				openConnection(sys, { port: Number(port) }, destination, KERNEL_CONNECT_MS, {})
			);
		} catch (error) {
			if (!(error instanceof NetError)) throw error;
			yield* sys.stderr.write(`telnet: Unable to connect to remote host: ${CONNECT_ERRORS[error.kind]}\n`);
			return 1;
		}
		yield* sys.stdout.write(`Connected to ${host}.\nEscape character is '^]'.\n`);
		return yield* relay(sys, connection);
	}
};

function* relay(sys: Sys, connection: Connection): Process<number> {
	let endsAt: number | undefined;
	for (;;) {
		const received = connection.poll();
		if (received === undefined) break;
		if (received !== '') yield* sys.stdout.write(received.replaceAll('\r\n', '\n'));
		if (endsAt === undefined) {
			const typed = sys.stdin.poll();
			if (typed === undefined) endsAt = sys.machine.sim.now + LINGER_MS;
			else if (typed.includes('\x1d')) {
				connection.close();
				return 0;
			} else if (typed !== '') yield* connection.write(typed.replace(/\r?\n/g, '\r\n'));
		} else if (sys.machine.sim.now >= endsAt) {
			connection.close();
			break;
		}
		if (received === '') yield* sleep(POLL_INTERVAL_MS);
	}
	yield* sys.stderr.write('Connection closed by foreign host.\n');
	return 1;
}
