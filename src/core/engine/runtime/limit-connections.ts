import type { Connection } from '../../sim/net/connection.ts';
import type { Notes } from '../../sim/notes.ts';
import { sleep, type Process } from '../../sim/process.ts';

type Handler = (connection: Connection) => Process<number>;

/** Maximum concurrent connections per port. nginx can proxy about this many with its usual 1,024 worker connections. */
const CONNECTIONS_MAX = 500;

/**
 * Wraps a handler to close connections beyond the limit. Otherwise, a proxy that forwards to itself would loop without
 * advancing virtual time.
 */
export function limitConnections(notes: Notes, handler: Handler): Handler {
	let open = 0;
	return function* (connection) {
		if (open >= CONNECTIONS_MAX) {
			notes.show(
				`Swarmlab's containers take ${CONNECTIONS_MAX} connections at once on a port, and close further ones. Is a proxy passing requests to itself?`
			);
			yield* sleep(1);
			return 0;
		}
		open++;
		try {
			return yield* handler(connection);
		} finally {
			open--;
		}
	};
}
