import { NetError } from '../../sim/net/connection.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import { CONNECT_ERRORS, openConnection } from '../http/http-get.ts';
import { resolve, type ResolveError } from '../network/resolve.ts';

/** Download speed from a package mirror, in bytes per virtual millisecond. */
const BYTES_PER_MS = 9_000;
const CONNECT_MS = 30_000;

/** Tests the connection to a mirror. Returns the DNS or connection error, or undefined on success. */
export function* connectToMirror(
	sys: Sys,
	host: string,
	port: number
): Process<ResolveError | { error: string } | undefined> {
	const to = yield* resolve(sys, host);
	if (typeof to === 'string') return to;
	try {
		(yield* openConnection(sys, { port }, to, CONNECT_MS)).close();
		return undefined;
	} catch (error) {
		if (!(error instanceof NetError)) throw error;
		return { error: CONNECT_ERRORS[error.kind] };
	}
}

/** Sleeps for as long as downloading `bytes` would take, and returns that time in virtual milliseconds. */
export function* download(bytes: number): Process<number> {
	const ms = Math.max(20, Math.round(bytes / BYTES_PER_MS));
	yield* sleep(ms);
	return ms;
}
