import type { Process } from '../../sim/process.ts';
import { noteIgnored } from '../common/ignored.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import { DatabaseConnection, socketPort } from '../common/databases/wire.ts';
import type { Options } from '../../formats/getopt.ts';
import type { MysqlRequest, Reply } from './server.ts';

const PORT = 3306;
const SOCKET = '/run/mysqld/mysqld.sock';
const REFUSED = 111;
const TIMED_OUT = 110;
const NO_ROUTE = 113;
/** EINPROGRESS. MariaDB's client reports this errno for failed connections, because it uses a non-blocking connect. */
const IN_PROGRESS = 115;

/** The long options shared by all MySQL and MariaDB clients. */
export const CONNECTION_LONG = {
	host: 'h', port: 'P', user: 'u', password: 'p', socket: 'S', protocol: 'Z', 'connect-timeout': 'Y', 'default-character-set': 'Y',
	'no-defaults': 'X', 'defaults-file': 'Y', 'defaults-extra-file': 'Y', 'ssl-mode': 'Y', 'skip-ssl': 'X', ssl: 'X', silent: 's', verbose: 'v', force: 'f'
}; // prettier-ignore
export const CONNECTION_SHORT = 'h:P:u:p?S:Z:Y:Xsvf';

/** A connection error, as reported by the MySQL client library. */
export interface ConnectError {
	code: number;
	state: string;
	message: string;
	/** Extra lines that mysqladmin prints after the error. */
	hints: readonly string[];
}

/** A client's authenticated connection to a MySQL or MariaDB server. */
export class MysqlConnection {
	database: string | undefined;

	private constructor(
		private readonly link: DatabaseConnection,
		private readonly login: MysqlRequest,
		readonly version: string
	) {
		this.database = login.database;
	}

	static *open(
		sys: ContainerSys,
		options: Options,
		database: string | undefined,
		isMaria: boolean
	): Process<MysqlConnection | ConnectError> {
		const host = options.value('h') ?? (isMaria ? undefined : sys.env.get('MYSQL_HOST')) ?? 'localhost';
		const defaultSocket = isMaria ? SOCKET : `/var${SOCKET}`;
		const socket = options.value('S') ?? sys.env.get('MYSQL_UNIX_PORT') ?? defaultSocket;
		const isSocket = host === 'localhost' && options.value('Z')?.toLowerCase() !== 'tcp';
		const port = isSocket ? socketPort(sys, PORT) : Number(options.value('P') ?? sys.env.get('MYSQL_TCP_PORT') ?? PORT);
		noteIgnored(
			sys,
			"the MySQL client's option",
			sys.argv.flatMap((word) => /^--defaults-(extra-)?file/.exec(word)?.[0] ?? [])
		);
		const password = yield* passwordOf(sys, options);
		const link =
			isSocket && !socket.endsWith(SOCKET)
				? 'refused'
				: yield* DatabaseConnection.open(sys, isSocket ? 'localhost' : host, port);
		if (typeof link === 'string') {
			const program = isMaria ? 'mariadbd' : 'mysqld';
			const socketHint = `Check that ${program} is running and that the socket: '${socket}' exists!`;
			if (isSocket) {
				return {
					code: 2002,
					state: 'HY000',
					message: `Can't connect to local ${isMaria ? 'server' : 'MySQL server'} through socket '${socket}' (2)`,
					hints: [socketHint]
				};
			}
			const hints = [
				`Check that ${program} is running on ${host} and that the port is ${port}.`,
				`You can check this by doing 'telnet ${host} ${port}'`
			];
			if (link === 'unknown host')
				return {
					code: 2005,
					state: 'HY000',
					message: `Unknown ${isMaria ? 'server' : 'MySQL server'} host '${host}' (-2)`,
					hints
				};
			const number = isMaria
				? IN_PROGRESS
				: link === 'timeout'
					? TIMED_OUT
					: link === 'unreachable'
						? NO_ROUTE
						: REFUSED;
			const where = isMaria ? `server on '${host}' (${number})` : `MySQL server on '${host}:${port}' (${number})`;
			return {
				code: isMaria ? 2002 : 2003,
				state: 'HY000',
				message: `Can't connect to ${where}`,
				hints: isMaria ? [socketHint] : hints
			};
		}
		const login: MysqlRequest = {
			user: options.value('u') ?? (isMaria ? undefined : sys.env.get('USER')) ?? sys.machine.user?.name ?? 'root',
			from: isSocket || /^127\./.test(host) ? 'localhost' : sourceAddressFor(sys, host),
			...(password === undefined ? {} : { password }),
			...(database === undefined ? {} : { database })
		};
		const reply = yield* link.request<Reply>(login);
		if (reply && !reply.error) return new MysqlConnection(link, login, reply.version ?? '');
		link.close();
		const { code = 2013, state = 'HY000', message = 'Lost connection to server' } = reply?.error ?? {};
		return { code, state, message, hints: [] };
	}

	*query(query: string): Process<Reply | undefined> {
		const { database: _, ...login } = this.login;
		const reply = yield* this.link.request<Reply>({
			...login,
			...(this.database === undefined ? {} : { database: this.database }),
			query
		});
		if (reply?.password !== undefined) this.login.password = reply.password;
		if (reply?.answer?.use !== undefined) this.database = reply.answer.use || undefined;
		return reply;
	}

	close(): void {
		this.link.close();
	}
}

/** Returns this container's IP address on the network that it shares with `host`. */
export function sourceAddressFor({ machine: { net, hostname }, addresses }: ContainerSys, host: string): string {
	const network = net.resolve(host, hostname)[0]?.replace(/(?<!\d)\d+$/, '') ?? host.replace(/(?<!\d)\d+$/, '');
	const own = addresses();
	return own.find((address) => address.startsWith(network)) ?? own[0] ?? host;
}

/** Returns the password from -p or MYSQL_PWD. If -p has no value, prompts for the password. */
function* passwordOf(sys: ContainerSys, options: Options): Process<string | undefined> {
	const given = options.value('p');
	if (given !== '') return given ?? sys.env.get('MYSQL_PWD');
	if (options.given.some(({ letter, hasEquals }) => letter === 'p' && hasEquals)) return '';
	yield* sys.stderr.write('Enter password: ');
	const terminal = sys.terminal(0);
	if (!terminal) return undefined;
	const restore = terminal.setNoEcho();
	const line = yield* sys.stdin.read();
	restore();
	yield* sys.stderr.write('\n');
	return line?.replace(/\n.*/s, '');
}
