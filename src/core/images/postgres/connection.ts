import type { Process } from '../../sim/process.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import { DatabaseConnection, type Failure } from '../common/databases/wire.ts';
import type { Options } from '../../formats/getopt.ts';
import type { PostgresRequest, Reply } from './server.ts';

const PORT = 5432;
const SOCKETS = '/var/run/postgresql';
const HINT_SOCKET = '\n\tIs the server running locally and accepting connections on that socket?';
const HINT_TCP = '\n\tIs the server running on that host and accepting TCP/IP connections?';
const CONNECT_ERRORS: Readonly<Record<Failure, string>> = {
	refused: `Connection refused${HINT_TCP}`,
	reset: 'server closed the connection unexpectedly',
	timeout: `Connection timed out${HINT_TCP}`,
	unreachable: `No route to host${HINT_TCP}`,
	'no network': `Network is unreachable${HINT_TCP}`,
	'unknown host': ''
};

/**
 * A client's connection parameters. They come from its options, a postgres:// URL and the PG* environment variables.
 */
export interface Target {
	/** The server's host, or undefined to use the local Unix socket. */
	host: string | undefined;
	port: number;
	user: string;
	database: string;
	password: string | undefined;
}

/**
 * Determines a client's connection parameters.
 * @param names the positional arguments: database name, then user name
 */
export function targetOf({ env, machine }: ContainerSys, options: Options, names: readonly string[]): Target {
	const given = options.value('d') ?? names[0];
	const [, name, password, host, port, database] =
		/^postgres(?:ql)?:\/\/(?:([^:@/]*)(?::([^@/]*))?@)?([^:/?]*)(?::(\d+))?(?:\/([^?]*))?/.exec(given ?? '') ?? [];
	const isAddress = /^postgres(ql)?:\/\//.test(given ?? '');
	const user =
		options.value('U') ?? (name || undefined) ?? names[1] ?? env.get('PGUSER') ?? machine.user?.name ?? 'root';
	const where = options.value('h') ?? (host || undefined) ?? env.get('PGHOST');
	return {
		host: where?.startsWith('/') ? undefined : where,
		port: Number(options.value('p') ?? port ?? env.get('PGPORT') ?? PORT),
		user,
		database: (isAddress ? database : given) || (env.get('PGDATABASE') ?? user),
		password: password === undefined ? env.get('PGPASSWORD') : decodeURIComponent(password)
	};
}

/** Formats the server's address, such as 'localhost:5432' or '/var/run/postgresql:5432'. */
export function formatAddress({ host, port }: Target): string {
	return `${host ?? SOCKETS}:${port}`;
}

/** An authenticated connection to a PostgreSQL server. */
export class PostgresConnection {
	private constructor(
		private readonly link: DatabaseConnection,
		readonly target: Target,
		private readonly isLocal: boolean
	) {}

	/**
	 * Connects to the server and logs in.
	 * @param askPassword called if the server requires a password and none was given
	 * @returns the connection, or libpq's error message
	 */
	static *open(
		sys: ContainerSys,
		target: Target,
		askPassword: () => Process<string | undefined>
	): Process<PostgresConnection | string> {
		const { host, port } = target;
		const { net, hostname, hasBusybox } = sys.machine;
		const link = yield* DatabaseConnection.open(sys, host ?? 'localhost', port);
		const socket = `connection to server on socket "${SOCKETS}/.s.PGSQL.${port}" failed: `;
		if (host === undefined && typeof link === 'string') return `${socket}No such file or directory${HINT_SOCKET}`;
		if (link === 'unknown host') {
			const why = hasBusybox ? 'Name does not resolve' : 'Name or service not known';
			return `could not translate host name "${host}" to address: ${why}`;
		}
		const address = /^(127\.|localhost$)/.test(host ?? '')
			? '127.0.0.1'
			: (net.resolve(host ?? '', hostname)[0] ?? host);
		const place =
			host === undefined
				? socket
				: `connection to server at "${host}"${address === host ? '' : ` (${address})`}, port ${port} failed: `;
		if (typeof link === 'string') return place + CONNECT_ERRORS[link];
		const isLocal = host === undefined || address === '127.0.0.1';
		let password = target.password;
		for (;;) {
			const opened = new PostgresConnection(link, { ...target, password }, isLocal);
			const reply = yield* opened.request({});
			if (reply && reply.refusal === undefined) return opened;
			const isWanted = reply?.refusal === 'no password';
			if (isWanted && password === undefined) password = yield* askPassword();
			if (isWanted && password !== undefined && password !== '') continue;
			link.close();
			if (!reply) return place + CONNECT_ERRORS.reset;
			return place + (isWanted ? 'fe_sendauth: no password supplied' : `FATAL:  ${reply.refusal}`);
		}
	}

	*request(request: Pick<PostgresRequest, 'query' | 'isCatalog'>): Process<Reply | undefined> {
		const { user, database, password } = this.target;
		return yield* this.link.request<Reply>({ user, database, isLocal: this.isLocal, password, ...request });
	}

	closed(): Process<void> {
		return this.link.closed();
	}

	close(): void {
		this.link.close();
	}
}
