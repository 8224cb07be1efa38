import { asConnection } from '../../sim/net/journey.ts';
import { NetError, type Connection } from '../../sim/net/connection.ts';
import { Deferred, park, sleep, waitFor, WaitQueue, type Process } from '../../sim/process.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import type { Options } from '../../formats/getopt.ts';
import { nameOfPort, parsePort } from '../../formats/port-names.ts';
import { Pipe } from '../../sim/stream.ts';
import { quoteArguments } from '../../formats/shell-quote.ts';
import { CONNECT_ERRORS, openConnection } from '../http/http-get.ts';
import { Failure, gnuProgram } from '../common/options.ts';
import { kernelOf } from '../common/kernel.ts';
import { bracketed, familyOf, resolveFor } from './ipv6.ts';
import { RESOLVER_ERRORS } from './resolve.ts';
import { openUdp, udpSocket } from './udp.ts';

const KERNEL_CONNECT_MS = 130_000;
/** Interval for polling stdin and the connection, in virtual milliseconds. */
const POLL_INTERVAL_MS = 5;

/** The messages and features that differ between OpenBSD's and BusyBox's nc. */
interface Dialect {
	unknown(host: string, port: string, why: string): string;
	/** Returns the message for a successful connection. `service` has the form 'tcp/ssh'. */
	open(host: string, address: string, port: string, service: string): string;
	failed(host: string, address: string, port: string, why: string, hasGivenUp: boolean): string;
	/** True if connection errors are printed even without -v. */
	alwaysPrintsErrors: boolean;
	listening(port: string): string;
	/** True if the dialect supports -e and otherwise behaves like traditional netcat. */
	hasExec: boolean;
}

const both = (host: string, address: string): string => (host === address ? host : `${host} (${address})`);

const OPENBSD: Dialect = {
	unknown: (host, port, why) => `getaddrinfo for host "${host}" port ${port}: ${why}`,
	open: (host, address, port, service) => `Connection to ${both(host, address)} ${port} port [${service}] succeeded!`,
	failed: (host, address, port, why, hasGivenUp) =>
		`connect to ${both(host, address)} port ${port} (tcp) ${hasGivenUp ? 'timed out: Operation now in progress' : `failed: ${why}`}`,
	alwaysPrintsErrors: false,
	listening: (port) => `Listening on 0.0.0.0 ${port}`,
	hasExec: false
};
const BUSYBOX: Dialect = {
	unknown: (host) => `bad address '${host}'`,
	open: (host, address, port) => `${host} (${bracketed(address)}:${port}) open`,
	failed: (host, address, port, why) => `${host} (${bracketed(address)}:${port}): ${why}`,
	alwaysPrintsErrors: true,
	listening: (port) => `listening on [::]:${port} ...`,
	hasExec: true
};

/** Imitates OpenBSD netcat, which connects stdin and stdout to a port, scans ports (-z), or listens (-l). */
export const nc: Program = ncOf(OPENBSD);
export const busyboxNc: Program = ncOf(BUSYBOX);

function ncOf(dialect: Dialect): Program {
	const program = gnuProgram(
		{
			name: 'nc',
			short: `zuvnNw:q:lkp:46${dialect.hasExec ? 'e:' : ''}`,
			unsimulated: 's x X U i',
			help: 'usage: nc [-Nnuvz] [-q seconds] [-w timeout] destination port'
		},
		function* (sys, options) {
			if (options.has('l') && options.has('6')) throw new Failure('swarmlab does not simulate -6 with -l', 1);
			if (options.has('l')) return yield* (options.has('u') ? listenForPackets : listen)(sys, options, dialect);
			const [host, ...ports] = options.operands;
			if (host === undefined || ports.length === 0)
				throw new Failure('usage: nc [-Nnuvz] [-q seconds] [-w timeout] destination port', 1);
			let code = 1;
			for (const port of portsIn(ports)) {
				const connection = yield* connect(sys, options, dialect, host, String(port));
				if (!connection) continue;
				code = 0;
				if (options.has('z')) connection.close();
				else if (options.has('e')) return yield* runWith(sys, connection, options.value('e')!);
				else return yield* relay(sys, connection, options, true);
			}
			return code;
		}
	);
	return {
		name: 'nc',
		run(sys) {
			// Join all arguments after -e into one command, so that they aren't parsed as nc's options.
			const at = dialect.hasExec ? sys.argv.indexOf('-e') + 1 : 0;
			if (at === 0 || at === sys.argv.length) return program.run(sys);
			const argv = [...sys.argv.slice(0, at), quoteArguments(sys.argv.slice(at))];
			return program.run(Object.assign(Object.create(sys) as Sys, { argv }));
		}
	};
}

