import { parsePort } from '../../formats/port-names.ts';
import { NetError } from '../../sim/net/connection.ts';
import type { Process } from '../../sim/process.ts';
import { OpenFile } from '../../shell/process/descriptors.ts';
import type { SocketFailure } from '../../shell/interpreter/socket-paths.ts';
import type { Sys } from '../../sim/sys.ts';
import { CONNECT_ERRORS, openConnection } from '../http/http-get.ts';
import { resolve, RESOLVER_ERRORS } from '../network/resolve.ts';
import { openUdp } from '../network/udp.ts';

const KERNEL_CONNECT_MS = 130_000;

/** Opens bash's special paths /dev/tcp/HOST/PORT and /dev/udp/HOST/PORT. */
export function* openSocketPath(shell: Pick<Sys, 'machine'>, path: string): Process<OpenFile | SocketFailure> {
	const [, , protocol, host = '', ...rest] = path.split('/');
	const port = parsePort(rest.join('/'));
	if (port === undefined) return [rest.join('/'), 'Servname not supported for ai_socktype', 'Invalid argument'];
	const to = yield* resolve(shell, host);
	if (typeof to === 'string') return [host, RESOLVER_ERRORS[to], 'Invalid argument'];
	try {
		const socket =
			protocol === 'udp' ? openUdp(shell, to, port) : yield* openConnection(shell, { port }, to, KERNEL_CONNECT_MS);
		return new OpenFile({ reader: socket, writer: socket, onClose: () => socket.close() });
	} catch (error) {
		if (!(error instanceof NetError)) throw error;
		return ['connect', CONNECT_ERRORS[error.kind], CONNECT_ERRORS[error.kind]];
	}
}
