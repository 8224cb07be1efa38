import { serveHttp } from '../formats/http/server.ts';
import type { Connection } from '../sim/net/connection.ts';
import type { Notes } from '../sim/notes.ts';
import type { Process } from '../sim/process.ts';
import { acceptTls, PUBLIC_ISSUER, type Certificate } from '../formats/tls/tls.ts';
import type { Internet } from '../sim/net/uplink.ts';
import { addressesOf, distanceOf, nameOf } from './addresses.ts';
import { respond } from './web-sites.ts';

const DAY_MS = 86_400_000;

/** Creates the simulated internet, with DNS names, latencies and websites. It never makes real requests. */
export const createInternet = (notes: Notes): Internet => ({
	addressesOf,
	nameOf,
	hostAt: (address, nowMs) => ({
		...distanceOf(address),
		ports: {
			80: (connection) => serveWebsite(connection, 'http', address, nowMs, notes),
			443: (connection) => serveSecurely(connection, address, nowMs, notes),
			...(nameOf(address) === undefined ? {} : { 53: ignore })
		}
	})
});

function serveWebsite(
	connection: Connection,
	scheme: 'http' | 'https',
	address: string,
	nowMs: () => number,
	notes: Notes
): Process<number> {
	return serveHttp(connection, (request) => respond(request, scheme, address, nowMs(), notes));
}

function* serveSecurely(connection: Connection, address: string, nowMs: () => number, notes: Notes): Process<number> {
	const protocol = yield* acceptTls(connection, ['h2', 'http/1.1'], (host) => certificateFor(host, nowMs()));
	if (protocol === undefined) {
		yield* connection.write('HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\nConnection: close\r\n\r\n');
		return 0;
	}
	return yield* serveWebsite(connection, 'https', address, nowMs, notes);
}

/** Creates a currently valid certificate for `host`, issued by the simulated public CA. */
function certificateFor(host: string, nowMs: number): Certificate {
	const midnight = nowMs - (nowMs % DAY_MS);
	return {
		subject: `CN=${host}`,
		issuer: PUBLIC_ISSUER,
		names: [host],
		addresses: [host],
		from: midnight - 30 * DAY_MS,
		until: midnight + 60 * DAY_MS
	};
}

/** Accepts a connection and discards its data. DNS queries go through `Net.lookup`, so port 53 only has to be open. */
function* ignore(connection: Connection): Process {
	while ((yield* connection.read()) !== undefined);
	return 0;
}