function* portsIn(words: readonly string[]): Iterable<number> {
	for (const word of words) {
		const [first = 0, last = first] = (/^\d/.test(word) ? word.split('-') : [word]).map((one) => parsePort(one) ?? 0);
		if (first === 0 || last === 0) throw new Failure(`port number invalid: ${word}`, 1);
		for (let port = first; port <= last; port++) yield port;
	}
}

function ownPort(options: Options): string {
	const given = options.value('p') ?? options.operands.at(-1) ?? '';
	if (!/^\d+$/.test(given) || Number(given) > 65535) throw new Failure(`port number invalid: ${given}`, 1);
	return given;
}

/** Implements `nc -lu`. It only exchanges packets with the first sender, but with -k it receives from all senders. */
function* listenForPackets(sys: Sys, options: Options, dialect: Dialect): Process<number> {
	const port = ownPort(options);
	const incoming = new Pipe();
	const first = new Deferred<Connection>();
	let peer: string | undefined;
	const close = kernelOf(sys).listenUdp(Number(port), 'nc', ({ text, answer }, from) => {
		if (peer === undefined) first.resolve(udpSocket(incoming, from, answer));
		if ((peer ??= from) === from || options.has('k')) incoming.push(text);
	});
	if (typeof close === 'string') throw new Failure(dialect.hasExec ? `bind: ${close}` : close, 1);
	try {
		if (options.has('v')) yield* sys.stderr.write(`${dialect.listening(port).replace('Listening', 'Bound')}\n`);
		const socket = yield* first.wait();
		return yield* options.has('e') ? runWith(sys, socket, options.value('e')!) : relay(sys, socket, options, false);
	} finally {
		close();
	}
}

/**
 * Sends a few UDP probes, and returns true if the port refuses them. UDP has no handshake, so a port looks open if a
 * firewall drops the probes.
 */
function* isRefused(socket: Connection, seconds: number): Process<boolean> {
	for (let i = -2; i < seconds; i++) {
		if (i >= 0) yield* sleep(1000);
		if (socket.poll() === undefined) return true;
		yield* socket.write('X');
	}
	return false;
}

/** Implements `nc -l`. Serves one TCP connection, or keeps accepting connections with -k or -ll. */
function* listen(sys: Sys, options: Options, dialect: Dialect): Process<number> {
	const given = ownPort(options);
	const staysOpen = options.has('k') || options.values('l').length > 1;
	const command = options.value('e');
	const waiting: { connection: Connection; done: Deferred<true> }[] = [];
	const arrived = new WaitQueue();
	const close = kernelOf(sys).listen(Number(given), 'nc', function* (connection) {
		if (staysOpen && command !== undefined) return yield* runWith(sys, connection, command);
		const done = new Deferred<true>();
		waiting.push({ connection, done });
		arrived.notifyAll();
		yield* done.wait();
		return 0;
	});
	if (typeof close === 'string') throw new Failure(dialect.hasExec ? `bind: ${close}` : close, 1);
	try {
		if (options.has('v')) yield* sys.stderr.write(`${dialect.listening(given)}\n`);
		const idleTimeoutMs = dialect.hasExec && options.has('w') ? 1000 * Number(options.value('w')) : undefined;
		do {
			while (waiting.length === 0) if (!(yield* park(arrived, idleTimeoutMs))) throw new Failure('timeout', 1);
			if (!staysOpen) close();
			const { connection, done } = waiting[0]!;
			if (command !== undefined) return yield* runWith(sys, connection, command);
			yield* relay(sys, connection, options, dialect.hasExec || options.has('N') || options.has('q'));
			done.resolve(true);
			waiting.shift();
		} while (staysOpen);
		return 0;
	} finally {
		close();
		for (const { done } of waiting) done.resolve(true);
	}
}

/** Implements -e: runs a command with the connection as its stdin and stdout. */
function* runWith(sys: Sys, connection: Connection, command: string): Process<number> {
	try {
		return yield* waitFor(sys.spawn(command, { stdin: connection, stdout: connection }));
	} finally {
		connection.close();
	}
}

function* connect(
	sys: Sys,
	options: Options,
	dialect: Dialect,
	host: string,
	port: string
): Process<Connection | undefined> {
	if (options.has('u') && (options.has('6') || familyOf(host) === 6))
		throw new Failure('swarmlab does not simulate UDP over IPv6', 1);
	const to = yield* resolveFor(options.has('6') ? 6 : options.has('4') ? 4 : undefined, sys, host);
	if (typeof to === 'string') throw new Failure(dialect.unknown(host, port, RESOLVER_ERRORS[to]), 1);
	// A scan sends no data, so it has the same result on both of localhost's addresses.
	if (options.has('z')) to.mayBeIpv6 = false;
	const timeoutMs = options.has('w') ? 1000 * Number(options.value('w')) : KERNEL_CONNECT_MS;
	const isVerbose = options.has('v');
	try {
		const isUdp = options.has('u');
		const connection = isUdp
			? openUdp(sys, to, Number(port))
			: yield* asConnection(sys.machine.net, openConnection(sys, { port: Number(port) }, to, timeoutMs));
		const probes = isUdp && (dialect.hasExec ? options.has('z') : isVerbose);
		if (probes && (yield* isRefused(connection, Number(options.value('w') ?? 3)))) return undefined;
		const service = `${isUdp ? 'udp' : 'tcp'}/${(!isUdp && !options.has('n') && nameOfPort(Number(port))) || '*'}`;
		if (isVerbose) yield* sys.stderr.write(`${dialect.open(host, to.address, port, service)}\n`);
		return connection;
	} catch (error) {
		if (!(error instanceof NetError)) throw error;
		const why = CONNECT_ERRORS[error.kind];
		if (isVerbose || dialect.alwaysPrintsErrors)
			yield* sys.stderr.write(
				`nc: ${dialect.failed(host, to.address, port, why, error.kind === 'timeout' && options.has('w'))}\n`
			);
		return undefined;
	}
}

/**
 * Copies data between the connection and the standard streams, until the peer closes or the -w idle timeout expires.
 */
function* relay(sys: Sys, connection: Connection, options: Options, forwardsEof: boolean): Process<number> {
	const { sim } = sys.machine;
	const idleTimeoutMs =
		1000 * Number(options.value('w') ?? (options.has('u') ? options.value('q') : undefined) ?? Infinity);
	let isOpen = true;
	let lastAt = sim.now;
	for (;;) {
		// After stdin ends, block instead of polling. `nc -l` must exit promptly, so that a shell loop can reopen the port
		// before the next client connects.
		const received =
			!isOpen && options.has('l') && idleTimeoutMs === Infinity ? yield* connection.read() : connection.poll();
		if (received === undefined) {
			// Send any remaining input before exiting.
			const rest = isOpen ? sys.stdin.poll() : '';
			if (rest) yield* connection.write(rest);
			return 0;
		}
		if (received !== '') yield* sys.stdout.write(received);
		const typed = isOpen ? sys.stdin.poll() : '';
		if (typed === undefined) {
			if (forwardsEof) connection.close();
			isOpen = false;
		} else if (typed !== '') yield* connection.write(typed);
		if (received !== '' || (typed ?? '') !== '') lastAt = sim.now;
		else if (sim.now - lastAt >= idleTimeoutMs) {
			connection.close();
			return 0;
		}
		if (isOpen || !options.has('l') || idleTimeoutMs !== Infinity) yield* sleep(POLL_INTERVAL_MS);
	}
}
